using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Api.Public;

/// <summary>A proof that an older log is a prefix of a newer one (RFC 9162, 2.1.4).</summary>
/// <param name="From">The size of the older log.</param>
/// <param name="To">The size of the newer log.</param>
/// <param name="FromRoot">Root of the older log.</param>
/// <param name="ToRoot">Root of the newer one.</param>
/// <param name="Hashes">The proof.</param>
public sealed record ConsistencyAnswer(
    long From, long To, Digest FromRoot, Digest ToRoot, IEnumerable<Digest> Hashes);

/// <summary>
/// A state record after a block, or its absence, with a proof that can be verified offline.
/// </summary>
/// <param name="Height">The height of the block.</param>
/// <param name="Path">The record's path in the state tree.</param>
/// <param name="Block">The block's digest, which is the hash of `seal`.</param>
/// <param name="Time">The block time.</param>
/// <param name="StateRoot">The state root in the block header.</param>
/// <param name="SealIndex">The log index of the block header.</param>
/// <param name="Present">Whether the record exists.</param>
/// <param name="ValueHash">The hash of `value`. Null if the record does not exist.</param>
/// <param name="Value">The record's canonical bytes, in hexadecimal. Null if it does not
/// exist.</param>
/// <param name="Row">The record as JSON. Null unless you requested it by table and key.</param>
/// <param name="Siblings">The sibling hashes along the path from the root.</param>
/// <param name="End">The leaf at the end of that path. Null if the path ends at no leaf.</param>
/// <param name="Seal">The block header, in hexadecimal.</param>
/// <param name="Certificate">The URL path of the block's certificate.</param>
/// <param name="Bytes">The whole proof as a StateAnswer in canonical CBOR (spec/encoding.md, State
/// tree), in hexadecimal.</param>
/// <param name="Receipt">A StateReceipt, which combines `bytes` with a receipt for `seal`.
/// Verifying it needs only a policy. Null until a quorum has cosigned a checkpoint that covers the
/// block.</param>
/// <param name="Archived">Present if the record is absent because it is archived.</param>
/// <param name="ProofWithheld">True if the state has a withheld trip, whose stops could be guessed
/// from the hashes of a proof. The response then has the record, but no proof.</param>
public sealed record StateRowAnswer(
    long Height,
    Digest Path,
    Digest Block,
    Timestamp Time,
    Digest StateRoot,
    long SealIndex,
    bool Present,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] Digest? ValueHash,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Value,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] JsonElement? Row,
    IEnumerable<Digest> Siblings,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] LedgerRecord<StateEntry>? End,
    string Seal,
    string Certificate,
    string Bytes,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Receipt,
    ArchivedRecordAnswer? Archived = null,
    bool? ProofWithheld = null);

/// <summary>
/// An archived trip or ad hoc session, with a proof that can be verified offline.
/// </summary>
/// <param name="Height">The block after which it was in the archive.</param>
/// <param name="Batch">The number of its batch, which is the key in the table `archive`.</param>
/// <param name="Position">Its position in the batch. The batch must not list it in `restored`.
/// </param>
/// <param name="Bytes">The ArchivedRecord in canonical CBOR, in hexadecimal.</param>
/// <param name="Record">The same as JSON.</param>
/// <param name="MerklePath">The hashes from `bytes` to the batch's root (RFC 9162, 2.1.3).</param>
/// <param name="Proof">The StateAnswer for the batch, in hexadecimal.</param>
/// <param name="Receipt">A StateReceipt for `proof`. Null until the block is cosigned.</param>
/// <param name="Row">The part of `record` that you requested by table and key.</param>
/// <param name="ProofWithheld">True if the response has no proof, as in a state record.</param>
public sealed record ArchivedRecordAnswer(
    long Height,
    int Batch,
    int Position,
    string Bytes,
    JsonElement Record,
    IEnumerable<Digest> MerklePath,
    string Proof,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Receipt,
    JsonElement? Row = null,
    bool? ProofWithheld = null);

/// <summary>
/// Proof that a member signed two conflicting messages. To verify it offline, check the Ed25519
/// signatures in `first` and `second` against the two `signedBytes`.
/// </summary>
/// <param name="Id">company.kind.height.ballot, with the kind as a number from 1.</param>
/// <param name="Guilty">The member that signed both messages.</param>
/// <param name="Kind">The kind of conflict.</param>
/// <param name="Height">The height of the votes. For two checkpoints, the size of the smaller
/// log.</param>
/// <param name="Ballot">The ballot of the votes. 0 for two checkpoints.</param>
/// <param name="VotingKey">The key that signed the votes, as registered for that height.</param>
/// <param name="IdentityKey">The key that signed the checkpoints.</param>
/// <param name="ReportedBy">The company that submitted the evidence.</param>
/// <param name="At">The block time at which it was submitted.</param>
/// <param name="Evidence">The two votes or the two checkpoints. For checkpoints, `proof` shows that
/// the log of `second` has the root `meant` at the size where `first` has a different root (RFC
/// 9162, 2.1.4).</param>
/// <param name="Bytes">The evidence in canonical CBOR (spec/encoding.md, Votes), in
/// hexadecimal.</param>
/// <param name="SignedBytes">The two signed messages, in hexadecimal.</param>
public sealed record EvidenceAnswer(
    string Id,
    CompanyId Guilty,
    EvidenceKind Kind,
    long Height,
    int Ballot,
    PublicKey? VotingKey,
    PublicKey? IdentityKey,
    CompanyId ReportedBy,
    Timestamp At,
    LedgerRecord<Evidence, TwoHeads> Evidence,
    string Bytes,
    string[] SignedBytes);

/// <summary>The totals that an export of the same range of the log must match.</summary>
/// <param name="Dataset">Always "transactions".</param>
/// <param name="Origin">The name of the log.</param>
/// <param name="From">The first log index of the range.</param>
/// <param name="To">The log index after the end of the range.</param>
/// <param name="Rows">The number of transactions.</param>
/// <param name="Applied">The number of transactions that were not rejected.</param>
/// <param name="CdrEnergyWh">The energy of the CDRs that these transactions issued, in Wh.</param>
/// <param name="CdrTotals">The total of those CDRs in each currency.</param>
/// <param name="Root">RFC 6962 root of the log's first `to` entries.</param>
public sealed record ExportManifestAnswer(
    string Dataset,
    string Origin,
    long From,
    long To,
    long Rows,
    long Applied,
    Int128 CdrEnergyWh,
    IEnumerable<SumAnswer> CdrTotals,
    Digest Root);

/// <summary>A total, which may exceed the ledger's limit for one amount.</summary>
/// <param name="Amount">Minor units.</param>
/// <param name="Currency">ISO 4217.</param>
public sealed record SumAnswer(Int128 Amount, Currency Currency);

/// <summary>A heartbeat of the event stream.</summary>
/// <param name="TreeSize">The number of log entries that this node has applied.</param>
/// <param name="Now">Ledger time.</param>
public sealed record AliveAnswer(long TreeSize, Timestamp Now);

/// <summary>An error (RFC 9457).</summary>
/// <param name="Type">urn:tomada:problem: followed by a stable name.</param>
/// <param name="Title">The HTTP reason phrase.</param>
/// <param name="Status">HTTP status.</param>
/// <param name="Detail">An explanation for people. It may change between releases.</param>
/// <param name="Field">The name of the invalid parameter.</param>
/// <param name="Allowed">A description of its valid values.</param>
public sealed record ProblemAnswer(
    string Type, string Title, int Status, string Detail, string? Field, string? Allowed);
