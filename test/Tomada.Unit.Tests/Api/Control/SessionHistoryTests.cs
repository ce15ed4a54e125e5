using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Api.Tests.Control;

/// <summary>The session list agrees with the ledger, on a chain with disputes and fees.</summary>
public sealed class SessionHistoryTests : IDisposable
{
    private static readonly ImmutableArray<AppliedBlock> s_chain =
        Release.Of("80d72838").Chain("disputes");

    private readonly Unpacked _directory = new();
    private HistoryIndex? _index;

    public void Dispose()
    {
        _index?.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public void Each_CDR_is_listed_once_with_the_amount_that_remains_after_a_credit()
    {
        HistoryView history = Index(s_chain);
        Assert.Contains(OwedByLedger(), each => each.Owed != each.Cdr.Total);
        foreach (CompanyId self in history.State.Members.Keys)
        {
            Assert.Equal(
                OwedByLedger().Where(each => each.Cdr.Home == self || each.Cdr.Owner == self)
                    .Select(each => $"{each.Cdr.Session} {each.Owed}").Order(),
                ReadAll(new SessionSources(history, self), new SessionQuery())
                    .Where(each => each is { Kind: "RESERVED", State: not "CHARGING" })
                    .Select(each => $"{each.Id} {each.Amount}").Order());
        }
    }

    [Fact]
    public void A_reverse_charged_session_keeps_the_price_with_tax_for_billing_its_driver()
    {
        Cdr cdr = OwedByLedger().First().Cdr with
        {
            Total = Brl(10_000),
            ReverseChargedTax = Brl(1_900),
        };
        Dispute credit = s_chain.SelectMany(each => each.After.Of(Tables.Disputes).Values)
            .First(each => each.State == DisputeState.Credited);
        SessionDescriber describer = new(new SessionSources(Index(s_chain), cdr.Home));

        SessionRowAnswer whole = describer.Describe(CompanyCharge.Of(cdr, null, null, false));
        SessionRowAnswer half = describer.Describe(CompanyCharge.Of(
            cdr, null, credit with { Total = cdr.Total, Admitted = Brl(5_000) }, false));

        Assert.Equal((Brl(11_900), Brl(1_900)), (whole.Amount, whole.ReverseChargedTax));
        Assert.Equal((Brl(5_950), Brl(950)), (half.Amount, half.ReverseChargedTax));

        static Money Brl(long amount) => new(amount, Currency.Brl);
    }

    [Fact]
    public void Each_row_is_found_by_the_start_of_its_ID_but_only_by_its_two_companies()
    {
        HistoryView history = Index(s_chain);
        CompanyId[] members = [.. history.State.Members.Keys];
        SessionRowAnswer[] rows =
            [.. members.SelectMany(each => ReadAll(new(history, each), new SessionQuery()))];
        Assert.NotEmpty(rows);
        foreach ((SessionRowAnswer row, CompanyId self) in
            from row in rows from self in members select (row, self))
        {
            SessionFinder finder = new(new SessionSources(history, self), max: 20);
            bool isParty = row.Emsp == self.Value || row.Cpo == self.Value;
            string[] texts =
            [
                row.Id, row.Id[..8].ToUpperInvariant(), row.Id[..11], $"MEMBERS:{row.Id}:2",
                $"{row.Id[..12]}…{row.Id[64..]}",
            ];
            Assert.All(texts, text => Assert.Equal(
                isParty, finder.Find(text, []).Exists(each => each.Id == row.Id)));
        }
    }

    [Fact]
    public void Only_own_drivers_are_named_and_a_name_cannot_become_a_formula()
    {
        Cdr cdr = OwedByLedger().First(each => each.Cdr.Home != each.Cdr.Owner).Cdr;
        SessionSources emsp = new(Index(s_chain), cdr.Home)
        {
            CarOf = _ => "ana",
            NameOf = _ => "=Lima, Ana",
        };
        SessionRowAnswer own = ReadAll(emsp, new SessionQuery(Driver: "ana"))
            .Single(each => each.Id == $"{cdr.Session}");
        Assert.Contains(
            ",ana,\"'=Lima, Ana\",", CsvSheet.Row(SessionCsv.Row(own, cdr.Home)),
            StringComparison.Ordinal);
        Assert.Contains(
            ",12.05,,BRL,",
            CsvSheet.Row(SessionCsv.Row(
                own with { Amount = new Money(1_205, Currency.Brl), OriginalAmount = null },
                cdr.Home)),
            StringComparison.Ordinal);

        SessionRowAnswer visitor = ReadAll(emsp with { Self = cdr.Owner }, new SessionQuery())
            .Single(each => each.Id == own.Id);
        Assert.Equal((null, null), (visitor.Driver, visitor.DriverName));
    }

    [Fact]
    public void A_time_range_includes_its_start_and_excludes_its_end()
    {
        Cdr cdr = OwedByLedger().First().Cdr;
        SessionSources sources = new(Index(s_chain), cdr.Owner);
        Assert.Contains(
            ReadAll(sources, new SessionQuery(From: cdr.Period.From, Evse: cdr.Evse)),
            each => each.Id == $"{cdr.Session}");
        Assert.DoesNotContain(
            ReadAll(sources, new SessionQuery(Until: cdr.Period.From)),
            each => each.Id == $"{cdr.Session}");
    }

    [Fact]
    public void The_public_revenue_and_the_drivers_bill_follow_every_credit()
    {
        Assert.Equal(
            OwedByLedger().Sum(each => each.Owed.Amount) + FeesByLedger(),
            Index(s_chain).Read(db => DayRows.ReadSums(db, 0, int.MaxValue))
                .Where(each => each.Measure == DayMeasure.Revenue).Sum(each => each.Value));
        Assert.All(
            from state in s_chain.Select(block => block.After)
            from dispute in state.Of(Tables.Disputes).Values
            where dispute is { State: DisputeState.Credited, Session.Attempt: > 0 }
            let cdr = state.Cdrs[dispute.Session.Session!.Value]
            select (dispute.Admitted, BilledSession.Of(state, cdr).Owed),
            each => Assert.Equal(each.Admitted, each.Owed));
    }

    [Fact]
    public void The_detail_has_every_meter_reading_from_the_blocks()
    {
        Release release = Release.Of("80d72838");
        using Unpacked network = release.Unpack();
        using NodeStore store = network.OpenStore(network.Companies[0]);
        HistoryView history = Index(release.Network);
        Session session = release.Network.SelectMany(block => block.After.Sessions.Values)
            .First(each => each is { State: SessionState.Completed, LastSequence: > 1 });
        SessionSources sources = new(history, session.Home);

        SessionDetailAnswer detail =
            new SessionDetails(sources, store.Chain, _ => null!).Find($"{session.Id}")!;
        Assert.Equal(session.LastSequence + 1, detail.Readings.Length);
        Assert.Equal(
            (0, session.EnergyWh, false),
            (detail.Readings[0].EnergyWh, detail.Readings[^1].EnergyWh, detail.ReadingsMissing));

        Assert.True(
            new SessionDetails(sources, null, _ => null!).Find($"{session.Id}")!.ReadingsMissing);
    }

    /// <summary>Derives what is owed from the effects alone.</summary>
    private static IEnumerable<(Cdr Cdr, Money Owed)> OwedByLedger()
    {
        Effect[] effects = [.. s_chain.SelectMany(HandlerLedger.EffectsOf)];
        return
            from issued in effects.OfType<CdrIssued>()
            let ended = effects.OfType<DisputeEnded>()
                .LastOrDefault(each => each.Session.Session == issued.Cdr.Session)
            select (issued.Cdr, ended?.Owed ?? issued.Cdr.Total);
    }

    private static long FeesByLedger()
    {
        Effect[] effects = [.. s_chain.SelectMany(HandlerLedger.EffectsOf)];
        return effects.OfType<LegBroken>().Sum(fee => (effects.OfType<DisputeEnded>()
            .LastOrDefault(each => each.Session == fee.Broken.Leg)?.Owed
            ?? fee.Broken.Penalty).Amount);
    }

    /// <summary>Lets a new company database book the chain, and searches it.</summary>
    private static List<SessionRowAnswer> ReadAll(SessionSources sources, SessionQuery query)
    {
        using Unpacked folder = new();
        using EmspStore store = new(folder.Path);
        LedgerState state = sources.History.State;
        HandlerLedger ledger =
            new(sources.Self, () => state, () => state.Time, null!, null!, TimeProvider.System);
        Bookkeeper keeper = new(ledger, new(ledger, store), () => sources, () => []);
        keeper.Take(state);
        SessionHistory history = Task.Run(() => SessionHistory.OpenAsync(
            keeper, sources, query, TestContext.Current.CancellationToken)).Result;
        return [.. history.ReadAll().Select(new SessionDescriber(sources).Describe)];
    }

    private HistoryView Index(ImmutableArray<AppliedBlock> chain)
    {
        _index = HistoryIndex.Open(_directory.Path);
        foreach (AppliedBlock block in chain)
        {
            _index.Offer(block, isPatient: true);
        }

        _index.WaitUntilWritten();
        return new HistoryView(chain[^1].After, _index);
    }
}
