using Tomada.Billing.Tests.Stories;
using Tomada.Node.Common.Work;
using static Tomada.Billing.Tests.Stories.Distortion;

namespace Tomada.Billing.Tests.Truth;

/// <summary>
/// A session as it happened, and what may be billed for it. It uses no code of the product.
/// Amounts are in cents.
/// </summary>
/// <param name="Number">Counts the sessions of a story, from 1.</param>
/// <param name="Protocol">How it is reported.</param>
/// <param name="Episode">Its distortions.</param>
/// <param name="Visit">What happened.</param>
/// <param name="Start">The true start.</param>
/// <param name="Prices">The tariff at that time.</param>
internal sealed record TrueSession(
    int Number,
    Protocol Protocol,
    Episode Episode,
    Visit Visit,
    DateTimeOffset Start,
    Prices Prices)
{
    private const int FailedAttemptSeconds = 300;

    public DateTimeOffset End => Start.AddSeconds(Visit.Seconds);

    /// <summary>The price by the tariff.</summary>
    public long Price => IsFailedAttempt ? 0 : PriceOf(Prices, Visit.Phases, Visit.Lingers);

    public long Credit => Episode.Has(CreditsPart) ? Price / 4 : 0;

    /// <summary>What the driver owes.</summary>
    public long Due => Price - Credit;

    /// <summary>One cent of rounding, and one second at the higher hourly price.</summary>
    public long Tolerance =>
        1 + ((Math.Max(Prices.PerChargingHour, Prices.PerParkingHour) + 3_599) / 3_600);

    /// <summary>The price of the part that the messages prove.</summary>
    public long Proven
    {
        get
        {
            if (Visit.Wh == 0 && (HidesTime || HidesPauses))
            {
                return 0;
            }

            Prices proven = Prices with
            {
                PerChargingHour = HidesTime ? 0 : Prices.PerChargingHour,
                PerParkingHour = HidesTime || HidesPauses ? 0 : Prices.PerParkingHour,
            };
            return IsFailedAttempt ? 0 : PriceOf(proven, Visit.Phases, ProvenLinger) - Credit;
        }
    }

    /// <summary>Whether the messages leave a doubt that a person may have to resolve.</summary>
    public bool MayBeHeld => HidesTime;

    private bool IsFailedAttempt =>
        Visit.Wh == 0 && (Visit.Seconds < FailedAttemptSeconds || Episode.Has(PowerCut));

    private bool IsOcpp => Protocol is Protocol.Ocpp16 or Protocol.Ocpp201;

    private bool IsDelayed => Episode.Has(Offline, LosesLink, RegainsLink);

    /// <summary>Whether the messages do not show how long the session or its phases were.</summary>
    private bool HidesTime => IsOcpp
        && (Episode.Has(PowerCut) || (IsDelayed && Episode.Has(ClockJumps, ClockResets)));

    /// <summary>OCPP 1.6 tells why no energy flows only in statuses, which are not queued.
    /// </summary>
    private bool HidesPauses =>
        Protocol == Protocol.Ocpp16 && (IsDelayed || Episode.Has(GatewayRestarts));

    /// <summary>Only a connected station shows that a car is still there, once a minute.</summary>
    private int ProvenLinger => IsDelayed || Episode.Has(GatewayRestarts)
        ? 0
        : Math.Max(0, Visit.Lingers - (Episode.Has(LeavesSilently) ? 120 : 0));

    public static long PriceOf(Prices prices, IEnumerable<Phase> phases, int lingers = 0)
    {
        decimal cents = prices.PerSession + (lingers * prices.PerParkingHour / 3_600m);
        foreach (Phase phase in phases)
        {
            int perHour = phase.Use switch
            {
                Use.Charging => prices.PerChargingHour,
                Use.Declining => prices.PerParkingHour,
                _ => 0,
            };
            cents += (phase.Wh * prices.PerKwh / 1_000m) + (phase.Seconds * perHour / 3_600m);
        }

        return (long)Math.Round(cents, MidpointRounding.AwayFromZero);
    }

    public override string ToString() =>
        $"session {Number} (driver {Visit.Driver}, EVSE {Visit.Evse}, {Start:dd HH:mm:ss} to "
        + $"{End:HH:mm:ss}, {Visit.Wh} Wh, due {Due}, proven {Proven})";
}
