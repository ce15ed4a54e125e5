using System.Collections.Immutable;
using System.Globalization;

namespace Tomada.Node.Backup;

/// <summary>
/// The ancestry and position of one copy of a company's local data. Each start of a node begins a
/// branch with a random ID, so two copies that both go on never look alike. No clock is involved.
/// </summary>
internal sealed class DataHistory
{
    private const string ReleasedId = "0";

    // Oldest first. Each branch has at least one change, so the ends never fall.
    private readonly ImmutableArray<(string Id, long End)> _branches;

    private DataHistory(IEnumerable<(string, long)> branches) => _branches = [.. branches];

    /// <summary>A new directory. Every copy contains it.</summary>
    public static DataHistory Empty { get; } = new([]);

    /// <summary>A directory, standby or generation of a release that kept no history.</summary>
    public static DataHistory Unrecorded { get; } = Empty.Advance(ReleasedId, 2);

    /// <summary>A backup of such a release, which may lack changes of the other copies.</summary>
    public static DataHistory UnrecordedBackup { get; } = Empty.Advance(ReleasedId, 1);

    /// <summary>The number of changes since the directory was new.</summary>
    public long Position => _branches.IsEmpty ? 0 : _branches[^1].End;

    /// <summary>The newest branch alone, which is all that <see cref="Contains"/> needs of its
    /// argument.</summary>
    public DataHistory Tip => new(_branches.TakeLast(1));

    /// <exception cref="InvalidDataException">The text is not a history.</exception>
    public static DataHistory Parse(string text) => new(
        text.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(each =>
            each.Split(':') is [var id, var number]
            && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out long end)
                ? (id, end)
                : throw new InvalidDataException($"'{each}' is not part of a data history.")));

    /// <summary>
    /// Chooses a copy that no other one is ahead of. Where copies have diverged, it prefers the
    /// side that went on without a restore, because the other side gave up those changes. Of equal
    /// copies, it returns the first.
    /// </summary>
    public static T Choose<T>(IReadOnlyList<T> copies, Func<T, DataHistory> historyOf) => copies
        .Where(copy => !copies.Any(other => historyOf(other).IsAheadOf(historyOf(copy))))
        .Aggregate((best, next) => historyOf(next).Outranks(historyOf(best)) ? next : best);

    /// <summary>Returns the history after a start of the node.</summary>
    /// <param name="branch">The ID of that start.</param>
    /// <param name="changes">The changes since. It is negative if a database has lost some.</param>
    public DataHistory Advance(string branch, long changes)
    {
        long position = Position + changes;
        return new(changes > 0
            ? _branches.Add((branch, position)).TakeLast(BackupLimits.BranchesMax)
            : _branches.Select(each => (each.Id, End: Math.Min(each.End, position)))
                .DistinctBy(each => each.End).Where(each => each.End > 0));
    }

    /// <summary>
    /// Returns whether this copy provably has every change of another one. If neither contains the
    /// other, they have diverged.
    /// </summary>
    public bool Contains(DataHistory other) =>
        other._branches is not [.., var (id, end)] || EndOf(id) >= end;

    /// <summary>Returns the history of a copy that has taken in the changes of another.</summary>
    public DataHistory Merge(DataHistory other) => new(_branches.Concat(other._branches)
        .OrderByDescending(each => each.End).DistinctBy(each => each.Id)
        .Take(BackupLimits.BranchesMax).Reverse());

    /// <summary>Returns whether another copy ends in a start that this one has had too.</summary>
    public bool HasLastStartOf(DataHistory other) =>
        other._branches is [.., var (id, _)] && EndOf(id) > 0;

    /// <summary>Returns whether another copy ends before the oldest start that is remembered.
    /// </summary>
    public bool HasForgotten(DataHistory other) =>
        _branches.Length == BackupLimits.BranchesMax && other.Position < _branches[0].End;

    public bool IsAheadOf(DataHistory other) => Contains(other) && !other.Contains(this);

    public override string ToString() => string.Join(
        ',', _branches.Select(each => FormattableString.Invariant($"{each.Id}:{each.End}")));

    private long EndOf(string? branch) => _branches.LastOrDefault(each => each.Id == branch).End;

    private bool Outranks(DataHistory other)
    {
        string? fork = _branches.LastOrDefault(each => other.EndOf(each.Id) > 0).Id;
        return (EndOf(fork), Position).CompareTo((other.EndOf(fork), other.Position)) > 0;
    }
}
