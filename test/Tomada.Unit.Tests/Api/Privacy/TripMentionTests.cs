using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Testing.Driver;

namespace Tomada.Api.Tests.Privacy;

/// <summary>An entry is withheld through its trips, so none of them may be overlooked.</summary>
public sealed partial class TripMentionTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(7)]
    public void Every_trip_in_the_text_of_an_entry_is_found_and_ends_in_time(long seed)
    {
        HashSet<string> trips = [];
        int found = 0;

        Assert.Null(new HistoryRun(History.Of(seed), Check).Run());

        Assert.True(found > 0);

        void Check(LedgerState before, AppliedBlock block)
        {
            foreach (EntryView entry in BlockView.Of(block).Entries)
            {
                if (entry.Transaction is { Content.Body: ProposeTrip } proposal)
                {
                    trips.Add($"{proposal.Id}");
                }

                HashSet<string> named =
                    [.. Id().Matches(TextOf(entry)).Select(x => x.Value).Where(trips.Contains)];
                Assert.Superset(named, TripMentions.Of(entry).Select(x => $"{x}").ToHashSet());
                found += named.Count;
            }

            Assert.All(block.After.Calendar.Values.SelectMany(row => row), booking => Assert.True(
                TripEnd.Of(block.After.Trips[booking.Leg.Trip], []) >= booking.Window.Until));
        }
    }

    [Fact]
    public void A_rejected_window_in_a_distant_year_counts_only_to_the_horizon()
    {
        Timestamp now = Timestamp.Parse("2027-01-05T12:00:00Z");
        Timestamp typo = Timestamp.Parse("2072-01-05T12:00:00Z");
        LegRequest leg = new(
            new EvseId(LedgerWorld.A, "one"), new(typo, typo.Plus(TimeSpan.FromHours(1))), 1,
            Digest.Zero, new Money(1, Currency.Brl), Digest.Zero);

        Timestamp end = TripEnd.Of(
            new(Digest.Zero, PriorityClass.Normal, 1_000, [leg]), now, LedgerWorld.Empty().State);

        Assert.Equal(Timestamp.Parse("2027-02-04T12:00:00Z"), end);
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(99, 1)]
    public void A_former_member_gets_the_blocks_of_a_trip_a_day_after_it(int evse, int withheld)
    {
        LedgerWorld ledger = LedgerWorld.WithStations();
        LegRequest leg = LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B, evse), 3);

        // EVSE 99 does not exist, so that trip is rejected and no later block can mention it.
        ledger.Submit(LedgerWorld.A, LedgerWorld.Trip(leg));
        ledger.Append();
        AppliedBlock[] blocks = [.. ledger.Blocks];
        Assert.Equal(blocks[^2..][..withheld], Withheld());

        ledger.AppendAt(leg.Window.Until.Plus(TimeSpan.FromHours(23)));
        Assert.Contains(blocks[^2], Withheld());

        ledger.AppendAt(leg.Window.Until.Plus(TimeSpan.FromHours(25)));
        Assert.Empty(Withheld());

        AppliedBlock[] Withheld() =>
        [
            .. blocks.Where(each => !PeerReaders.PublicBlocksOf(ledger.State)(
                new SealedBlock(each.Digest, each.Block, each.Seal))),
        ];
    }

    [Fact]
    public void A_plan_that_hides_reservations_sees_the_same_free_times_after_one()
    {
        LedgerWorld ledger = LedgerWorld.WithStations();
        LegRequest leg = LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B), 3);
        ledger.Confirm(LedgerWorld.A, leg);
        PlanWorld world = new(
            ledger.State, ledger.State.Time, default,
            ImmutableSortedDictionary<EvseId, EvseStatus>.Empty);

        Assert.Equal([leg.Window], world.View().Busy(leg.Evse));
        Assert.Empty((world with { HidesReservations = true }).View().Busy(leg.Evse));
    }

    private static string TextOf(EntryView entry) => string.Join(
        ' ',
        Entry.EffectsOf(entry.Entry).Select(each => Effect.Codec.EncodeJson(each))
            .Concat(entry.Transaction is { } one ? [Body.Codec.EncodeJson(one.Content.Body)] : [])
            .Select(json => Encoding.UTF8.GetString(json))
            .Append(entry.Outcome?.Detail));

    [GeneratedRegex("[0-9a-f]{64}")]
    private static partial Regex Id();
}
