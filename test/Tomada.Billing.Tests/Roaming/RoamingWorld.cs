using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Roaming;

/// <summary>
/// A CPO's service and an eMSP's on one ledger and a test clock. The EVSE has 60 kW, a kWh costs
/// 2.00, and the eMSP's driver ana has the card "ana".
/// </summary>
internal sealed class RoamingWorld : IAsyncDisposable
{
    private readonly SimulatedNetwork _network;

    public RoamingWorld(Rules? rules = null, SessionsConfig? config = null)
    {
        _network = new(VirtualTime.ForTest(), [], rules: rules, sessions: config);
        Ledger.Offer(Evse, new(Digest.Of([9])), Now.Plus(TimeSpan.FromDays(10)));
        Cards.Add(new("ana", Driver: "ana"));
    }

    public static CompanyId Home => SimulatedNetwork.EmspId;

    public static CompanyId Owner => SimulatedNetwork.CpoId;

    public static EvseId Evse { get; } = EvseId.Parse("br-bbb/dc-1");

    public LocalLedger Ledger => _network.Ledger;

    public CardService Cards => _network.EmspNode.Cards;

    public EmspService Emsp => _network.EmspNode.Emsp;

    public CpoService Cpo => _network.Cpo;

    public Timestamp Now => Ledger.Now();

    /// <summary>The totals of the CDRs that were not revoked, in centavos.</summary>
    public long[] Billed =>
    [
        .. Ledger.State.Cdrs.Values
            .Where(each => !LegReports.IsRevoked(Ledger.State, each.Session))
            .OrderBy(each => each.IssuedAt).Select(each => each.Total.Amount),
    ];

    public async Task<CardVerdict> TapAsync(Timestamp? startedAt = null, EvseId? evse = null)
    {
        // The card's list may still be on its way.
        await SettleAsync();
        return await Cpo.Cards.AuthorizeAsync(
            "one", [evse ?? Evse], new("ana", null, startedAt),
            TestContext.Current.CancellationToken);
    }

    /// <summary>Returns the final report of a session of 10 kWh in half an hour.</summary>
    public static ReportRequest Report(Timestamp start, CardVerdict? tap) => new(
        new MessageId(Guid.CreateVersion7()), Evse, start,
        [new(start.Plus(TimeSpan.FromMinutes(30)), 10_000)], tap?.Reply?.Authorization,
        Reason: SessionEndReason.Driver);

    /// <summary>Taps the card or not, and lets the session's time pass.</summary>
    public async Task<ReportRequest> ChargeAsync(bool taps = true)
    {
        ReportRequest report = Report(Now, taps ? await TapAsync() : null);
        await PassAsync(TimeSpan.FromMinutes(31));
        return report;
    }

    /// <summary>Sends a report, and returns its session when nothing more happens.</summary>
    public async Task<CpoSession> SendAsync(ReportRequest report)
    {
        await Cpo.Reports.ReportAsync(report);
        return await FindAsync(CpoSession.IdOf(report.Evse, report.Session.ToString()));
    }

    /// <summary>Returns a session after the next retry.</summary>
    public async Task<CpoSession> FindAsync(Digest id)
    {
        await PassAsync(CpoLimits.RetryMax);
        return Cpo.Store.Find(id)!;
    }

    public async Task PassAsync(TimeSpan time)
    {
        await SettleAsync();
        _network.Time.Clock.Advance(time);
        await SettleAsync();
    }

    /// <summary>Replaces the EVSE's tariff.</summary>
    public void Publish(params OcpiPrice[] prices) => Assert.True(Ledger.Submit(
        Owner,
        new PutOcpiTariff(
            new(Owner, "day"),
            new(Currency.Brl, TaxIncluded.NotApplicable, [new([.. prices])], null, null,
                LocalClock.Version))).Outcome!.IsApplied);

    public Task SettleAsync() => _network.Time.SettleAsync();

    public ValueTask DisposeAsync() => _network.DisposeAsync();
}
