using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Brings matters that earlier editions left open under the rules of edition 3. It runs in the
/// first block of that edition: the block with the deciding vote still follows the old one, and
/// members with the old program must get the same result for it.
/// </summary>
internal static class EditionUpgrade
{
    public static void Run(Working state, BlockParts parts)
    {
        WorkingTable<int, int> upgraded = state.Of(Tables.UpgradedTo);
        if (!state.Edition.FreesBlockedEvses || upgraded.Contains(Tables.OnlyRow))
        {
            return;
        }

        if (!parts.Begin(state, TimerWork.All(TimerKind.EditionUpgrade)))
        {
            return;
        }

        upgraded.Put(Tables.OnlyRow, state.Edition.Number);
        foreach (CompanyId company in state.Parties.Rows.Keys)
        {
            FormerMembers.Schedule(state, company);
        }

        parts.End();
    }
}
