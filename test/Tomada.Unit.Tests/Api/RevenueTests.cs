using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;
using TripAnswers = Tomada.Node.PublicApi.Trips.TripAnswers;

namespace Tomada.Api.Tests;

/// <summary>The daily revenue, and the amounts that public trips and CDRs show.</summary>
public sealed class RevenueTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void Replacing_a_CDR_that_was_credited_in_full_counts_only_the_new_one()
    {
        AdHocBilling billing = new(OfFive(Rules.Default));
        ReportCharge report = billing.Bill(A, B);
        billing.Apply(B, new CreditCdr(report.Session, AdHocBilling.Brl(0)));
        billing.Apply(
            B, report with { Attempt = 2, Replaces = true, Most = AdHocBilling.Brl(595) });

        using HistoryIndex index = Index(billing.World.Blocks);

        Assert.Equal(595, RevenueOf(index));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_index_of_an_earlier_release_is_counted_again_or_marked_incomplete(bool isPruned)
    {
        AdHocBilling billing = new(OfFive(Rules.Default));
        billing.Bill(A, B);
        int skipped = isPruned ? billing.World.Blocks.Count : 0;
        billing.Bill(A, B, energyWh: 5_000);
        List<AppliedBlock> blocks = billing.World.Blocks;
        using (HistoryIndex old = Index(blocks))
        {
            old.Write(db => db.Execute("DELETE FROM reach WHERE part = 10"));
            old.Write(db => db.Execute("DROP TABLE revenue_starts"));
        }

        using (HistoryIndex upgraded = Index([]))
        {
            // The earlier sums serve a day until its blocks are counted again.
            Assert.Equal(1_785, RevenueOf(upgraded));
            upgraded.Fill([.. blocks.Skip(skipped).Select(BlockView.Of)]);
        }

        using HistoryIndex index = Index([]);
        Assert.Equal(isPruned ? 595 : 1_785, RevenueOf(index));
        Assert.Equal(
            2, SumsOf(index).Where(x => x.Measure == DayMeasure.Sessions).Sum(x => x.Value));
        Assert.Equal(
            isPruned ? blocks[skipped].Seal.Time : null,
            RevenueRows.CountedSince(new HistoryView(billing.World.State, index)));
    }

    [Fact]
    public void A_trip_shows_its_fees_and_what_remains_after_credits()
    {
        IReadOnlyList<AppliedBlock> chain = Release.Of("80d72838").Chain("disputes");
        Effect[] effects = [.. chain.SelectMany(Node.Chain.HandlerLedger.EffectsOf)];
        using HistoryIndex index = Index(chain);
        TripAnswers answers = new(new HistoryView(chain[^1].After, index), null!);

        BrokenLeg[] fees = [.. effects.OfType<LegBroken>().Select(each => each.Broken)
            .Where(each => each.Penalty.Amount > 0)];
        DisputeEnded[] credits =
            [.. effects.OfType<DisputeEnded>().Where(each => each.End == DisputeState.Credited)];
        Assert.True(fees.Length > 0 && credits.Length > 0);
        Assert.All(fees, each => Assert.Equal(each.Penalty, LegOf(each.Leg).Fee!.Total));
        Assert.All(credits, each => Assert.Equal(
            each.Owed,
            each.Session.Session is null
                ? LegOf(each.Session.Leg).Fee!.Remaining
                : LegOf(each.Session.Leg).Cdr!.Remaining));

        LegAnswer LegOf(LegId leg) => answers.Find(leg.Trip)!.Legs.ElementAt(leg.Number - 1);
    }

    private static List<DaySum> SumsOf(HistoryIndex index) =>
        index.Read(db => DayRows.ReadSums(db, 0, int.MaxValue));

    private static long RevenueOf(HistoryIndex index) =>
        SumsOf(index).Where(each => each.Measure == DayMeasure.Revenue).Sum(each => each.Value);

    private HistoryIndex Index(IEnumerable<AppliedBlock> blocks)
    {
        HistoryIndex index = HistoryIndex.Open(_directory.Path);
        foreach (AppliedBlock block in blocks)
        {
            index.Offer(block, isPatient: true);
        }

        index.WaitUntilWritten();
        return index;
    }
}
