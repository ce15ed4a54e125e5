using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging.Tests;

/// <summary>A no-show fee stands only if the node saw that the driver could have charged.</summary>
public class NoShowEvidenceTests
{
    private readonly Site _site = new();
    private readonly Leg _confirmed;

    public NoShowEvidenceTests()
    {
        _confirmed = _site.Leg;
        _site.World.AppendAt(Site.At(26 * 60));
    }

    [Fact]
    public void No_fee_is_due_for_a_long_mishap_and_every_other_fee_stands() => Gen
        .Select(Gen.Bool, Gen.Int[-14, 70], Gen.OneOf(Gen.Int[1, 8], Gen.Int[1, 90]))
        .Array[0, 3]
        .Sample(mishaps =>
        {
            (LegWatch? stored, bool[] isLost) = Watch(mishaps);
            int longest = string.Concat(isLost[15..75].Select(each => each ? 'x' : ' '))
                .Split(' ').Max(each => each.Length);

            CreditReason? reason = _site.Decide(_site.Id, stored);

            // The minutes between those are too close to the limit for one look a minute.
            Assert.True(longest < 6 || reason is not null, $"{longest} minutes cost a fee");
            Assert.True(longest > 3 || reason is null, $"{longest} minutes gave {reason}");
        });

    [Fact]
    public void A_fee_without_a_watch_is_not_due() =>
        Assert.Equal(CreditReason.NoEvidence, _site.Decide(_site.Id, null));

    [Theory]
    [InlineData(null, LegExcuse.None, null)]
    [InlineData(null, LegExcuse.Moved, null)]
    [InlineData(null, LegExcuse.Used, CreditReason.Came)]
    [InlineData(BreakReason.StationUnreachable, LegExcuse.None, CreditReason.Outage)]
    [InlineData(BreakReason.Occupied, LegExcuse.None, CreditReason.Unusable)]
    public void A_credit_has_the_reason_that_the_watch_saw(
        BreakReason? denied, LegExcuse excuse, CreditReason? reason) =>
        Assert.Equal(reason, _site.Decide(_site.Id, new(Site.At(60), denied, excuse)));

    [Fact]
    public void A_backends_session_for_another_reservation_proves_nothing()
    {
        LegWatch working = new(Site.At(60), null);
        CpoSession own = _site.ChargeReserved(2_000);
        LegClaim claim = own.Backend!.Claim!;
        LegSecret other = claim.Key with { Leg = new(new TripId(Digest.Zero), 1) };

        Assert.Equal(CreditReason.Came, _site.Decide(_site.Id, working, own));
        Assert.Null(_site.Decide(
            _site.Id, working,
            own with { Backend = own.Backend with { Claim = claim with { Key = other } } },
            own with { Backend = own.Backend with { Stage = BackendStage.Void } },
            own with { Home = Site.Cpo }));
    }

    /// <summary>Returns the watch on disk, and the minutes from -15 that have no evidence.
    /// </summary>
    private (LegWatch? Stored, bool[] IsLost) Watch((bool IsFault, int From, int Length)[] mishaps)
    {
        LegWatch first = new(Site.At(-60), null);
        (LegWatch watch, LegWatch? stored) = (first, null);
        bool[] isLost = new bool[200];

        // The leg ends before a node returns that is still down after minute 75.
        for (int minute = -15; minute <= 75; minute++)
        {
            var now = Array.FindAll(mishaps, x => minute >= x.From && minute < x.From + x.Length);
            isLost[minute + 15] = now.Length > 0;

            // An outage and a restore both leave only what was on disk at their start.
            if (now.Any(each => !each.IsFault))
            {
                watch = stored ?? first;
                continue;
            }

            BreakReason? trouble = now.Length > 0 ? BreakReason.Faulted : null;
            watch = watch.See(_site.Trip, _confirmed, trouble, false, Site.At(minute));
            stored = watch.DiffersFrom(stored ?? first, _confirmed) ? watch : stored;
        }

        return (stored, isLost);
    }
}
