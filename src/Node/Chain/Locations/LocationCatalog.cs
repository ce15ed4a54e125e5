using Tomada.Ledger;

namespace Tomada.Node.Chain.Locations;

/// <summary>
/// Keeps the index of locations current. Blocks only leave a note of what they changed, and the
/// next reader applies it, so a node without readers builds no index.
/// </summary>
internal sealed class LocationCatalog
{
    /// <summary>Changes that are noted between two readers. After more, the index is rebuilt.
    /// </summary>
    private const int ChangesMax = 100_000;

    private readonly LedgerClient _ledger;
    private readonly Lock _notesGate = new();
    private readonly Lock _indexGate = new();
    private LedgerState? _newest;

    /// <summary>The changes from the index to the newest block; null if some are unknown.</summary>
    private List<LocationChange>? _changes;
    private LocationIndex? _index;

    public LocationCatalog(LedgerClient ledger)
    {
        _ledger = ledger;
        ledger.Publishing += Note;
    }

    /// <summary>Returns the newest state with its index.</summary>
    public (LedgerState State, LocationIndex Index) Read()
    {
        lock (_indexGate)
        {
            (LedgerState state, List<LocationChange>? changes) = TakeNotes();
            _index = _index is null || changes is null
                ? LocationIndex.Of(state.Locations, state.Evses)
                : _index.After(changes, state.Locations, state.Evses);
            return (state, _index);
        }
    }

    private (LedgerState State, List<LocationChange>? Changes) TakeNotes()
    {
        lock (_notesGate)
        {
            // Loading a snapshot moves the state without a block.
            if (_newest is null || _newest.Height < _ledger.State.Height)
            {
                (_newest, _changes) = (_ledger.State, null);
            }

            (List<LocationChange>? taken, _changes) = (_changes, []);
            return (_newest, taken);
        }
    }

    private void Note(AppliedBlock block)
    {
        lock (_notesGate)
        {
            _changes?.AddRange(block.Locations);
            if (block.Seal.Height != _newest?.Height + 1
                || _changes?.Count > ChangesMax)
            {
                _changes = null;
            }

            _newest = block.After;
        }
    }
}
