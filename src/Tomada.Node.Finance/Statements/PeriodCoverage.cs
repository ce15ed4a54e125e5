using Tomada.Ledger;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Statements;

/// <summary>
/// Decides whether a history with a gap has all of a company's charges in a period. Comparing the
/// lines with the ledger is not enough, because missing charges can cancel out.
/// </summary>
internal sealed class PeriodCoverage(HistoryView history, ChainStore chain)
{
    public bool Covers(Period period, CompanyId company)
    {
        long entries = history.Index.From(HistoryPart.Entries);
        long records = history.Index.From(HistoryPart.Retired);
        return (entries <= 1 || BeganLater(period) || !WasMember(company, entries))
            && (records <= entries || EndedFrom(period, records));
    }

    /// <summary>A period also nets trips and sessions that began shortly before it.</summary>
    private bool BeganLater(Period period) => history.Read(db => PairSpanRows.Cover(
        db,
        new Timestamp(period.From.UnixMs - HistoryLimits.PeriodLeadMs),
        period.Until ?? history.State.Time));

    /// <summary>
    /// A charge leaves the state only after its period has ended. Pruning spares that block.
    /// </summary>
    private bool EndedFrom(Period period, long height) => period.Until is not { } until
        || (chain.ReadBlocks(height, 1) is [var next] && BlockView.Of(next).Seal.Time <= until);

    /// <summary>Returns true if the company was a member at a height, or if that is unknown.
    /// </summary>
    private bool WasMember(CompanyId company, long height)
    {
        if (height >= chain.KeptHeight)
        {
            return chain.ReadBlock(height) is not { } block
                || chain.ReadGovernance(BlockView.Of(block).Seal.GovernanceRoot) is not { } members
                || Has(members);
        }

        return chain.Kept?.Changes is not { } changes
            || history.State.Genesis.Draft.Founders.Any(each => each.Member.Company == company)
            || changes.Any(each => Entry.Codec.Decode(each.Seal) is Seal seal
                && seal.Height <= height && Has(each.Next!));

        bool Has(Governance governance) => governance.Members.Any(each => each.Company == company);
    }
}
