using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>What an eMSP keeps of an authorization and of the session that follows it.</summary>
/// <param name="Leg">The reserved leg, or the voucher's <see cref="Voucher.Leg"/>.</param>
/// <param name="Evses">The EVSEs at which it may start, all of one CPO.</param>
/// <param name="PowerW">The highest power of those EVSEs at the time of the authorization.
/// It is 0 for a reservation, and for a voucher that this node knows only from its CDR.</param>
/// <param name="CreatedAt">The ledger time of the authorization.</param>
/// <param name="Voucher">For an ad hoc session, the newest voucher.</param>
/// <param name="Card">The card that was presented, if any.</param>
/// <param name="Progress">The newest state from the CPO.</param>
/// <param name="Stop">Why the session must stop, or may no longer start.</param>
/// <param name="EnergyPaidUntil">Energy after this time does not raise the cap. It is set when the
/// CPO is first sent <paramref name="Stop"/>.</param>
/// <param name="Cdr">The session's CDR on the ledger.</param>
/// <param name="IsUntilFull">True if a remote start allowed a reserved session more energy.</param>
/// <param name="Quote">The terms that the driver accepted with an ad hoc remote start, at
/// the list price.</param>
/// <param name="Backend">Present if the driver is a customer of an OCPI backend.</param>
/// <param name="IsCapped">True if the CPO learned in time that a limit ends the rises of the cap.
/// Any cost above the cap is then the CPO's loss, and does not wait for staff.</param>
/// <param name="AcceptedRequest">The hash of the CPO's request, if staff accepted the session. Its
/// cap then never rises by itself.</param>
/// <param name="Plan">The retail plan that was pinned for it, if any.</param>
/// <param name="Retail">Its latest cost under that plan.</param>
/// <param name="IsCharged">True if the ledger has charged for a reservation of this node. Its
/// driver and plan were then copied here, because a car's older trips are deleted.</param>
/// <param name="IsStartConfirmed">True if the CPO has confirmed its ad hoc remote start.</param>
/// <param name="IsSettledDirectly">True if staff have settled it outside the ledger.</param>
internal sealed record DriverSession(
    LegId Leg,
    ImmutableArray<EvseId> Evses,
    int PowerW,
    Timestamp CreatedAt,
    SignedVoucher? Voucher = null,
    CardUse? Card = null,
    ProgressCall? Progress = null,
    string? Stop = null,
    Timestamp? EnergyPaidUntil = null,
    BilledSession? Cdr = null,
    bool IsUntilFull = false,
    Quote? Quote = null,
    BackendUse? Backend = null,
    bool? IsCapped = null,
    Digest? AcceptedRequest = null,
    PinnedPlan? Plan = null,
    Money? Retail = null,
    bool? IsCharged = null,
    bool? IsStartConfirmed = null,
    bool? IsSettledDirectly = null)
{
    public const string NoVoucher = "this node has no record of the CDR's voucher";

    private static readonly Codec<Quote> s_quote = RecordCodec<Quote>.Part()
        .Field(1, "tariff", x => x.Tariff, Digest.Codec)
        .Field(2, "energyWh", x => x.EnergyWh, Codecs.Long(1, DeviceLimits.EnergyWhMax))
        .Field(3, "maximum", x => x.Maximum, Money.Codec)
        .OptionalValue(4, "plan", x => x.Plan, Digest.Codec);

    public static Codec<DriverSession> Codec { get; } = RecordCodec<DriverSession>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "evses", x => x.Evses, Codecs.List(EvseId.Codec, 1, DeviceLimits.EvsesMax))
        .Field(3, "powerW", x => x.PowerW, Codecs.Int(0, LedgerLimits.PowerWMax))
        .Field(4, "createdAt", x => x.CreatedAt, Timestamp.Codec)
        .Optional(5, "voucher", x => x.Voucher, SignedVoucher.Codec)
        .Optional(6, "card", x => x.Card, CardUse.Codec)
        .Optional(7, "progress", x => x.Progress, ProgressCall.Codec)
        .Optional(8, "stop", x => x.Stop, RoamingCalls.Text)
        .OptionalValue(9, "energyPaidUntil", x => x.EnergyPaidUntil, Timestamp.Codec)
        .Optional(10, "cdr", x => x.Cdr, BilledSession.Codec)
        .Field(11, "isUntilFull", x => x.IsUntilFull, Codecs.Bool)
        .Optional(12, "quote", x => x.Quote, s_quote)
        .Optional(13, "backend", x => x.Backend, BackendUse.Codec)
        .OptionalValue(14, "isCapped", x => x.IsCapped, Codecs.Bool)
        .OptionalValue(15, "acceptedRequest", x => x.AcceptedRequest, Digest.Codec)
        .Optional(16, "plan", x => x.Plan, PinnedPlan.Codec)
        .OptionalValue(17, "retail", x => x.Retail, Money.Codec)
        .OptionalValue(18, "isCharged", x => x.IsCharged, Codecs.Bool)
        .OptionalValue(19, "isStartConfirmed", x => x.IsStartConfirmed, Codecs.Bool)
        .OptionalValue(20, "isSettledDirectly", x => x.IsSettledDirectly, Codecs.Bool);

    /// <summary>The id of the driver's car device. It is stored apart, so it can be erased.
    /// For a backend's customer, it is <see cref="BackendUse.Label"/>.</summary>
    public string? Driver { get; init; }

    /// <summary>The driver's request that started it remotely. It is erased with the driver.
    /// </summary>
    public string? Request { get; init; }

    /// <summary>The position in the order of authorizations, once it is stored.</summary>
    public long Number { get; init; }

    /// <summary>The CPO.</summary>
    public CompanyId Owner => Evses[0].Company;

    public Digest? Authorization => Voucher?.Voucher.Id;

    /// <summary>The card's number, if staff can find it among the company's cards.</summary>
    public long? OwnCard => Backend?.Payer is null ? Card?.Number : null;

    /// <summary>Whether the node knows it only from a CDR under a standing voucher.</summary>
    public bool IsOnlyStanding => Voucher?.Voucher.Standing is not null;

    /// <summary>False if the node knows it only from its CDR, as after a restore.</summary>
    public bool IsAuthorizedHere =>
        PowerW > 0 || (Voucher is null && (Driver is not null || Progress is not null))
        || Backend is not null || IsCharged == true;

    public bool HasStarted => Progress is not null || Cdr is not null;

    public bool HasEnded => Progress is { IsEnded: true } || Cdr is not null;

    /// <summary>Whether its final report left nothing to pay, as after a write-off. This outlasts
    /// the CPO's record, which staff can give to another payer.</summary>
    public bool IsWaived =>
        this is { Progress: { IsEnded: true, Cost.Amount: 0 }, Retail: null or { Amount: 0 } };

    /// <summary>Returns why a person should check the CDR of an ad hoc session, or null.</summary>
    /// <param name="evse">The EVSE of the CDR.</param>
    /// <param name="energyWh">The energy of the CDR.</param>
    public string? WhyReview(EvseId evse, long energyWh)
    {
        if (IsSettledDirectly == true)
        {
            return "your staff have already settled it outside the ledger";
        }

        if (IsOnlyStanding)
        {
            return Card is null
                ? "the CPO billed it under a standing voucher, and has named no valid card"
                : "the CPO billed it under a standing voucher, and it is beyond a limit";
        }

        if (PowerW == 0)
        {
            return NoVoucher;
        }

        if (!Evses.Contains(evse))
        {
            return $"the session was not authorized at EVSE {evse}";
        }

        return Progress is { IsEnded: true } last && energyWh > last.EnergyWh
            ? $"the CDR has {energyWh} Wh, but the CPO reported {last.EnergyWh} Wh at the end"
            : null;
    }

    /// <summary>Returns the state with the driver's own prices. The session must have started.
    /// </summary>
    public ProgressBody DescribeForDriver()
    {
        ProgressBody list = Describe()!;
        return Plan is null ? list : list with
        {
            Cost = Retail ?? list.Cost,
            Quote = list.Quote is null ? null : Plan.Show(list.Quote),
        };
    }

    /// <summary>Returns the state at the list price, or null if it has not started.</summary>
    public ProgressBody? Describe()
    {
        LegId? leg = Voucher is null ? Leg : null;
        if (Cdr is { } cdr)
        {
            return new ProgressBody(
                cdr.Evse, cdr.Period.From, cdr.Period.Until, cdr.EnergyWh, cdr.Owed, true,
                Authorization, leg, SocPermille: Progress?.SocPermille);
        }

        if (Progress is not { } live)
        {
            return null;
        }

        long cost = Math.Clamp(live.Cost.Amount, 0, Voucher?.Voucher.Cap.Amount ?? long.MaxValue);
        bool isRunning = Voucher is not null && !live.IsEnded;
        return new ProgressBody(
            live.Evse, live.StartedAt, live.At, live.EnergyWh, live.Cost with { Amount = cost },
            live.IsEnded, Authorization, leg, live.PowerW, live.SocPermille,
            isRunning ? Quote : null, isRunning && Stop is not null ? true : null);
    }
}

/// <summary>A card as it was presented at one CPO.</summary>
/// <param name="Number">The card's number in this node.</param>
/// <param name="Alias">Its name at that CPO.</param>
internal sealed record CardUse(long Number, string Alias)
{
    public static Codec<CardUse> Codec { get; } = RecordCodec<CardUse>.Part()
        .Field(1, "number", x => x.Number, Codecs.Long(0, long.MaxValue))
        .Field(2, "alias", x => x.Alias, RoamingCalls.Text);
}

/// <summary>The facts of a CDR that outlive its stay in the ledger's state.</summary>
/// <param name="Session">The CDR's id.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Period">The time from the start to the end of the session.</param>
/// <param name="EnergyWh">The delivered energy.</param>
/// <param name="Owed">The CDR's price with tax, or what remains of it after a credit.</param>
/// <param name="State">ISSUED, ACCEPTED, DISPUTED or CREDITED.</param>
internal sealed record BilledSession(
    SessionId Session, EvseId Evse, TimeWindow Period, long EnergyWh, Money Owed, CdrState State)
{
    public static Codec<BilledSession> Codec { get; } = RecordCodec<BilledSession>.Part()
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "evse", x => x.Evse, EvseId.Codec)
        .Field(3, "period", x => x.Period, TimeWindow.Codec)
        .Field(4, "energyWh", x => x.EnergyWh, Codecs.Long(0, LedgerLimits.EnergyWhMax))
        .Field(5, "owed", x => x.Owed, Money.Codec)
        .Field(6, "state", x => x.State, Codecs.Enum<CdrState>());

    /// <summary>Reads a CDR and the outcome of its dispute from a state.</summary>
    public static BilledSession Of(LedgerState state, Cdr cdr)
    {
        // A CDR that is disputed or credited after its settlement stays settled.
        Dispute? dispute = state.Of(Tables.Disputes).GetValueOrDefault(cdr.Session);
        bool isCredited = cdr.State == CdrState.Credited || dispute?.State == DisputeState.Credited
            || LegReports.IsRevoked(state, cdr.Session);
        Money owed = isCredited ? dispute?.Admitted ?? Money.Zero(cdr.Total.Currency) : cdr.Total;
        Money price = ReverseCharging.WithTax(owed, cdr.Total, cdr.ReverseChargedTax);
        CdrState stage = cdr.State switch
        {
            _ when isCredited => CdrState.Credited,
            _ when dispute is { IsOpen: true } => CdrState.Disputed,
            CdrState.Acknowledged => CdrState.Issued,
            CdrState.Settled => CdrState.Accepted,
            _ => cdr.State,
        };
        return new BilledSession(cdr.Session, cdr.Evse, cdr.Period, cdr.EnergyWh, price, stage);
    }
}
