namespace Tomada.Ledger;

/// <summary>
/// Reads the CDRs or credits that wait for netting, and continues where the previous step ended.
/// Some wait for days, so a scan that always began at the first could never reach those of other
/// members.
/// </summary>
internal sealed class NettingScan
{
    private const int KeysSkippedPerStep = 32;

    private readonly Working _state;
    private readonly int _row;
    private readonly Func<IEnumerable<ChargeId>> _keys;
    private ChargeId? _last;

    private NettingScan(Working state, int row, Func<IEnumerable<ChargeId>> keys) =>
        (_state, _row, _keys) = (state, row, keys);

    /// <summary>Whether the scan ended at its limit.</summary>
    public bool HasMore { get; private set; }

    /// <summary>Whether an earlier step began this scan.</summary>
    public bool Resumes => _state.Of(Tables.NettingCursor).Contains(_row);

    public static NettingScan OfCredits(Working state) =>
        new(state, 0, () => state.Of(Tables.OpenCredits).Rows.Keys);

    public static NettingScan OfCdrs(Working state) =>
        new(state, 1, () => state.Of(Tables.AcceptedCdrs).Rows.Keys.Select(id => (ChargeId)id));

    public IEnumerable<ChargeId> Keys()
    {
        bool resumes = _state.Of(Tables.NettingCursor).TryGet(_row, out ChargeId first);
        (int read, int skipped) = (0, 0);
        foreach (ChargeId id in _keys())
        {
            if (resumes && id < first)
            {
                _state.Work.Add(++skipped % KeysSkippedPerStep == 0 ? 1 : 0);
                continue;
            }

            bool isSameLeg = _last?.Leg == id.Leg;
            _last = id;
            if (read++ >= ClearingLimits.NettingScanMax && !isSameLeg)
            {
                HasMore = true;
                yield break;
            }

            _state.Work.Add(1);
            yield return id;
        }
    }

    /// <summary>Remembers the place for the next step, or forgets it after the last.</summary>
    public void Save(bool continues)
    {
        if (!continues)
        {
            _state.Of(Tables.NettingCursor).Remove(_row);
        }
        else if (_last is { } last)
        {
            // The next step reads the whole leg again, because its charges are netted together.
            _state.Of(Tables.NettingCursor).Put(_row, last.Leg);
        }
    }
}
