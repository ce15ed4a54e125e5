using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Api.Public;

/// <summary>That the log of one size begins that of another (RFC 9162, 2.1.4).</summary>
/// <param name="From">Entries of the older log.</param>
/// <param name="To">Entries of the newer one.</param>
/// <param name="FromRoot">Root of the older log.</param>
/// <param name="ToRoot">Root of the newer one.</param>
/// <param name="Hashes">The proof.</param>
public sealed record ConsistencyAnswer(
    long From, long To, Digest FromRoot, Digest ToRoot, IEnumerable<Digest> Hashes);

/// <summary>
/// What the state after a block has at a path, or that it has nothing there, with a proof that
/// verifies offline.
/// </summary>
/// <param name="Height">Of the block.</param>
/// <param name="Path">As asked for.</param>
/// <param name="Block">The block's digest: the hash of `seal`.</param>
/// <param name="Time">Of the block.</param>
/// <param name="StateRoot">From the seal.</param>
/// <param name="SealIndex">The seal's place in the log.</param>
/// <param name="Present">Whether there is a row.</param>
/// <param name="ValueHash">Hash of `value`; null when there is no row.</param>
/// <param name="Value">The row's canonical bytes in hexadecimal; null when there is none.</param>
/// <param name="Row">The same for people, when it was asked for by table; else null.</param>
/// <param name="Siblings">Hashes beside the way down from the root.</param>
/// <param name="End">The leaf where that way ends; null when it ends at none.</param>
/// <param name="Seal">The block's last entry, in hexadecimal.</param>
/// <param name="Certificate">Where the proof is that the block was decided.</param>
/// <param name="Bytes">All of it as one StateAnswer in canonical CBOR (spec/encoding.md, State
/// tree), in hexadecimal.</param>
/// <param name="Receipt">`bytes` and the tlog-proof of `seal`, as one StateReceipt: with a policy
/// it needs nothing else. Null while no head above the block has a quorum.</param>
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
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Receipt);

/// <summary>
/// A member proven to have contradicted itself. One is a file to keep: check both signatures
/// (Ed25519) in `first` and `second` over the two `signedBytes`; no node is needed for it.
/// </summary>
/// <param name="Id">company.kind.height.ballot, with the kind as a number from 1.</param>
/// <param name="Guilty">The member.</param>
/// <param name="Kind">What it did.</param>
/// <param name="Height">Of the votes; of two heads, the entries of the smaller one.</param>
/// <param name="Ballot">Of the votes; of two heads, 0.</param>
/// <param name="VotingKey">Signed the votes; the ledger names it for that height.</param>
/// <param name="IdentityKey">Signed the heads.</param>
/// <param name="ReportedBy">Who brought it to the ledger.</param>
/// <param name="At">Block time.</param>
/// <param name="Evidence">Two votes, or two heads of the log. Of heads, `proof` leads from `meant`
/// to `second` (RFC 9162, 2.1.4): the log of `second` has `meant` where `first` has another
/// root.</param>
/// <param name="Bytes">The evidence in canonical CBOR (spec/encoding.md, Votes), in
/// hexadecimal.</param>
/// <param name="SignedBytes">What the two signatures are over, in hexadecimal.</param>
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

/// <summary>What an export of the same part of the log must hold.</summary>
/// <param name="Dataset">transactions.</param>
/// <param name="Origin">The log's.</param>
/// <param name="From">First log index.</param>
/// <param name="To">Log index after the last.</param>
/// <param name="Rows">Transactions.</param>
/// <param name="Applied">Those not refused.</param>
/// <param name="CdrEnergyWh">Of the CDRs that these transactions issued.</param>
/// <param name="CdrTotals">The same CDRs, by currency.</param>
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

/// <summary>A sum that may be larger than any amount on the ledger.</summary>
/// <param name="Amount">Minor units.</param>
/// <param name="Currency">ISO 4217.</param>
public sealed record SumAnswer(Int128 Amount, Currency Currency);

/// <summary>A sign of life of the event stream.</summary>
/// <param name="TreeSize">Entries of the log that this node has applied.</param>
/// <param name="Now">Ledger time.</param>
public sealed record AliveAnswer(long TreeSize, Timestamp Now);

/// <summary>A request that is not answered as asked (RFC 9457).</summary>
/// <param name="Type">urn:tomada:problem: and a stable name.</param>
/// <param name="Title">The status in words.</param>
/// <param name="Status">HTTP status.</param>
/// <param name="Detail">One sentence for a person.</param>
/// <param name="Field">The wrong parameter.</param>
/// <param name="Allowed">What it may be.</param>
public sealed record ProblemAnswer(
    string Type, string Title, int Status, string Detail, string? Field, string? Allowed);
