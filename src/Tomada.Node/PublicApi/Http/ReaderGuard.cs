using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Enforces the network rule restrictedAudit. It denies by default: a route is open only if it
/// declares an <see cref="Audience"/>.
/// </summary>
/// <param name="ledger">Has the rule, the members and the auditors.</param>
/// <param name="metrics">Counts rejections.</param>
/// <param name="isDriverOf">Returns whether a driver's credential belongs to a leg.</param>
internal sealed class ReaderGuard(
    LedgerClient ledger, NodeMetrics metrics, Func<string, LegId, bool>? isDriverOf)
{
    /// <summary>Browsers cannot add a header to an event stream or a download.</summary>
    private const string Cookie = "tomada-reader";

    private const string Scheme = "Bearer ";
    private const int Status = StatusCodes.Status401Unauthorized;

    private const string HowToSignIn =
        "Members and admitted auditors create a token with 'tomada audit token'.";

    /// <summary>Returns whether the network's rules restrict who reads entries.</summary>
    public static bool IsRestricted(LedgerState state) => state.Rules.RestrictedAudit == true;

    /// <summary>Returns the member or auditor whose valid token a request has, or null.</summary>
    public static string? ReaderOf(HttpContext context, LedgerClient ledger) =>
        Check(context, ledger, out string? reader) is null ? reader : null;

    /// <summary>
    /// Returns whether a request may read entries now. A response that waits for new blocks must
    /// call this before it sends them, because a vote or an expiry can end its right.
    /// </summary>
    public static bool MayRead(HttpContext context, LedgerClient ledger) =>
        !IsRestricted(ledger.State) || ReaderOf(context, ledger) is not null;

    public Task PassAsync(HttpContext context, RequestDelegate next)
    {
        // Static files and the responses 404 and 405 have no route.
        if (!IsRestricted(ledger.State) || context.GetEndpoint() is not RouteEndpoint route)
        {
            return next(context);
        }

        Audience? audience = route.Metadata.GetMetadata<Audience>();
        if (audience?.IsOpen(context) == true)
        {
            return next(context);
        }

        if (Check(context, ledger, out _) is { } problem && !IsDriver(context, audience))
        {
            context.Response.Headers.WWWAuthenticate = Scheme.Trim();
            return (problem with { Detail = $"{problem.Detail} {HowToSignIn}" })
                .WriteAsync(context, metrics);
        }

        // A shared cache would serve the response to the next client without a token.
        context.Response.OnStarting(() =>
        {
            context.Response.Headers.CacheControl = "private, no-store";
            return Task.CompletedTask;
        });
        return next(context);
    }

    private static ApiProblem? Check(HttpContext context, LedgerClient ledger, out string? reader)
    {
        reader = null;
        if ((BearerOf(context) ?? context.Request.Cookies[Cookie]) is not { Length: > 0 } text)
        {
            return new(
                Status, "restricted",
                "This network shows its entries only to members and auditors.");
        }

        // A stream checks again for each write, but verifies the signature only once.
        if ((context.Features.Get<ReaderToken>() ?? ReaderToken.Verify(text, Ed25519.Verify))
            is not { } token)
        {
            return new(Status, "bad-token", "The reader token is malformed or wrongly signed.");
        }

        context.Features.Set(token);
        LedgerState state = ledger.State;
        if (token.Network != state.Network)
        {
            return new(
                Status, "bad-token",
                $"The reader token is for the network {token.Network}, not {state.Network}.");
        }

        long now = ledger.WallNow().UnixMs;
        if (token.Expires.UnixMs <= now)
        {
            return new(Status, "expired-token", "The reader token has expired.");
        }

        if (token.Expires.UnixMs - now > ReaderLimits.RemainingMax.TotalMilliseconds)
        {
            return new(Status, "bad-token", "The reader token is valid for more than 366 days.");
        }

        reader = OwnerOf(token.Key, state, ledger.Self);
        return reader is not null ? null : new(
            Status, "unknown-reader",
            $"The key {token.Key} belongs to neither a member nor an admitted auditor.");
    }

    private static string? OwnerOf(PublicKey key, LedgerState state, CompanyId self)
    {
        if (state.Members.Values.FirstOrDefault(each => each.IdentityKey == key) is { } member)
        {
            return member.Company.Value;
        }

        // A former member can still read what its own node holds.
        return state.Parties.GetValueOrDefault(self)?.Member.IdentityKey == key
            ? self.Value
            : state.Rules.Auditors?.All.FirstOrDefault(each => each.Key == key)?.Name;
    }

    private static string? BearerOf(HttpContext context) =>
        context.Request.Headers.Authorization.ToString() is var header
        && header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
            ? header[Scheme.Length..]
            : null;

    private bool IsDriver(HttpContext context, Audience? audience)
    {
        if (audience?.LegOf is not { } legOf || isDriverOf is null
            || BearerOf(context) is not { } credential
            || context.GetRouteValue("id") is not string id)
        {
            return false;
        }

        try
        {
            return isDriverOf(credential, legOf(id));
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
