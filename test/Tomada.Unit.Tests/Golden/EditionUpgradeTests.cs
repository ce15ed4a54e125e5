using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Golden.Tests;

/// <summary>Raises states that release 96e8ce3a made to edition 4, with their open matters.
/// </summary>
public class EditionUpgradeTests
{
    private const int StatesMax = 5;
    private const int BlocksMax = 500;

    private static readonly Dictionary<string, Func<LedgerState, bool>> s_matters = new()
    {
        ["dispute"] = state => !state.Of(Tables.OpenDisputes).IsEmpty,
        ["voucher"] = state => state.Cdrs.Values.Any(
            cdr => cdr is { Voucher: not null, State: CdrState.Issued }),
        ["overdue payment"] = state => !state.Of(Tables.LatePayments).IsEmpty,
        ["contested payment"] = state => !state.Of(Tables.PaymentContests).IsEmpty,
    };

    public static TheoryData<string> Matters => [.. s_matters.Keys];

    [Theory]
    [MemberData(nameof(Matters))]
    public void The_upgrade_changes_no_balance_and_every_deadline_still_runs(string matter)
    {
        LedgerState[] states =
        [
            .. Release.Of("96e8ce3a").Blocks.Select(each => each.After)
                .Where(each => each.Edition.Number == 3 && s_matters[matter](each))
                .Where(each => !(each.NextDeadline <= new Timestamp(each.Time.UnixMs + 2))),
        ];

        Assert.NotEmpty(states);
        int spacing = 1 + (states.Length / StatesMax);
        foreach (LedgerState before in states.Where((_, i) => i % spacing == 0))
        {
            LedgerState state = Append(Vote(before, before.Rules with { Edition = 4 }), []);

            Assert.Equal(4, state.Edition.Number);
            Assert.Equal(before.Accounts, state.Accounts);
            Assert.Equal(before.Of(Tables.Debts), state.Of(Tables.Debts));
            Assert.Equal(before.Of(Tables.DeadlineTimes), state.Of(Tables.DeadlineTimes));
            RunDeadlines(state);
        }
    }

    private static LedgerState Vote(LedgerState state, Rules rules)
    {
        SetRules vote = new(rules with { Version = rules.Version + 1 });
        Timestamp validUntil = new(state.Time.UnixMs + 1_000);
        SignedTransaction[] votes =
        [
            .. from member in state.Members.Keys
               let lane = state.Lanes.GetValueOrDefault(new LaneId(member, 0), Lane.Unused)
               select SignedTransaction.Sign(
                   new Transaction(state.Network, member, 0, lane.Highest + 1, validUntil, vote),
                   _ => new byte[64]),
        ];
        return Append(state, votes);
    }

    /// <summary>After an outage, a long heartbeat lets the clock jump to each deadline.</summary>
    private static void RunDeadlines(LedgerState state)
    {
        state = Append(state, [], state.Time.Plus(TimeSpan.FromDays(30)));
        state = Vote(state, state.Rules with { HeartbeatMs = 366L * 24 * 60 * 60 * 1_000 });
        for (int blocks = 0; state.NextDeadline is { } next; blocks++)
        {
            Assert.True(blocks < BlocksMax, "deadlines come to an end");
            state = Append(state, [], next);
        }

        Assert.Empty(state.Of(Tables.OpenDisputes));
        Assert.DoesNotContain(state.Cdrs.Values, cdr => cdr.State == CdrState.Issued);
    }

    /// <summary>Appends a block. The release's keys are not needed, as no signature is checked.
    /// </summary>
    private static LedgerState Append(
        LedgerState state, SignedTransaction[] transactions, Timestamp time = default)
    {
        time = new Timestamp(Math.Max(time.UnixMs, state.Time.UnixMs + 1));
        LedgerState after = BlockExecution.Build(
            state, transactions, time, state.Members.Keys.First(), [1], (_, _, _) => true).After;
        Invariants.Check(after);
        return after;
    }
}
