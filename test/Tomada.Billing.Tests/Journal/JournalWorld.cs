using Tomada.Api.Control;
using Tomada.Billing.Tests.Cpo;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Primitives;
using Tomada.Settlement.Invoices;
using Tomada.Settlement.Spreadsheets;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Journal;

/// <summary>Who pays at the CPO. The number is the percentage of the list price that the driver or
/// the partner pays.</summary>
internal enum Payer
{
    Partner = 80,
    Guest = 100,
    Member = 120,
    OwnDriver = 140,
}

/// <summary>
/// A CPO with every kind of payer, and the eMSP of its member. A kWh costs 2.00 and a no-show 4.00,
/// plus 25% tax. Days are those of São Paulo, and the clock starts on 23 November.
/// </summary>
internal sealed class JournalWorld(int? archiveThreshold = null) : IAsyncDisposable
{
    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl, TaxIncluded.No,
        [
            new([new(PriceDimension.Flat, 4_000_000, 250_000, 1)],
                new() { Reservation = ReservationKind.ReservationExpires }),
            new([new(PriceDimension.Energy, 2_000_000, 250_000, 1)]),
        ],
        null, null, ZoneData.Newest);

    private readonly Dictionary<CompanyId, int> _indexed = [];
    private int _followed;

    public SimulatedNetwork Network { get; } = new(
        VirtualTime.ForTest(new(2026, 11, 23, 12, 0, 0, TimeSpan.Zero)), [], hasOutsidePayers: true,
        rules: Rules.Default with
        {
            PeriodTimeZone = "America/Sao_Paulo",
            HeartbeatMs = 366L * 24 * 60 * 60 * 1_000,
            ArchiveThreshold = archiveThreshold ?? Rules.Default.ArchiveThreshold,
        });

    public Timestamp Now => Network.Ledger.Now();

    private static EvseId Evse => EvseOf(1);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async Task OpenAsync()
    {
        Network.Ledger.Offer(Evse, new(Digest.Of([9])), Now.Plus(TimeSpan.FromDays(10)));
        Assert.True(Submit(CpoId, new PutOcpiTariff(new(CpoId, "day"), s_tariff)));
        Network.EmspNode.Cards.Add(new(CardOf((int)Payer.Member), Driver: "ana"));
        Network.CpoNode.Cards.Add(new(CardOf((int)Payer.OwnDriver), Driver: "bia"));
        await Network.CpoNode.Payers!.ConnectAsync([(int)Payer.Partner]);
        await Network.CpoNode.Payers.ConnectGuestAsync((int)Payer.Guest);
        await SellAsync(EmspId, "ana", Payer.Member);
        await SellAsync(CpoId, "bia", Payer.OwnDriver);
        await SellAsync(CpoId, BackendUse.LabelOf("hub"), Payer.Partner);
        await PassAsync(TimeSpan.FromMinutes(5));
    }

    public bool Submit(CompanyId sender, Body body) =>
        Network.Ledger.Submit(sender, body).Outcome!.IsApplied;

    /// <summary>Charges for half an hour. Without a payer, the session is held.</summary>
    public async Task<CpoSession> ChargeAsync(Payer? payer, int kwh, bool ends = true)
    {
        CardVerdict? tap = payer is null ? null : await Network.Time.RunAsync(
            Network.Cpo.Cards.AuthorizeAsync("one", [Evse], new(CardOf((int)payer)), Stop));
        Timestamp start = Now;
        await PassAsync(TimeSpan.FromMinutes(30));
        ReportRequest report = new(
            new(Guid.CreateVersion7()), Evse, start, [new(Now, kwh * 1_000)],
            tap?.Reply!.Authorization, Reason: ends ? SessionEndReason.Driver : null);
        await Network.Cpo.Reports.ReportAsync(report);
        await PassAsync(TimeSpan.FromMinutes(1));
        return Network.Cpo.Store.Find(CpoWorld.IdOf(report))!;
    }

    /// <summary>Lets the member's driver miss a reservation, and returns it.</summary>
    public async Task<LegId> MissAsync()
    {
        byte[] secret = Digest.Of(BitConverter.GetBytes(Now.UnixMs)).ToArray();
        (LegId leg, Timestamp from) = Network.Ledger.Reserve(EmspId, Evse, secret, cap: 2_000);

        // The device handlers store that the EVSE worked, without which the fee is credited.
        StoredWatches.Put(Network.CpoNode.Store, leg, new(from.Plus(TimeSpan.FromHours(2)), null));
        Network.Legs[leg] = new("ana", secret, false)
        {
            Plan = Network.EmspNode.Emsp.Plans.Of("ana")!
                .Pin(Network.Ledger.State, [(Evse, Currency.Brl)]),
        };
        await PassAsync(TimeSpan.FromHours(2));

        // The fee stands once the CPO can no longer report a session.
        await PassAsync(TimeSpan.FromDays(2));
        return leg;
    }

    /// <summary>Advances the clock, and does what the nodes' other features do with new blocks.
    /// </summary>
    public async Task PassAsync(TimeSpan time)
    {
        await FollowAsync();
        Network.Time.Clock.Advance(time);
        await Network.Time.SettleAsync();
        Submit(CpoId, new SetEvseAvailability(
            Evse, Availability.Available, Now.Plus(TimeSpan.FromDays(10))));
        await FollowAsync();
    }

    public async Task RestartAsync(CompanyId company)
    {
        await FollowAsync();
        await Network.RestartAsync(company);

        // The simulation stores no blocks, so a start clears the history, which is then rebuilt.
        _indexed.Remove(company);
        await PassAsync(TimeSpan.FromMinutes(1));
    }

    /// <summary>Replaces the CPO's data.</summary>
    public async Task RestoreAsync(DiskCopy copy, bool isComplete)
    {
        await PassAsync(TimeSpan.FromSeconds(1));
        await Network.RestoreAsync(CpoId, copy, isComplete);
        _indexed.Remove(CpoId);
        await PassAsync(TimeSpan.FromMinutes(1));
    }

    public SessionSources SourcesOf(CompanyId company)
    {
        Node.Hosting.BusinessServices services = Network.NodeOf(company).Services;
        return services.Records.In(services.ReadHistory());
    }

    public Bookkeeper KeeperOf(CompanyId company) => Network.NodeOf(company).Services.Keeper;

    public JournalMonths MonthsOf(CompanyId company) =>
        new(Network.NodeOf(company).Ledger, KeeperOf(company));

    /// <summary>Returns the totals from the journal's sums, and those from the list's rows.
    /// </summary>
    public async Task<SessionTotalsAnswer[]> SumAsync(CompanyId company, SessionQuery query) =>
    [
        await SessionTotals.ReadAsync(KeeperOf(company), SourcesOf(company), query, Stop),
        (await SearchAsync(company, query)).Sum(),
    ];

    public Task<SessionHistory> SearchAsync(CompanyId company, SessionQuery query) =>
        SessionHistory.OpenAsync(KeeperOf(company), SourcesOf(company), query, Stop);

    /// <summary>Returns the rows of a month's file, by the headings of their columns.</summary>
    public async Task<List<Dictionary<string, string>>> ExportAsync(
        CompanyId company, BillMonth month)
    {
        JournalMonths months = MonthsOf(company);
        await months.CloseAsync(month, Stop);
        JournalCsv csv = new(
            SourcesOf(company), new(new InvoiceArchive(Network.NodeOf(company).Folder)), []);
        return
        [
            .. from row in months.ReadPages(month).SelectMany(csv.Rows)
               select JournalCsv.Columns.Zip(CsvSheet.Row(row).TrimEnd().Split(',')).ToDictionary(),
        ];
    }

    public ValueTask DisposeAsync() => Network.DisposeAsync();

    private Task<bool> SellAsync(CompanyId company, string holder, Payer payer) =>
        Network.NodeOf(company).Emsp.Plans.WriteAsync(
            (rows, now) =>
            {
                int share = (int)payer * 100;
                rows.Save(new($"{payer}", [new(Currency.Brl, null, share, null, share)]), now);
                rows.Assign(PlanRows.Driver + holder, $"{payer}", now);
                return true;
            },
            Stop);

    private async Task FollowAsync()
    {
        await Network.Time.SettleAsync();
        IReadOnlyList<AppliedBlock> blocks = Network.Ledger.Blocks;
        foreach (CompanyId company in (CompanyId[])[CpoId, EmspId])
        {
            foreach (AppliedBlock block in blocks.Skip(_indexed.GetValueOrDefault(company)))
            {
                Network.NodeOf(company).Store.History.Offer(block, isPatient: true);
            }

            Network.NodeOf(company).Store.History.WaitUntilWritten();
            _indexed[company] = blocks.Count;
        }

        ChargeId[] changed = [.. blocks.Skip(_followed).SelectMany(each => each.Charges)];
        _followed = blocks.Count;
        EmspService emsp = Network.EmspNode.Emsp;
        await emsp.NoteCdrsAsync([.. changed.Select(x => x.Session).OfType<SessionId>()], Stop);
        await emsp.NoteFeesAsync(
            Network.Ledger.State.Of(Tables.BrokenLegs).Values.Where(x => changed.Contains(x.Leg)),
            Stop);
        await Network.Time.SettleAsync();
    }
}
