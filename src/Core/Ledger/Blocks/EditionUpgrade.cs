using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Brings matters that earlier editions left open under the rules of edition 3 or a later one. It
/// runs in the first block of that edition: the block with the deciding vote still follows the old
/// one, and members with the old program must get the same result for it.
/// </summary>
internal static class EditionUpgrade
{
    public static void Run(Working state, BlockParts parts)
    {
        WorkingTable<int, int> upgraded = state.Of(Tables.UpgradedTo);
        upgraded.TryGet(Tables.OnlyRow, out int before);
        if (!state.Edition.FreesBlockedEvses || before == state.Edition.Number)
        {
            return;
        }

        if (!parts.Begin(state, TimerWork.All(TimerKind.EditionUpgrade)))
        {
            return;
        }

        upgraded.Put(Tables.OnlyRow, state.Edition.Number);
        if (before == 0)
        {
            foreach (CompanyId company in state.Parties.Rows.Keys)
            {
                FormerMembers.Schedule(state, company);
            }
        }

        bool wasOlder = before < 4 && Edition.Of(state.Genesis.Draft.Rules).Number < 4;
        if (wasOlder && state.Edition.Number >= 4)
        {
            state.Rules = state.Rules with
            {
                HeartbeatMs = state.Rules.HeartbeatMs ?? Outages.HeartbeatMs,
            };
            SetOffs.RememberEarlierWriteOffs(state);
        }

        parts.End();
    }
}
