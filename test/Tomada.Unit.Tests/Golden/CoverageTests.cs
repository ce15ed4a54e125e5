using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Testing.Nodes.Outside;

namespace Tomada.Golden.Tests;

/// <summary>
/// Counts what the golden data lacks. What is new since the last release stands in
/// <see cref="s_sinceTheLastRelease"/> until the data of the next one holds it.
/// </summary>
public class CoverageTests
{
    /// <summary>
    /// What no released program could write: the name of a transaction or effect, or a value such
    /// as "DeadlineKind.Snooze". A new reason code needs no entry here.
    /// </summary>
    private static readonly string[] s_sinceTheLastRelease = [];

    private static readonly AppliedBlock[] s_blocks =
        [.. Release.Of(ReleasedProgram.LatestEdition).Blocks];

    /// <summary>Reason codes that no chain can contain, and why.</summary>
    private static readonly Dictionary<ReasonCode, string> s_unreachable = new()
    {
        [ReasonCode.OnlyMembersClose] = "a block admits ClosePeriod only from a member",
        [ReasonCode.LastPeriod] = "the millionth period opens after 114 years at the earliest",
    };

    public static TheoryData<string> Releases => Release.Names;

    /// <summary>The first release wrote its rejections as text, so it has no codes.</summary>
    public static TheoryData<string> ReleasesWithCodes => Release.With("reasons.txt");

    private static IEnumerable<Body> Bodies => s_blocks
        .SelectMany(each => each.Entries.Zip(each.Transactions))
        .Where(each => each.First is TransactionEntry { Outcome.IsApplied: true })
        .Select(each => each.Second!.Content.Body);

    private static IEnumerable<Effect> Effects => EffectsOf(s_blocks);

    /// <summary>The rejections of edition 1, which are stored as text.</summary>
    private static Outcome[] Refused =>
        [.. OutcomesOf(Release.All.SelectMany(each => each.Blocks)).Where(x => x.Text is not null)];

    [Fact]
    public void Every_kind_of_transaction_is_there() => AssertWhole(Body.Kinds, Bodies);

    [Fact]
    public void Every_kind_of_effect_is_there() => AssertWhole(Effect.Kinds, Effects);

    [Fact]
    public void Every_change_of_members_and_keys_took_effect()
    {
        MemberChange[] changes =
            [.. Effects.OfType<MembersChanged>().Select(each => each.Concluded.Change)];
        AssertWhole(MemberChange.Kinds, changes);
        AssertWhole(KeyChange.Kinds, changes.OfType<MemberChange.Rotate>().Select(x => x.Key));
    }

    [Fact]
    public void Every_kind_of_deadline_was_set() => AssertWhole(s_blocks
        .SelectMany(each => each.After.Of(Tables.DeadlineTimes).Keys).Select(each => each.Kind));

    [Fact]
    public void Trips_legs_sessions_cdrs_and_periods_were_in_every_state()
    {
        Trip[] trips = [.. s_blocks.SelectMany(each => each.After.Trips.Values).Distinct()];
        AssertWhole(trips.Select(each => each.State));
        AssertWhole(trips.SelectMany(each => each.Legs).Select(each => each.State));
        AssertWhole(s_blocks.SelectMany(each => each.After.Sessions.Values)
            .Select(each => each.State));
        AssertWhole(s_blocks.SelectMany(each => each.After.Cdrs.Values)
            .Select(each => each.State));
        AssertWhole(s_blocks.SelectMany(each => each.After.Periods.Values)
            .Select(each => each.State));
        AssertWhole(s_blocks.SelectMany(each => each.After.Parties.Values)
            .Select(each => each.Status));
        AssertWhole(Effects.OfType<MemberProposalEnded>().Select(each => each.End));
    }

    [Fact]
    public void Payments_and_disputes_were_in_every_state()
    {
        Payment[] payments =
            [.. s_blocks.SelectMany(each => each.After.Periods.Values).SelectMany(x => x.Payments)];
        AssertWhole(payments.Select(each => each.State));
        AssertWhole(payments.Select(each => each.Kind).OfType<PaymentKind>());
        AssertWhole(s_blocks.SelectMany(each => each.After.Of(Tables.Disputes).Values)
            .Select(each => each.State));
        AssertWhole(s_blocks.SelectMany(each => each.After.Of(Tables.BrokenLegs).Values)
            .Select(each => each.State).OfType<PenaltyState>());
    }

    [Theory]
    [MemberData(nameof(ReleasesWithCodes))]
    public void Every_reason_code_of_a_release_is_there_or_unreachable(string name)
    {
        Release release = Release.Of(name);
        Assert.Equal(
            release.Lines("reasons.txt"),
            OutcomesOf(release.Blocks).Select(each => each.Reason?.Code).OfType<ReasonCode>()
                .Distinct().Concat(s_unreachable.Keys).Order()
                .Select(each => $"{(int)each} {each}"));
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void A_session_was_priced_by_an_hour_that_came_twice(string name)
    {
        Effect[] effects = [.. EffectsOf(Release.Of(name).Network)];

        // In that night Lisbon put its clocks back at two: from one to two power is dear.
        Timestamp back = Timestamp.Parse("2026-10-25T01:00:00Z");
        Cdr cdr = Assert.Single(
            effects.OfType<CdrIssued>().Select(each => each.Cdr),
            each => each.Evse.Company.Value == "pt-ccc" && each.Period.Contains(back));
        CdrPrice price = Assert.Single(
            effects.OfType<CdrPriced>().Select(each => each.Price),
            each => each.Session == cdr.Session);
        // What flowed within both of them, of 31 kWh.
        Assert.Equal(21_000, price.Lines.Where(each => each.Element == 2).Sum(x => x.Volume));
    }

    [Fact]
    public void Some_block_needed_a_second_leader()
    {
        // The seal of the next one holds its certificate.
        Assert.Contains(s_blocks, each => each.Seal.Certificate is { } bytes
            && Certificate.Codec.Decode(bytes).Ballot > 0);
    }

    [Fact]
    public void Every_way_to_be_refused_is_there_or_has_a_reason()
    {
        Outcome[] refused = Refused;
        string[] lacking =
        [
            .. Refusals.All.Where(each => each.WhyNever is null != refused.Any(each.IsOf))
                .Select(each => $"{each.Code} {each.Text}"),
        ];
        Assert.Empty(lacking);
    }

    [Fact]
    public void Every_refusal_has_one_known_text() => Assert.All(
        Refused, outcome => Assert.Single(Refusals.All, each => each.IsOf(outcome)));

    private static IEnumerable<Effect> EffectsOf(IEnumerable<AppliedBlock> blocks) =>
        blocks.SelectMany(each => each.Entries).SelectMany(each => each switch
        {
            TransactionEntry entry => entry.Effects,
            RuleEntry entry => entry.Effects,
            _ => [],
        });

    private static IEnumerable<Outcome> OutcomesOf(IEnumerable<AppliedBlock> blocks) => blocks
        .SelectMany(each => each.Entries).OfType<TransactionEntry>().Select(each => each.Outcome);

    private static void AssertWhole(IEnumerable<Type> kinds, IEnumerable<object> there) =>
        Assert.Empty(kinds.Except(there.Select(each => each.GetType()))
            .Select(each => each.Name).Except(s_sinceTheLastRelease));

    private static void AssertWhole<T>(IEnumerable<T> there)
        where T : struct, Enum => Assert.Empty(Enum.GetValues<T>().Except(there)
            .Select(each => $"{typeof(T).Name}.{each}").Except(s_sinceTheLastRelease));
}
