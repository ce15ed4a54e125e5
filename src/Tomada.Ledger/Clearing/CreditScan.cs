namespace Tomada.Ledger;

/// <summary>
/// Reads the credits that wait for netting, and continues where the previous step ended. Some wait
/// for days, so a scan that always began at the first could never reach those of other members.
/// </summary>
internal sealed class CreditScan(Working state)
{
    private const int KeysSkippedPerStep = 32;

    private ChargeId? _last;

    /// <summary>Whether the scan ended at its limit.</summary>
    public bool HasMore { get; private set; }

    public IEnumerable<ChargeId> Keys()
    {
        bool resumes = state.Of(Tables.NettingCursor).TryGet(Tables.OnlyRow, out ChargeId first);
        (int read, int skipped) = (0, 0);
        foreach (ChargeId id in state.Of(Tables.OpenCredits).Rows.Keys)
        {
            if (resumes && id < first)
            {
                state.Work.Add(++skipped % KeysSkippedPerStep == 0 ? 1 : 0);
                continue;
            }

            _last = id;
            if (read++ == ClearingLimits.NettingScanMax)
            {
                HasMore = true;
                yield break;
            }

            state.Work.Add(1);
            yield return id;
        }
    }

    /// <summary>Remembers the place for the next step, or forgets it after the last.</summary>
    public void Save(bool continues)
    {
        if (!continues)
        {
            state.Of(Tables.NettingCursor).Remove(Tables.OnlyRow);
        }
        else if (_last is { } last)
        {
            state.Of(Tables.NettingCursor).Put(Tables.OnlyRow, last);
        }
    }
}
