using System.Globalization;

namespace Tomada.Fuzz.Tests;

/// <summary>
/// The targets of a long run: each decoder that bytes of strangers meet first. All others decode a
/// part of what one of these has read, and are reached through it.
/// </summary>
internal static class Entrances
{
    /// <summary>
    /// What each of them gets in a round of the search: five minutes for all on two cores.
    /// TOMADA_FUZZ_SECONDS asks for another time.
    /// </summary>
    public static readonly TimeSpan Time = TimeSpan.FromSeconds(int.Parse(
        Environment.GetEnvironmentVariable("TOMADA_FUZZ_SECONDS") ?? "25",
        CultureInfo.InvariantCulture));

    public static readonly string[] Names =
    [
        // Another company's node, before and after it has proven its key.
        "Node/Datagram", "Node/HandshakeMessage", "Replication/FoundingMessage",
        "Replication/PeerMessage", "Replication/OutlookContent", "Ledger/StatePart",

        // What stands in the log, wherever it was taken from.
        "Ledger/Block", "Ledger/Entry", "Ledger/SignedTransaction.s_codec", "Ledger/Genesis",
        "Replication/BlockProof", "Replication/HeardVotes",

        // What is shown to prove something.
        "Log/SignedNote", "Log/TlogProof", "Log/TlogPolicy", "Log/AddCheckpoint",
        "Log/EntryBundle", "Ledger/StateReceipt", "Primitives/Evidence", "Log/TwoHeads",

        // People and devices.
        "Devices/Envelope", "JSON/Body", "Node/JoinText", "Routing/RoadGraphFile",
    ];
}

/// <summary>One of the shares that a list is cut into, each for a process of its own.</summary>
/// <param name="Number">From 1.</param>
/// <param name="Count">How many there are.</param>
internal sealed record Part(int Number, int Count)
{
    /// <summary>Reads 1/2 as the first of two; null for null.</summary>
    public static Part? Parse(string? text)
    {
        if (text is null)
        {
            return null;
        }

        int[] numbers =
            [.. text.Split('/').Select(each => int.Parse(each, CultureInfo.InvariantCulture))];
        return numbers is [var number, var count] && number >= 1 && number <= count
            ? new Part(number, count)
            : throw new FormatException($"'{text}' is no part; allowed is as 1/2");
    }

    public IEnumerable<string> Of(IEnumerable<string> all) =>
        all.Where((_, index) => index % Count == Number - 1);
}
