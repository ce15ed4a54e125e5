namespace Tomada.Ledger;

/// <summary>
/// Counts the work of a block in steps. A step is about a microsecond of CPU time, but it is
/// counted and never measured, so every member gets the same number. Tables count their own reads
/// and writes; a rule counts its loops.
/// </summary>
internal sealed class WorkMeter
{
    public long Steps { get; private set; }

    public void Add(long steps) => Steps += steps;
}
