using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Node.PublicApi.Export;

/// <summary>Counts and sums of the transactions that an export of a part holds.</summary>
/// <param name="from">First log index.</param>
/// <param name="to">Log index after the last.</param>
internal sealed class ExportManifest(long from, long to)
{
    private readonly SortedDictionary<Currency, Int128> _totals = [];
    private long _rows;
    private long _applied;
    private Int128 _energyWh;

    public void Add(BlockView block)
    {
        foreach (EntryView entry in block.Entries)
        {
            if (entry.Index < from || entry.Index >= to || entry.Outcome is null)
            {
                continue;
            }

            _rows++;
            _applied += entry.Outcome.IsApplied ? 1 : 0;
            foreach (CdrIssued each in ((TransactionEntry)entry.Entry).Effects.OfType<CdrIssued>())
            {
                Money total = each.Cdr.Total;
                _totals[total.Currency] = _totals.GetValueOrDefault(total.Currency) + total.Amount;
                _energyWh += each.Cdr.EnergyWh;
            }
        }
    }

    public ExportManifestAnswer Answer(Digest network, Digest root) => new(
        "transactions",
        Checkpoint.OriginOf(network),
        from,
        to,
        _rows,
        _applied,
        _energyWh,
        _totals.Select(each => new SumAnswer(each.Value, each.Key)),
        root);
}
