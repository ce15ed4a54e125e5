using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>A message of a device as it came in.</summary>
public sealed record LoggedMessage(string Device, string Topic, byte[] Payload);

/// <summary>Where the ledger was, for this node, when something was logged.</summary>
/// <param name="Height">The newest block that it had applied.</param>
/// <param name="LedgerNow">Its ledger clock.</param>
public readonly record struct LogMoment(long Height, Timestamp LedgerNow);

/// <summary>A row of the log about one trip.</summary>
/// <param name="Sequence">Its place in the log.</param>
/// <param name="Moment">Null for rows that are older than the moments.</param>
/// <param name="Message">What was said, or done.</param>
public sealed record LoggedRow(long Sequence, LogMoment? Moment, LoggedMessage Message);

/// <summary>What proves a device's identity beside a secret, as it is kept.</summary>
/// <param name="Device">kind/id.</param>
/// <param name="Kind">Of what.</param>
/// <param name="Proof">A token's HMAC, or a certificate's SHA-256.</param>
/// <param name="UntilMs">Of a token: good until then; 0 without end.</param>
public sealed record KeptProof(string Device, CredentialKind Kind, byte[] Proof, long UntilMs);

/// <summary>A request that was answered, or is being worked on.</summary>
/// <param name="BodyHash">Tells a repetition from another request with the same id.</param>
/// <param name="Reply">The final reply's body in JSON; null while there is none.</param>
public sealed record KeptReply(Digest BodyHash, byte[]? Reply);
