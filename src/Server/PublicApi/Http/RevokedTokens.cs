using System.Collections.Frozen;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;
using Tomada.Node.Keys;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// The reader tokens that the operator has listed in the data directory, one on each line. It is a
/// file because a follower has no control API. A change applies at once. Thread-safe.
/// </summary>
internal sealed partial class RevokedTokens(string dataDirectory, ILogger logger)
{
    private readonly string _path = Path.Combine(dataDirectory, ExplorerTokens.RevokedFile);
    private readonly Lock _gate = new();
    private (DateTime WrittenAt, long Length)? _version;
    private FrozenSet<ReaderToken> _tokens = [];
    private string? _failure;

    /// <summary>Returns why a token is not accepted, or null if it is not revoked.</summary>
    public string? WhyRejected(ReaderToken token)
    {
        FileInfo file = new(_path);
        if (!file.Exists)
        {
            return null;
        }

        lock (_gate)
        {
            if (_version != (file.LastWriteTimeUtc, file.Length) && !TryLoad_NeedsLock(file))
            {
                return "This node cannot read its list of revoked tokens, so it accepts no token.";
            }

            return _tokens.Contains(token) ? "This node's operator has revoked the token." : null;
        }
    }

    private bool TryLoad_NeedsLock(FileInfo file)
    {
        try
        {
            using StreamReader text =
                new(new MemoryStream(Files.ReadAll(file, ReaderLimits.RevokedBytesMax)));
            _tokens = Parse(text).ToFrozenSet();
            (_version, _failure) = ((file.LastWriteTimeUtc, file.Length), null);
            return true;
        }
        catch (UserException failure)
        {
            if (_failure != failure.Message)
            {
                LogUnreadable(logger, failure.Message);
            }

            _failure = failure.Message;
            return false;
        }
    }

    // Tokens are compared by their content, so another spelling of one is revoked too.
    private IEnumerable<ReaderToken> Parse(StreamReader text)
    {
        for (int number = 1; text.ReadLine()?.Trim() is { } line; number++)
        {
            if (ReaderToken.Verify(line, Ed25519.Verify) is { } token)
            {
                yield return token;
            }
            else if (line.Length > 0)
            {
                LogInvalid(logger, number, _path);
            }
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "Cannot read the revoked tokens, so every reader token is rejected. {Why}")]
    private static partial void LogUnreadable(ILogger logger, string why);

    [LoggerMessage(
        LogLevel.Warning,
        "Line {Line} of {Path} is not a reader token, so it revokes nothing. Put one whole token "
            + "on each line.")]
    private static partial void LogInvalid(ILogger logger, int line, string path);
}
