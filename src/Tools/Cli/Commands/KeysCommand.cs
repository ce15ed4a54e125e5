using System.CommandLine;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada keys</c>: shows and rotates the company's keys.</summary>
internal static class KeysCommand
{
    public static Command Create() => new("keys", "Show, rotate or replace the company's keys.")
    {
        Show(),
        Rotate("keys", "rotate"),
        Cancel(),
        CreateRecoveryKey(),
        KeyReplacementCommands.Replace(),
        KeyReplacementCommands.Switch(),
    };

    /// <summary>Creates the rotation command, also used as <c>network rotate-key</c>.</summary>
    public static Command Rotate(string group, string name)
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<KeyKind> key = new("key")
        {
            Description = "The key to replace: identity, voting or tls.",
        };
        Command command = new(name, KeysHelp.Rotate($"{group} {name}")) { data, key };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            KeyKind kind = parsed.GetRequiredValue(key);

            // Read first, because the node restarts its services when the key takes effect.
            Rules? rules = kind == KeyKind.Identity ? (await control.RulesAsync(stop)).Rules : null;
            JsonObject order = new() { ["key"] = kind.ToString().ToLowerInvariant() };
            bool isApplied =
                Report("rotate-key", await control.ChangeAsync("rotate-key", order, stop));
            if (isApplied && rules is not null && Edition.Of(rules).ProtectsKeys)
            {
                PrintDelay("identity", rules);
                Console.WriteLine("Make a backup now. Earlier backups do not have the new key.");
            }

            return isApplied ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }

    /// <summary>Prints the result of a transaction, and returns whether it was applied.</summary>
    public static bool Report(string verb, SubmitAnswer answer)
    {
        Console.WriteLine($"{verb}: {answer.Message()}");
        return answer.Outcome == "Applied";
    }

    private static Command Show()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("show", KeysHelp.Show) { data };
        command.SetAction(parsed =>
        {
            using NodeKeys keys = NodeKeys.Load(parsed.GetRequiredValue(data).FullName);
            Console.WriteLine($"identity {keys.IdentityKey}");
            Console.WriteLine($"voting   {keys.VotingKey}");
            Console.WriteLine($"tls      {keys.TlsKeyHash}");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Cancel()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("cancel", KeysHelp.Cancel) { data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            NetworkAnswer network = await control.NetworkAsync(stop);
            ProposalAnswer[] waiting = [.. network.Proposals.Where(
                each => each.NotBefore is not null && each.KeysOf == network.Self)];
            if (waiting.Length == 0)
            {
                throw UserException.Failed(
                    $"{network.Self} has announced no key that is still waiting. If one has taken "
                    + "effect against your will, run 'tomada keys replace'.");
            }

            bool areApplied = true;
            foreach (ProposalAnswer each in waiting)
            {
                VoteMember cancel = new(Digest.Parse(each.Id), Approves: false);
                areApplied &=
                    Report($"cancel {each.KeyKind} key", await control.SubmitAsync(cancel, stop));
            }

            return areApplied ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }

    private static Command CreateRecoveryKey()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo> output = new("--out")
        {
            HelpName = "file",
            Description = "The new key file. It must be outside the data directory.",
            Required = true,
        };
        Option<FileInfo> current = KeyReplacementCommands.RecoveryKey(
            "The current recovery key, if the company has one.");
        Command command = new("create-recovery-key", KeysHelp.CreateRecoveryKey)
        {
            data, output, current,
        };
        command.SetAction((parsed, stop) => CreateRecoveryKeyAsync(
            parsed.GetRequiredValue(data),
            parsed.GetRequiredValue(output),
            parsed.GetValue(current),
            stop));
        return command;
    }

    private static async Task<int> CreateRecoveryKeyAsync(
        DirectoryInfo data, FileInfo output, FileInfo? currentFile, CancellationToken stop)
    {
        CheckRecoveryKeyPath(data, output);
        using ControlClient control = ControlClient.Open(data.FullName);
        Rules rules = (await control.RulesAsync(stop)).Rules;
        StatusAnswer status = await control.StatusAsync(stop);
        CompanyId company = CompanyId.Parse(status.Company);
        RecoveryKeyFile? current =
            currentFile is null ? null : RecoveryKeyFile.Read(currentFile, company);
        RecoveryKeyFile next = RecoveryKeyFile.Generate(Digest.Parse(status.Network), company);
        KeyChange.RecoveryKey change = next.ToChange(current);

        // The file must be on disk before the ledger can depend on it.
        next.Write(output);
        SubmitAnswer answer = await control.SubmitAsync(new RotateKey(change), stop);
        if (!Report("create-recovery-key", answer))
        {
            if (answer.End == "Undecided")
            {
                Console.WriteLine($"Keep {output}, because the key may still take effect.");
            }
            else
            {
                File.Delete(output.FullName);
            }

            return ExitCodes.Failed;
        }

        Console.WriteLine($"Recovery key: {change.Key}");
        if (current is null)
        {
            PrintDelay("recovery", rules);
        }

        Console.WriteLine($"Wrote {output}. Keep it offline: its holder controls {company}.");
        return ExitCodes.Passed;
    }

    private static void CheckRecoveryKeyPath(DirectoryInfo data, FileInfo output)
    {
        string folder = Path.TrimEndingDirectorySeparator(data.FullName);
        if (output.FullName.StartsWith(
            folder + Path.DirectorySeparatorChar, StringComparison.Ordinal))
        {
            throw UserException.Configuration(
                $"--out: {output} is inside the data directory, where a thief would find it with "
                + "the other keys. Write it to removable storage.");
        }

        if (Path.Exists(output.FullName))
        {
            throw UserException.Configuration(
                $"--out: {output} exists, and a key is never overwritten. Choose another name.");
        }
    }

    private static void PrintDelay(string kind, Rules rules) => Console.WriteLine(
        $"The new {kind} key is announced to all members and takes effect in "
        + $"{Typed.Duration(rules.KeyDelayTimeMs)}.");
}
