using System.CommandLine;
using Tomada.Cli.Commands;
using Tomada.Cli.Help;
using Tomada.Common;

RootCommand program = CommandTree.Create();
if (args is [Completion.Request, .. var typed])
{
    foreach (string candidate in Completion.Candidates(program, typed))
    {
        Console.WriteLine(candidate);
    }

    return ExitCodes.Passed;
}

ParseResult parsed = program.Parse(args);
return parsed.CommandResult.Command is LabCommand command
    ? command.Run(args)
    : await CommandLine.RunAsync(parsed);
