using System.CommandLine;
using System.CommandLine.Invocation;
using System.Reflection;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Cli;

/// <summary>
/// What <c>tomada --version</c> prints. The first line is number+commit, as programs have read it
/// since the first release; the second names the newest edition of the rules.
/// </summary>
internal sealed class VersionLines : SynchronousCommandLineAction
{
    public const string Alias = "version";

    public override bool Terminating => true;

    public override bool ClearsParseErrors => true;

    public static RootCommand AddTo(RootCommand root)
    {
        VersionOption version = root.Options.OfType<VersionOption>().Single();
        version.Aliases.Add(Alias);
        version.Action = new VersionLines();
        version.Description = "Print the version and the newest supported edition of the rules.";
        return root;
    }

    public override int Invoke(ParseResult parseResult)
    {
        Console.WriteLine(typeof(VersionLines).Assembly
            .GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion);
        Console.WriteLine(Edition.Newest);
        return ExitCodes.Passed;
    }
}
