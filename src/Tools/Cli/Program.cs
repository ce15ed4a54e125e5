using System.CommandLine;
using Tomada.Cli;
using Tomada.Cli.Commands;
using Tomada.Cli.Help;
using Tomada.Common;
using Tomada.Node.Common;

CommandFailure.ReportUnhandled();
if (EmbeddedLibraries.Exist)
{
    UseEmbeddedLibraries();
}

if (args is [Completion.Request, .. var typed])
{
    foreach (string candidate in CommandTree.Complete(typed))
    {
        Console.WriteLine(candidate);
    }

    return ExitCodes.Passed;
}

ConnectionBudget.RaiseLimit();

// The pool would start with one thread for each core, and a card would wait behind two searches.
ThreadPool.SetMinThreads(Environment.ProcessorCount + NodeLimits.LongRequestsMax, 1);
ParseResult parsed = CommandTree.CreateFor(args).Parse(args);
if ((WindowsSupport.Rejection(parsed) ?? DirectoryOwner.Become(parsed)) is { } rejection)
{
    await Console.Error.WriteLineAsync(rejection);
    return ExitCodes.Configuration;
}

return parsed.CommandResult.Command is LabCommand command
    ? command.Run(args)
    : await CommandLine.RunAsync(parsed);

// A method of its own, so that the JIT compiler does not load these assemblies for every command.
static void UseEmbeddedLibraries() => EmbeddedLibraries.Serve(
    typeof(NSec.Cryptography.Key),
    typeof(SQLitePCL.SQLite3Provider_e_sqlite3),
    typeof(Tomada.Node.Configuration.NodeConfig));
