using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>An ad hoc session as it really took place.</summary>
/// <param name="Voucher">What pays for it.</param>
/// <param name="Tariff">The tariff at its start.</param>
/// <param name="Time">From its start to its end.</param>
/// <param name="EnergyWh">What the car received.</param>
internal sealed record Sale(
    SignedVoucher Voucher, TariffContent Tariff, TimeWindow Time, long EnergyWh)
{
    public CompanyId Home => Voucher.Voucher.Home;

    public CompanyId Owner => Voucher.Voucher.Owner;

    public LegId Leg => Voucher.Voucher.Leg;

    /// <summary>The subject of the script that made it.</summary>
    public Digest Subject { get; init; }

    /// <summary>The report time that the rules promised at its start.</summary>
    public long ReportMs { get; init; }

    /// <summary>The price at its start, less what the CPO has given up since.</summary>
    public long Fair { get; set; }

    public bool IsReported { get; set; }
}

/// <summary>
/// What the companies know and the ledger cannot see: who is selfish, which sessions took place,
/// which transfers the banks made, and when the network was down.
/// </summary>
internal sealed class Market(CompanyId? selfish)
{
    private readonly List<TimeWindow> _outages = [];
    private readonly HashSet<object> _done = [];

    /// <summary>Null if every member acts at random.</summary>
    public CompanyId? Selfish => selfish;

    /// <summary>Whether the selfish member has stopped paying and responding.</summary>
    public bool IsOffDuty { get; set; }

    public Dictionary<LegId, Sale> Sales { get; } = [];

    /// <summary>Disputes that came in greater numbers than people can read.</summary>
    public HashSet<ChargeId> Unread { get; } = [];

    /// <summary>The reference of a transfer that a bank really made. All others are false.
    /// </summary>
    public static Digest Transfer { get; } = Digest.Of("transfer"u8);

    public bool IsOnDuty(CompanyId company) => company != selfish || !IsOffDuty;

    /// <summary>Returns true the first time that it gets this key.</summary>
    public bool Once(object key) => _done.Add(key);

    public void AddOutage(TimeWindow outage) => _outages.Add(outage);

    public bool WasDown(Timestamp at) => _outages.Exists(each => each.From < at && at < each.Until);

    /// <summary>Returns for how long the network could decide between two times.</summary>
    public long RunningMs(Timestamp from, Timestamp until) => until.UnixMs - from.UnixMs
        - _outages.Sum(each => Math.Max(
            0,
            Math.Min(each.Until.UnixMs, until.UnixMs) - Math.Max(each.From.UnixMs, from.UnixMs)));
}
