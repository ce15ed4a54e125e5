using System.CommandLine;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Cli.Audit;

/// <summary>Arguments and options that several audit commands share.</summary>
internal static class AuditOptions
{
    public static Argument<DirectoryInfo> Folder() => new("dir")
    {
        Description = "A folder created by 'tomada audit mirror'.",
    };

    public static Argument<FileInfo> File(string what) => new("file") { Description = what };

    public static Option<FileInfo?> Json() => new("--json")
    {
        Description = "Also write the result to this file as JSON.",
    };

    public static Option<FileInfo?> Policy() => new("--policy")
    {
        Description = "A file with the trusted keys and the quorum (C2SP tlog-policy).",
    };

    public static Option<Digest?> Network() => new("--network")
    {
        Description = "Reject the log unless it has this network id. Default: accept any network.",
        CustomParser = result => OptionValue.Parse<Digest?>(result, text => Digest.Parse(text)),
    };

    public static Option<Digest[]> AcceptBreak() => new("--accept-break")
    {
        HelpName = "digest",
        Description = "Accept the break whose recovery block has this digest. Repeat it for each "
            + "break. Default: a break fails the check.",
        Arity = ArgumentArity.OneOrMore,
        CustomParser = result => OptionValue.Parse<Digest[]>(
            result, _ => [.. result.Tokens.Select(each => Digest.Parse(each.Value))]),
    };

    public static Option<DirectoryInfo?> Mirror(string what, bool required) => new("--mirror")
    {
        Description = what,
        Required = required,
    };

    public static Option<Language> Lang() => new("--lang")
    {
        Description = "The language of the descriptions: en or pt.",
        DefaultValueFactory = _ => Language.English,
        CustomParser = result =>
        {
            string given = result.Tokens[0].Value;
            Language? language = Language.Find(given);
            if (language is null)
            {
                result.AddError($"Unknown language '{given}'. Use --lang en or --lang pt.");
            }

            return language;
        },
    };

    /// <exception cref="UserException">There is no such folder.</exception>
    public static MirrorFolder Open(DirectoryInfo folder, Digest[]? breaks = null) => folder.Exists
        ? new MirrorFolder(folder.ToString()) { AcceptedBreaks = breaks ?? [] }
        : throw UserException.Configuration(
            $"The folder {folder} does not exist. Create a mirror with 'tomada audit mirror URL "
                + $"--out {folder}'.");

    /// <exception cref="UserException">There is no such file, or it cannot be read.</exception>
    public static byte[] Read(FileInfo file)
    {
        if (!file.Exists)
        {
            throw UserException.Configuration($"The file {file} does not exist. Check the path.");
        }

        try
        {
            return MirrorFolder.Read(file.FullName);
        }
        catch (Exception wrong) when (wrong is MirrorException or IOException
            or UnauthorizedAccessException)
        {
            throw UserException.Configuration($"Cannot read {file}: {wrong.Message}");
        }
    }

    /// <exception cref="UserException">It is not a policy.</exception>
    public static TlogPolicy ReadPolicy(FileInfo file) =>
        TlogPolicy.TryParse(Read(file), out TlogPolicy? policy, out string? why)
            ? policy
            : throw UserException.Configuration(
                $"{file} is not a valid policy: {why}. A node serves one at /v1/network/policy.");
}
