using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>What an entry of the log is.</summary>
public enum EntryType
{
    /// <summary>A company's transaction, applied or refused.</summary>
    Transaction,

    /// <summary>Effects that the rules alone made: expiry, promotion, silence, cut-off.</summary>
    Rule,

    /// <summary>The end of its block.</summary>
    Seal,
}

/// <summary>A block in short.</summary>
/// <param name="Height">From 1.</param>
/// <param name="Digest">The hash of its seal.</param>
/// <param name="Time">Ledger time.</param>
/// <param name="Proposer">Who made the value.</param>
/// <param name="Ballot">In which it was decided, as this node's certificate has it; 0 is the first
/// attempt.</param>
/// <param name="Entries">Log entries, the seal included.</param>
/// <param name="Transactions">How many of them.</param>
/// <param name="Refused">How many of the transactions.</param>
/// <param name="StateRoot">Root of the state after it.</param>
/// <param name="TransactionRoot">Root of its transactions.</param>
/// <param name="Previous">Digest of the block before; of the first, the network's id.</param>
/// <param name="Signers">Companies of this node's certificate of the block.</param>
public record BlockSummaryAnswer(
    long Height,
    Digest Digest,
    Timestamp Time,
    CompanyId Proposer,
    int Ballot,
    int Entries,
    int Transactions,
    int Refused,
    Digest StateRoot,
    Digest TransactionRoot,
    Digest Previous,
    CompanyId[] Signers);

/// <summary>A block with its entries.</summary>
public sealed record BlockAnswer : BlockSummaryAnswer
{
    [JsonConstructor]
    public BlockAnswer()
        : base(0, default, default, default, 0, 0, 0, 0, default, default, default, [])
    {
    }

    public BlockAnswer(BlockSummaryAnswer summary)
        : base(summary)
    {
    }

    /// <summary>Log index of its first entry.</summary>
    public required long FirstIndex { get; init; }

    /// <summary>Its entries, in order.</summary>
    public required IEnumerable<EntryAnswer> Log { get; init; }

    /// <summary>The seal as decoded from its bytes.</summary>
    public required LedgerRecord<Seal> Seal { get; init; }
}

/// <summary>An entry of the log.</summary>
/// <param name="Index">Its place in the log, from 0.</param>
/// <param name="Type">What it is.</param>
/// <param name="Transaction">Of a TRANSACTION.</param>
/// <param name="Effects">Of a RULE.</param>
public sealed record EntryAnswer(
    long Index,
    EntryType Type,
    TransactionAnswer? Transaction = null,
    IEnumerable<LedgerRecord<Effect>>? Effects = null);

/// <summary>A transaction that stands in a block.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Height">Of its block.</param>
/// <param name="Index">Its place in the log.</param>
/// <param name="Company">Who asked.</param>
/// <param name="Kind">As ProposeTrip.</param>
/// <param name="Lane">The company's sequence that it stands in.</param>
/// <param name="Number">Its place there.</param>
/// <param name="ValidUntil">No later block takes it.</param>
/// <param name="Outcome">How it ended.</param>
/// <param name="Time">Of its block.</param>
/// <param name="Body">The record of its kind.</param>
/// <param name="Effects">What it changed; empty when refused.</param>
public sealed record TransactionAnswer(
    TransactionId Id,
    long Height,
    long Index,
    CompanyId Company,
    string Kind,
    int Lane,
    long Number,
    Timestamp ValidUntil,
    OutcomeAnswer Outcome,
    Timestamp Time,
    BodyRecord Body,
    IEnumerable<LedgerRecord<Effect>> Effects);

/// <summary>How a transaction ended.</summary>
/// <param name="Code">APPLIED, or the kind of refusal.</param>
/// <param name="Reason">Of a refusal: what and where, in English, as "leg 3: …".</param>
/// <param name="ReasonCode">The rule that refused it.</param>
/// <param name="Reasons">The reason as a sentence in each language.</param>
public sealed record OutcomeAnswer(
    OutcomeCode Code, string? Reason, ReasonCode? ReasonCode, SentencesAnswer? Reasons);

/// <summary>One sentence in each language.</summary>
/// <param name="En">English.</param>
/// <param name="Pt">Portuguese.</param>
public sealed record SentencesAnswer(string En, string Pt);

/// <summary>It is not there yet: ask again after Retry-After.</summary>
/// <param name="Id">The transaction that waits for a block.</param>
/// <param name="State">PENDING.</param>
public sealed record PendingAnswer(TransactionId? Id = null, string State = "PENDING");
