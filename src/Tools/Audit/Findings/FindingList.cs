namespace Tomada.Audit;

/// <summary>Collects findings up to the limit; used from one thread.</summary>
internal sealed class FindingList
{
    private readonly List<Finding> _told = [];
    private readonly List<AuditCount> _counts = [];
    private readonly List<AuditRecovery> _recoveries = [];
    private readonly List<string> _notes = [];
    private AuditCount? _withheld;

    public long Untold { get; private set; }

    public bool IsEmpty => _told.Count == 0;

    public void Add(Finding finding)
    {
        if (_told.Count < AuditLimits.FindingsMax)
        {
            _told.Add(finding);
        }
        else
        {
            Untold++;
        }
    }

    public void Add(FindingClass kind, string what) => Add(new Finding(kind, what));

    public void Add(AuditRecovery recovery)
    {
        if (_recoveries.Count < AuditLimits.FindingsMax)
        {
            _recoveries.Add(recovery);
        }
    }

    public void Count(string id, double measured, string unit) =>
        _counts.Add(new AuditCount(id, measured, unit));

    public void Note(string text) => _notes.Add(text);

    /// <summary>Reports the entries of which a mirror has only the hashes, once.</summary>
    public void NoteWithheld(long size, long withheld)
    {
        if (withheld > 0 && _withheld is null)
        {
            _withheld = new AuditCount("withheld", withheld, "entries");
            Note($"The mirror has only the hashes of the entries from index {size} on. Without a "
                + "token, a node withholds them until a day after their trips end. To get them, "
                + "run 'tomada audit mirror' again later, or now with a valid --token-file.");
        }
    }

    public AuditReport ToReport() =>
        new([.. _told], Untold, _withheld is null ? [.. _counts] : [.. _counts, _withheld])
        {
            Recoveries = [.. _recoveries],
            Notes = [.. _notes],
        };
}
