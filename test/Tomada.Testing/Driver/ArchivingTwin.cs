using System.Text;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using static Tomada.Testing.Driver.CheckFailedException;

namespace Tomada.Testing.Driver;

/// <summary>
/// Runs the blocks of a history on a second ledger that archives every record as early as it can,
/// and checks that both agree. Like a node, it restores the records that transactions name.
/// </summary>
internal sealed class ArchivingTwin
{
    private const int ReloadEvery = 7;

    private readonly Dictionary<int, BatchContent> _batches = [];
    private LedgerState? _twin;
    private Seal? _seal;

    /// <summary>What the twin went through, so that a test can require all of it.</summary>
    public HashSet<string> Reached { get; } = [];

    /// <summary>The twin's newest block; null until the edition archives records.</summary>
    public AppliedBlock? Newest { get; private set; }

    public void Check(LedgerState before, AppliedBlock block)
    {
        if (before.Edition.ArchivesRecords && _seal is not null)
        {
            AppliedBlock own = Build(_twin ?? before, block);
            Invariants.Check(own.After);
            Note(own.Retired);
            Seal seal = block.Seal with { StateRoot = own.After.StateRoot };
            _twin = own.After.Sealed(seal, block.Digest);
            _twin = seal.Height % ReloadEvery == 0 ? BlockChecks.Reload(_twin, seal) : _twin;
            Newest = own with { After = _twin };
            CompareEntries(block, own);
            CompareStates(block.After, _twin);
        }

        _seal = block.Seal;
    }

    private static IEnumerable<TripId> NamedBy(Body body) => body is AcceptLegs many
        ? many.Legs.Select(leg => leg.Trip)
        : Archive.NamedBy(body) is { } id ? [id] : [];

    private static void RequireSame<T>(Codec<T> codec, T? expected, T? actual, string what)
    {
        string Show(T? value) =>
            value is null ? "nothing" : Encoding.UTF8.GetString(codec.EncodeJson(value));
        Require(
            Show(expected) == Show(actual), $"archiving changes no {what}",
            $"\n{Show(expected)}\n{Show(actual)}");
    }

    private static void RequireSame<TKey, TValue>(
        Table<TKey, TValue> table, LedgerState plain, LedgerState twin)
        where TKey : notnull => Require(
            table.AreSame(plain.Of(table), twin.Of(table)), $"archiving changes no {table.Name}");

    private AppliedBlock Build(LedgerState parent, AppliedBlock block)
    {
        SignedTransaction[] sent = [.. block.Transactions.OfType<SignedTransaction>()];
        TripId[] named = [.. sent.SelectMany(each => NamedBy(each.Content.Body)).Distinct()];
        bool hasOutage = Coverage.EffectsOf(block).Any(each => each is OutageRecorded);
        bool restoresInBlock = block.Seal.Height % 2 == 0 && !hasOutage;

        Working setup = new(parent, parent.Time);
        setup.Rules = setup.Rules with { ArchiveThreshold = 0 };
        Restore(setup, restoresInBlock ? [] : named);
        foreach (TripId id in named.Where(id => RestoreRules.IsInState(setup, id)))
        {
            ArchiveQueue.Delay(setup, id, block.Seal.Time.UnixMs + 1);
        }

        parent = BlockExecution
            .Finish(setup, [], [], block.Seal.Proposer, null, RetiredRows.None, LegacyCleanup.After)
            .After.Sealed(_seal!, parent.Tip);
        if (RecoveryBlocks.PlanOf(block.Block) is { } plan)
        {
            return new Proposal([], block.Seal.Time, block.Seal.Proposer) { Recovery = plan }
                .Build(parent);
        }

        Working state = new(parent, block.Seal.Time);
        Restore(state, restoresInBlock ? named : []);
        return BlockExecution.Run(
            state, new BlockParts([.. block.Entries.SelectMany(BlockExecution.ParkedBy)]), sent,
            block.Seal.Proposer, block.Seal.Certificate, LedgerWorld.Verify);
    }

    private void Restore(Working state, TripId[] ids)
    {
        foreach (ArchivePlace place in ids.SelectMany(id => RestoreRules.Find(state, id)))
        {
            RestoreRecord restore = _batches[place.Batch].Prove(place.Position);
            Outcome outcome = Dispatch.Apply(
                state, new TransactionContext(default, LedgerWorld.A, LedgerWorld.Verify), restore);
            Require(outcome.IsApplied, "an archived record can be restored", outcome);
            Reached.Add(state.Restored.GetValueOrDefault(restore.Id) switch
            {
                null => "restored after its time",
                { Trip: null } => "restored session",
                _ => "restored trip",
            });
        }
    }

    private void Note(RetiredRows retired)
    {
        if (retired.Batch is { } batch)
        {
            _batches[batch.Number] = batch;
        }

        Reach("expired batch", !retired.ExpiredBatches.IsEmpty);
        Reach("unnetted fee", retired.Archived.Any(x => x.Broken.Any(fee => fee.IsOpen)));
        Reach("unnetted credit", retired.Archived.Any(x => x.Disputes.Any(y => y.AwaitsNetting)));
        Reach("replacement", retired.Archived.Any(x => x.Disputes.Any(y => y.Replaced != null)));

        void Reach(string name, bool isReached) => Reached.UnionWith(isReached ? [name] : []);
    }

    private static void CompareEntries(AppliedBlock plain, AppliedBlock twin)
    {
        Require(plain.Entries.Length == twin.Entries.Length, "archiving adds no entry");
        foreach ((Entry expected, Entry actual) in plain.Entries.Zip(twin.Entries))
        {
            if (!Coverage.EffectsOf(expected).Any(each => each is RulesChanged))
            {
                RequireSame(Entry.Codec, expected, actual, "entry");
            }
        }
    }

    private void CompareStates(LedgerState plain, LedgerState twin)
    {
        RequireSame(Tables.Accounts, plain, twin);
        RequireSame(Tables.Debts, plain, twin);
        RequireSame(Tables.GrossDebts, plain, twin);
        RequireSame(Tables.DeadlineTimes, plain, twin);
        RequireSame(Tables.StandingUse, plain, twin);
        foreach (Period period in plain.Periods.Values)
        {
            RequireSame(Period.Codec, period, twin.Periods[period.Number], "period");
        }

        // Statements are made of these rows.
        int open = plain.OpenPeriodNumber;
        foreach (TripId id in plain.Trips.Keys.Union(plain.Cdrs.Keys.Select(x => x.Leg.Trip)))
        {
            ArchivedRecord? record = ArchivedRecord.Of(twin, id)
                ?? Archive.Find(twin, id).Select(x => _batches[x.Batch].Read(x.Position)).Single();
            RequireSame(
                ArchivedRecord.Codec, ArchivedRecord.Of(plain, id)!.StandingIn(open),
                record.StandingIn(open), "record");
        }
    }
}
