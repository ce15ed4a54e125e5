using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>The type of a log entry.</summary>
public enum EntryType
{
    /// <summary>A company's transaction, applied or rejected.</summary>
    Transaction,

    /// <summary>An action of the ledger rules, such as an expiry or the end of a period.</summary>
    Rule,

    /// <summary>The block header, which is the last entry of a block.</summary>
    Seal,
}

/// <summary>A summary of a block.</summary>
/// <param name="Height">The height of the block, starting at 1.</param>
/// <param name="Digest">The hash of the block header.</param>
/// <param name="Time">The block time.</param>
/// <param name="Proposer">The company that proposed the block.</param>
/// <param name="Ballot">The ballot of this node's certificate for the block. 0 is the first
/// attempt.</param>
/// <param name="Entries">The number of log entries, including the header.</param>
/// <param name="Transactions">The number of transactions.</param>
/// <param name="Refused">The number of rejected transactions.</param>
/// <param name="StateRoot">The Merkle root of the state after the block.</param>
/// <param name="TransactionRoot">The Merkle root of the block's transactions.</param>
/// <param name="Previous">The digest of the previous block, or the network id for block 1.</param>
/// <param name="Signers">The companies that signed this node's certificate for the block.</param>
/// <param name="Recovery">The kind of recovery, if the signers certified the block with their
/// identity keys instead of votes. Otherwise absent.</param>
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
    CompanyId[] Signers,
    RecoveryKind? Recovery = null);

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

    /// <summary>The log index of its first entry.</summary>
    public required long FirstIndex { get; init; }

    /// <summary>Its entries, in order.</summary>
    public required IEnumerable<EntryAnswer> Log { get; init; }

    /// <summary>The decoded block header.</summary>
    public required LedgerRecord<Seal> Seal { get; init; }
}

/// <summary>An entry of the log.</summary>
/// <param name="Index">The log index, starting at 0.</param>
/// <param name="Type">The type of the entry.</param>
/// <param name="Transaction">The transaction, if the type is TRANSACTION.</param>
/// <param name="Effects">The changes that the rules made, if the type is RULE.</param>
/// <param name="Withheld">Present if the type is RULE and the effects are withheld.</param>
public sealed record EntryAnswer(
    long Index,
    EntryType Type,
    TransactionAnswer? Transaction = null,
    IEnumerable<LedgerRecord<Effect>>? Effects = null,
    WithheldAnswer? Withheld = null);

/// <summary>A transaction that is included in a block.</summary>
/// <param name="Id">The transaction id.</param>
/// <param name="Height">The height of its block.</param>
/// <param name="Index">Its log index.</param>
/// <param name="Company">The company that signed it.</param>
/// <param name="Kind">The kind of transaction, such as ProposeTrip.</param>
/// <param name="Lane">The company's transaction stream.</param>
/// <param name="Number">The sequence number in that stream.</param>
/// <param name="ValidUntil">The latest time at which a block could include it.</param>
/// <param name="Outcome">Whether it was applied or rejected.</param>
/// <param name="Time">The time of its block.</param>
/// <param name="Body">The content, which depends on `kind`.</param>
/// <param name="Effects">The changes that it made. Empty if it was rejected.</param>
/// <param name="Withheld">Present if the transaction concerns a withheld trip. The body and the
/// effects are then empty, and a rejection has only its codes.</param>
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
    IEnumerable<LedgerRecord<Effect>> Effects,
    WithheldAnswer? Withheld = null);

/// <summary>The outcome of a transaction.</summary>
/// <param name="Code">APPLIED, or the class of the rejection.</param>
/// <param name="Reason">The English text of the rejection, as stored in the block.</param>
/// <param name="ReasonCode">The rule that rejected the transaction.</param>
/// <param name="Reasons">The text of the rejection in each language.</param>
/// <param name="Messages">What failed and what to do, for people. The wording can change.</param>
public sealed record OutcomeAnswer(
    OutcomeCode Code, string? Reason, ReasonCode? ReasonCode, SentencesAnswer? Reasons,
    SentencesAnswer? Messages = null);

/// <summary>The same sentence in each language.</summary>
/// <param name="En">English.</param>
/// <param name="Pt">Portuguese.</param>
public sealed record SentencesAnswer(string En, string Pt);

/// <summary>The result is not available yet. Retry after Retry-After seconds.</summary>
/// <param name="Id">The transaction that is waiting for a block.</param>
/// <param name="State">Always PENDING.</param>
public sealed record PendingAnswer(TransactionId? Id = null, string State = "PENDING");
