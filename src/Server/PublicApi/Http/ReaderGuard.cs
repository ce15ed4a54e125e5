using System.Net;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Decides what a request may read. Without a credential, it is a <see cref="Visitor"/>, or is
/// rejected under the network rule restrictedAudit. The guard denies by default: a route needs a
/// token unless it declares an <see cref="Audience"/>.
/// </summary>
/// <param name="ledger">Has the rule, the members and the auditors.</param>
/// <param name="delay">Knows which trips are withheld from visitors.</param>
/// <param name="metrics">Counts rejections.</param>
/// <param name="revoked">The tokens that this node rejects.</param>
/// <param name="drivers">Checks drivers' credentials; null if none is accepted.</param>
/// <param name="controlToken">The node's control token, if it has one.</param>
internal sealed class ReaderGuard(
    LedgerClient ledger, AuditDelay delay, NodeMetrics metrics, RevokedTokens revoked,
    DriverSide? drivers, string? controlToken)
{
    /// <summary>Browsers cannot add a header to an event stream or a download.</summary>
    private const string Cookie = "tomada-reader";

    private const string Scheme = "Bearer ";
    private const int Status = StatusCodes.Status401Unauthorized;

    private const string HowToSignIn =
        "Members and admitted auditors create a token with 'tomada audit token'.";

    private static ApiProblemException Restricted =>
        new(Status, "restricted", "This network shows its entries only to members and auditors.");

    private static ApiProblemException Withheld => new(
        Status, "withheld",
        "This could reveal where a driver stops next. Until a day after a trip ends, only members, "
        + "auditors and its driver see its places and windows.");

    private static ApiProblemException LockedOut => new(
        Status, "follower-locked-out",
        "This follower has no valid token for its sources, so it cannot check who may read "
        + "the ledger. Use another node, or ask its operator to renew its token.");

    /// <summary>Only a simulated network has nothing to withhold.</summary>
    private bool NeedsCredential => ledger.IsRestricted || !ledger.State.Simulated;

    /// <summary>Returns the member or auditor whose valid token a request has, or null.</summary>
    public static string? ReaderOf(HttpContext context, LedgerClient ledger) =>
        Check(context, ledger, out string? reader) is null ? reader : null;

    /// <summary>
    /// Returns whether a request may read entries now. A stream must call this before each
    /// write, because a vote or an expiry can end its right.
    /// </summary>
    public static bool MayRead(HttpContext context, LedgerClient ledger) =>
        !ledger.IsRestricted || ReaderOf(context, ledger) is not null;

    /// <summary>
    /// Returns whether an open route must hide when EVSEs are reserved. On a quiet network, those
    /// times alone lead from a parked car to its next stop.
    /// </summary>
    public static bool HidesReservations(HttpContext context, LedgerClient ledger) =>
        !ledger.State.Simulated && ReaderOf(context, ledger) is null;

    /// <summary>
    /// Names what a request may see, for a cache. A visitor's view also changes without a block,
    /// when the delay of a trip ends.
    /// </summary>
    public static string ViewOf(HttpContext context, LedgerClient ledger) =>
        Visitor.Of(context) is not null ? $"visitor {ledger.Now().UnixMs / 60_000}"
        : MayRead(context, ledger) ? "whole"
        : "restricted";

    /// <summary>
    /// Checks a request again once its response is ready. A request can wait for blocks, and they
    /// may have restricted the audit or removed its reader.
    /// </summary>
    /// <exception cref="ApiProblemException">The response must not be sent.</exception>
    public static void Confirm(HttpContext context)
    {
        if (context.Response.StatusCode == StatusCodes.Status200OK
            && context.Features.Get<ReaderGuard>()?.Admit(context, isFirst: false) is { } problem)
        {
            throw problem;
        }
    }

    public Task PassAsync(HttpContext context, RequestDelegate next)
    {
        context.Features.Set(revoked);
        context.Features.Set(this);
        return drivers?.AskActiveAsync is { } ask && NeedsCredential
            && ClaimOf(context) is { } claim
                ? AskThenPassAsync(
                    ask(claim.Credential, claim.Leg, context.RequestAborted), claim, context, next)
                : AdmitThenPassAsync(context, next);
    }

    private Task AdmitThenPassAsync(HttpContext context, RequestDelegate next) =>
        Admit(context, isFirst: true) is { } problem
            ? problem.WriteAsync(context, metrics)
            : next(context);

    private async Task AskThenPassAsync(
        Task<bool> isDriver, DriverClaim claim, HttpContext context, RequestDelegate next)
    {
        try
        {
            context.Features.Set(await isDriver ? claim : null);
        }
        catch (HttpRequestException)
        {
            // Status 401 would mean that the credential is wrong.
            await new ApiProblemException(
                StatusCodes.Status503ServiceUnavailable, "active-unreachable",
                "This standby cannot reach the active node, which checks drivers' credentials. "
                    + "Try again later.").WriteAsync(context, metrics);
            return;
        }

        await AdmitThenPassAsync(context, next);
    }

    private ApiProblemException? Admit(HttpContext context, bool isFirst)
    {
        // Static files and the responses 404 and 405 have no route.
        if (!NeedsCredential || context.GetEndpoint() is not RouteEndpoint route)
        {
            return null;
        }

        Audience? audience = route.Metadata.GetMetadata<Audience>();
        if (audience?.IsOpen(context) == true)
        {
            return null;
        }

        if (Check(context, ledger, out _) is { } problem && !IsDriver(context))
        {
            // With status 200, the header means that a token can show more (RFC 9110, 11.6.1).
            context.Response.Headers.WWWAuthenticate = Scheme.Trim();
            ApiProblemException denial = ledger.IsLockedOut
                ? problem
                : new(Status, problem.Reason, $"{problem.Message} {HowToSignIn}");
            if (ledger.IsRestricted || audience is null)
            {
                return denial;
            }

            if (isFirst)
            {
                context.Features.Set(new Visitor(delay, denial));
            }

            // A response that was made for a reader must not go to a visitor.
            return Visitor.Of(context) is null ? denial : null;
        }

        // A shared cache would serve the response to the next client without a token.
        context.Response.OnStarting(() =>
        {
            context.Response.Headers.CacheControl = "private, no-store";
            return Task.CompletedTask;
        });
        return null;
    }

    private static ApiProblemException? Check(
        HttpContext context, LedgerClient ledger, out string? reader)
    {
        reader = null;
        if (ledger.IsLockedOut)
        {
            // The status makes this follower's own followers close too.
            return LockedOut;
        }

        if ((BearerOf(context) ?? context.Request.Cookies[Cookie]) is not { Length: > 0 } text)
        {
            return ledger.IsRestricted ? Restricted : Withheld;
        }

        if (!ledger.IsRestricted && context.Features.Get<ReaderGuard>()?.IsOwn(context) == true)
        {
            reader = ledger.Self.Value;
            return null;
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

        if (context.Features.Get<RevokedTokens>()?.WhyRejected(token) is { } why)
        {
            return new(Status, "revoked-token", why);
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

    /// <summary>Returns null unless a request has a driver's credential and names a leg.</summary>
    private static DriverClaim? ClaimOf(HttpContext context)
    {
        if (context.GetEndpoint()?.Metadata.GetMetadata<Audience>()?.LegOf is not { } legOf
            || BearerOf(context) is not { } credential
            || !credential.Contains(':', StringComparison.Ordinal)
            || context.GetRouteValue("id") is not string id)
        {
            return null;
        }

        try
        {
            return new DriverClaim(credential, legOf(id));
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>
    /// The company's own scripts use one token for both APIs. It counts only on this machine, so
    /// that nobody has a reason to send it across a network.
    /// </summary>
    private bool IsOwn(HttpContext context) =>
        controlToken is { Length: > 0 }
        && context.Connection.RemoteIpAddress is { } address && IPAddress.IsLoopback(address)
        && ControlToken.Matches(controlToken, context.Request.Headers.Authorization);

    private bool IsDriver(HttpContext context) =>
        context.Features.Get<DriverClaim>() is not null
        || (ClaimOf(context) is { } claim
            && drivers?.IsDriverOf?.Invoke(claim.Credential, claim.Leg) == true);

    /// <summary>A request has this feature once the active node has confirmed it.</summary>
    private sealed record DriverClaim(string Credential, LegId Leg);
}
