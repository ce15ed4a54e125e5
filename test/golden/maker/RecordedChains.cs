using System.Buffers.Binary;
using Tomada.Ledger;
using Tomada.Node.Keys;

namespace Tomada.Golden;

/// <summary>Chooses among the chains that <c>recorder/</c> took from the ledger tests.</summary>
internal static class RecordedChains
{
    /// <summary>Counts against each chain, so that few long chains beat many short ones.</summary>
    private const int OverheadBytes = 30_000;

    /// <summary>
    /// Returns every random history, and then the smallest chains that contain something new.
    /// </summary>
    public static IEnumerable<(string Name, AppliedBlock[] Blocks)> Choose(
        string folder, IEnumerable<AppliedBlock> stored)
    {
        HashSet<string> covered = [.. stored.SelectMany(FeaturesOf)];
        List<Recording> all = [.. Directory.GetFiles(folder).Order(StringComparer.Ordinal).Select(
            file => new Recording(file, [.. Replay(file).SelectMany(FeaturesOf)]))];
        foreach (Recording random in all.Where(
            each => each.Name.StartsWith("random-", StringComparison.Ordinal)))
        {
            covered.UnionWith(random.Features);
            yield return (random.Name, [.. Replay(random.File)]);
        }

        Dictionary<string, int> counts = [];
        while (all.MaxBy(Gain) is { } best && Gain(best) > 0)
        {
            Console.WriteLine($"{best.Name}: {string.Join(", ", best.Features.Except(covered))}");
            covered.UnionWith(best.Features);
            int number = counts[best.Name] = counts.GetValueOrDefault(best.Name) + 1;
            yield return ($"test-{best.Name}-{number}", [.. Replay(best.File)]);
        }

        foreach (ReasonCode code in Enum.GetValues<ReasonCode>()
            .Where(each => !covered.Contains($"rejection {each}")))
        {
            Console.WriteLine($"No block of the newest edition has the reason {code}.");
        }

        double Gain(Recording each) => (double)each.Features.Count(x => !covered.Contains(x))
            / (new FileInfo(each.File).Length + OverheadBytes);
    }

    private static IEnumerable<string> FeaturesOf(AppliedBlock block)
    {
        LedgerState state = block.After;
        Effect[] effects =
        [
            .. block.Entries.OfType<TransactionEntry>().SelectMany(each => each.Effects),
            .. block.Entries.OfType<RuleEntry>().SelectMany(each => each.Effects),
        ];
        MemberChange[] changes =
            [.. effects.OfType<MembersChanged>().Select(each => each.Concluded.Change)];
        return state.Edition != Edition.Newest ? [] :
        [
            .. from each in block.Entries.Zip(block.Transactions)
               let outcome = (each.First as TransactionEntry)?.Outcome
               where outcome is not null
               select outcome.IsApplied
                   ? $"transaction {each.Second!.Content.Body.Kind}"
                   : $"rejection {outcome.Reason?.Code}",
            .. effects.Select(each => $"effect {each.GetType().Name}"),
            .. changes.Select(each => $"change {each.GetType().Name}"),
            .. changes.OfType<MemberChange.Rotate>().Select(x => $"key {x.Key.GetType().Name}"),
            .. state.Of(Tables.DeadlineTimes).Keys.Select(each => $"deadline {each.Kind}"),
            .. state.Periods.Values.SelectMany(each => each.Payments)
                .Select(each => $"payment {each.Kind} {each.State}"),
            .. state.Periods.Values.Where(each => each.Month is not null)
                .Select(each => $"month {each.State}"),
            .. state.Cdrs.Values.Where(each => each.ReverseChargedTax is not null)
                .Select(_ => "reverse charge"),
        ];
    }

    private static IEnumerable<AppliedBlock> Replay(string file)
    {
        using BinaryReader reader = new(File.OpenRead(file));
        LedgerState state = LedgerState.FromGenesis(Genesis.Codec.Decode(ReadItem()));
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            if (!BlockExecution.TryApply(
                state, Block.Codec.Decode(ReadItem()), Ed25519.Verify, out var block, out var why))
            {
                throw new InvalidDataException($"{file}, block {state.Height + 1}: {why}");
            }

            state = block!.After;
            yield return block;
        }

        byte[] ReadItem() =>
            reader.ReadBytes(BinaryPrimitives.ReadInt32BigEndian(reader.ReadBytes(sizeof(int))));
    }

    private sealed record Recording(string File, HashSet<string> Features)
    {
        public string Name => Path.GetFileNameWithoutExtension(File);
    }
}
