using System.Collections.Immutable;
using System.Text;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Keys;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Remembers who created each explorer token, and revokes the token when that sign-in or API token
/// ends. The list is in memory, so a token from before a restart only expires. Thread-safe.
/// </summary>
internal sealed partial class ExplorerTokens(string dataDirectory, StaffServices staff)
{
    /// <summary>The list of reader tokens that the public API rejects.</summary>
    public const string RevokedFile = "revoked-tokens";

    private readonly Lock _gate = new();
    private ImmutableArray<Issued> _issued = [];

    /// <summary>Creates a token for the caller of a request.</summary>
    /// <param name="context">The request.</param>
    /// <param name="create">Signs a token that is valid for so many milliseconds.</param>
    /// <exception cref="ControlProblemException">There are too many tokens.</exception>
    public ReaderTokenAnswer Issue(HttpContext context, Func<long, ReaderTokenAnswer> create)
    {
        long validMs = (long)ReaderLimits.StaffValidity.TotalMilliseconds;
        Caller caller = StaffGuard.CallerOf(context);
        if (caller == Caller.Operator)
        {
            return create(validMs);
        }

        using Lock.Scope held = _gate.EnterScope();
        _issued = _issued.RemoveAll(each => each.Token.Expires.UnixMs <= staff.Wall.NowMs());
        if (_issued.Length >= StaffLimits.ExplorerTokensMax
            || _issued.Count(each => each.Actor == caller.Actor)
                >= StaffLimits.ExplorerTokensPerCallerMax)
        {
            throw new ControlProblemException(
                StatusCodes.Status429TooManyRequests,
                "There are too many explorer tokens. Use an earlier one, or try again in an hour.");
        }

        // Tokens with the same expiry are equal, and must not be revoked together.
        ReaderTokenAnswer token = create(validMs);
        while (_issued.Any(each => each.Token.Expires == token.Expires))
        {
            token = create(--validMs);
        }

        _issued = _issued.Add(new(
            token, caller.Actor, context.Request.Headers.Authorization,
            staff.Site.SignInSecrets(context)));
        return token;
    }

    /// <summary>After a successful change, revokes the tokens whose creator lost access.</summary>
    public async Task RevokeOrphansAsync(HttpContext change)
    {
        if (change.Response.StatusCode >= StatusCodes.Status400BadRequest)
        {
            return;
        }

        foreach (Issued each in _issued.Where(
            each => !each.IsRevoked && each.Token.Expires.UnixMs > staff.Wall.NowMs()))
        {
            Caller? creator = await staff.Tokens.FindAsync(each.Authorization)
                ?? await staff.SignIns.FindAsync(each.Cookies);
            if (creator?.Actor != each.Actor)
            {
                Revoke(each);
            }
        }
    }

    [LoggerMessage(LogLevel.Error, "Cannot revoke an explorer token of {Actor}: {Why}")]
    private static partial void LogNotRevoked(ILogger logger, string actor, string why);

    private void Revoke(Issued issued)
    {
        string path = Path.Combine(dataDirectory, RevokedFile);
        using Lock.Scope held = _gate.EnterScope();
        try
        {
            // Expired tokens are dropped, because a list beyond its limit rejects every token.
            IEnumerable<string> kept = (File.Exists(path) ? File.ReadAllLines(path) : []).Where(
                line => ReaderToken.Verify(line.Trim(), Ed25519.Verify) is not { } listed
                    || listed.Expires.UnixMs > staff.Wall.NowMs());
            AtomicFile.Replace(
                path,
                Encoding.UTF8.GetBytes(string.Join('\n', kept.Append(issued.Token.Token)) + "\n"));
            issued.IsRevoked = true;
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            LogNotRevoked(staff.Logger, issued.Actor, failure.Message);
        }
    }

    private sealed record Issued(
        ReaderTokenAnswer Token, string Actor, string? Authorization, string[] Cookies)
    {
        public bool IsRevoked { get; set; }
    }
}
