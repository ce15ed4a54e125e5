using System.CommandLine;
using System.Security.Cryptography;
using Tomada.Cli.Publish;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary>The evidence for a claim: a file, or its hash. The ledger gets only the hash.</summary>
internal sealed class EvidenceOptions
{
    private readonly Option<FileInfo?> _file = new("--evidence")
    {
        Description = "A file that supports your claim. Only its SHA-256 goes on the ledger. "
            + "Required unless you use --evidence-hash.",
    };

    private readonly Option<string?> _hash = new("--evidence-hash")
    {
        Description = "The SHA-256 of that file in hexadecimal, instead of --evidence.",
    };

    public Option[] All => [_file, _hash];

    public Digest Read(ParseResult parsed) =>
        (parsed.GetValue(_file), parsed.GetValue(_hash)) switch
        {
            ({ } file, null) => HashOf(file),
            (null, { } hash) when Digest.TryParse(hash.ToLowerInvariant(), out Digest digest) =>
                digest,
            (null, { } hash) => throw Typed.Error(
                $"--evidence-hash: '{hash}' is not a SHA-256; write 64 hexadecimal digits"),
            _ => throw Typed.Error("specify either --evidence FILE or --evidence-hash SHA256"),
        };

    private static Digest HashOf(FileInfo file)
    {
        try
        {
            using FileStream content = file.OpenRead();
            return new Digest(SHA256.HashData(content));
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw Typed.Error($"--evidence: cannot read '{file}': {failed.Message}");
        }
    }
}

/// <summary>A vote with two choices. It has no default, so nobody votes by accident.</summary>
internal sealed class VoteOptions(string yes, string yesHelp, string no, string noHelp)
{
    private readonly Option<bool> _yes = new(yes) { Description = yesHelp };
    private readonly Option<bool> _no = new(no) { Description = noHelp };

    public Option[] All => [_yes, _no];

    public bool Read(ParseResult parsed) => parsed.GetValue(_yes) == parsed.GetValue(_no)
        ? throw Typed.Error($"specify your vote with either {yes} or {no}")
        : parsed.GetValue(_yes);

    /// <summary>Returns a sentence such as "1 more vote is needed.".</summary>
    public static string MoreNeeded(int count) =>
        count <= 1 ? "1 more vote is needed." : $"{count} more votes are needed.";
}
