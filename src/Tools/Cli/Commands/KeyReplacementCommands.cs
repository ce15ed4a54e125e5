using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Storage;

namespace Tomada.Cli.Commands;

/// <summary>The commands that give a company new keys when its own are lost or stolen.</summary>
internal static class KeyReplacementCommands
{
    public static Option<FileInfo> RecoveryKey(string description) => new("--recovery-key")
    {
        HelpName = "file",
        Description = description,
    };

    public static Command Replace()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo> recovery = RecoveryKey(
            "The recovery key that signs the request. Without it, the members vote.");
        Command command = new("replace", KeysHelp.Replace) { data, recovery };
        command.SetAction(parsed =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
            NodeConfig config = NodeConfig.Load(directory);
            RecoveryKeyFile? signer = parsed.GetValue(recovery) is { } file
                ? RecoveryKeyFile.Read(file, config.Company)
                : null;
            string verb = ReplacementKeys.Exist(directory) ? "Reusing the" : "Created";
            MemberChange.ReplaceKeys request = ReplacementKeys.Prepare(
                directory, config.Company, config.Name, TimeProvider.System, signer);

            // Only the request goes to standard output, so that it can be redirected.
            Console.Error.WriteLine($"{verb} new keys for {config.Company} in keys/replacement.");
            Console.Error.WriteLine($"Identity key: {request.Keys.Member.IdentityKey}");
            Console.Error.WriteLine(signer is null
                ? "A quorum of members must vote for this request with "
                    + "'tomada network approve-keys':"
                : "Any member can submit this request with 'tomada network approve-keys':");
            Console.WriteLine(KeyRequest.ToText(request));
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Switch()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("switch", KeysHelp.Switch) { data };
        command.SetAction(parsed =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
            _ = NodeConfig.Load(directory);
            using DataLock stopped = DataLock.Take(directory);
            if (ReplacementKeys.Switch(directory))
            {
                // A thief's copy may have fenced this directory off, but it lacks the new keys.
                File.Delete(Path.Combine(directory, InstanceFile.FileName));
                Console.WriteLine("Switched to the new keys. Start the node, then make a backup.");
            }
            else
            {
                Console.WriteLine("No new keys are waiting, so nothing has changed.");
            }

            using NodeKeys keys = NodeKeys.Load(directory);
            Console.WriteLine($"Identity key: {keys.IdentityKey}");
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Approve()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> line = new("request")
        {
            Description = "The line that the company printed with 'tomada keys replace'.",
        };
        Option<string> identity = new("--identity-key")
        {
            HelpName = "key",
            Description = "The new identity key, as the company confirmed it to you. It is "
                + "required unless the recovery key signed the request.",
        };
        Command command = new("approve-keys", KeysHelp.Approve) { data, line, identity };
        command.SetAction(async (parsed, stop) =>
        {
            MemberChange.ReplaceKeys request =
                Verify(parsed.GetRequiredValue(line), parsed.GetValue(identity));
            using ControlClient control = parsed.OpenControl(data);
            Console.WriteLine(
                $"New identity key of {request.Company}: {request.Keys.Member.IdentityKey}");
            SubmitAnswer answer = await control.SubmitAsync(new ProposeMember(request), stop);
            return KeysCommand.Report("approve-keys", answer) ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }

    private static MemberChange.ReplaceKeys Verify(string line, string? confirmed)
    {
        if (!KeyRequest.TryParse(line, out MemberChange.ReplaceKeys? request))
        {
            throw UserException.Configuration(
                "This is not a request for new keys, or it is damaged. Copy the whole line that "
                + "'tomada keys replace' printed. It starts with tomada-keys-.");
        }

        if (confirmed is null && request.RecoverySignature is null)
        {
            throw UserException.Configuration(
                $"Anyone could have created this request for {request.Company}. Call the company, "
                + "ask for its new identity key, and pass that key with --identity-key.");
        }

        string key = request.Keys.Member.IdentityKey.ToString();
        if (confirmed is not null && !key.Equals(confirmed, StringComparison.OrdinalIgnoreCase))
        {
            throw UserException.Configuration(
                $"--identity-key: {confirmed} is not the key in this request. Check it with "
                + $"{request.Company} again. If it is correct, the request is forged.");
        }

        return request;
    }
}
