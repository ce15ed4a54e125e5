using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>A request for a token that opens the whole ledger.</summary>
/// <param name="ValidMs">How long the token is valid, from one minute to 366 days.</param>
public sealed record ReaderTokenRequest(long ValidMs);

/// <summary>A token that opens the whole ledger on every node of the network.</summary>
/// <param name="Token">The bearer token for the public API.</param>
/// <param name="Expires">The end of its validity, on the wall clock.</param>
public sealed record ReaderTokenAnswer(string Token, Timestamp Expires);
