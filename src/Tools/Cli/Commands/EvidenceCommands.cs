using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Cli.Clearing;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary>
/// <c>tomada company seal-evidence</c> and <c>open-evidence</c>. The ledger has only the hash of a
/// party's evidence. The file is sent encrypted, and the hash proves that it is the right one.
/// </summary>
internal static class EvidenceCommands
{
    /// <summary>Largest file; it is read whole.</summary>
    private const int BytesMax = 64 * 1_024 * 1_024;

    private const string SealHelp =
        """
        Encrypt an evidence file for one other company.

        Only the recipient can decrypt it, with its identity key, so you can send it by email. Seal
        the same file that you give to dispute-cdr or uphold-cdr with --evidence.

        Example:
          tomada company seal-evidence meter.pdf --to br-bbb --out meter.sealed --data aratu
        """;

    private const string OpenHelp =
        """
        Decrypt an evidence file and check it against the ledger.

        The file is written only if a party to the dispute recorded its hash. Otherwise the command
        exits with code 1.

        Example:
          tomada company open-evidence meter.sealed --cdr 5d41402a --out meter.pdf --data baoba
        """;

    public static Command Seal()
    {
        (Argument<FileInfo> file, Option<FileInfo> output, Option<DirectoryInfo> data) = Common();
        Option<CompanyId> to = new("--to")
        {
            HelpName = "company",
            Description = "The ID of the recipient, such as br-bbb.",
            Required = true,
            CustomParser = result => OptionValue.Parse(result, CompanyId.Parse),
        };
        Command command = new("seal-evidence", SealHelp) { file, to, output, data };
        command.SetAction(async (parsed, stop) =>
        {
            byte[] content = Files.ReadAll(parsed.GetRequiredValue(file), BytesMax);
            CompanyId reader = parsed.GetRequiredValue(to);
            using PublicClient node = PublicClient.Open(parsed.GetRequiredValue(data).FullName);
            CompanyAnswer company = await node.CompanyAsync(reader, stop);
            byte[] box = SealedBox.Seal(company.IdentityKey, content)
                ?? throw UserException.Failed(
                    $"cannot encrypt for the identity key of {reader}; ask it to rotate that key");
            await WriteAsync(parsed.GetRequiredValue(output), box);
            Console.WriteLine($"Wrote {parsed.GetValue(output)}, which only {reader} can open.");
            Console.WriteLine($"SHA-256 of the original file: {Digest.Of(content)}");
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Open()
    {
        (Argument<FileInfo> file, Option<FileInfo> output, Option<DirectoryInfo> data) = Common();
        Option<string> session = new("--session", "--cdr")
        {
            Description = "The ID of the disputed CDR, penalty or fee, as 'company money' shows.",
            Required = true,
            CustomParser = result => OptionValue.Parse(result, text =>
                Charges.Subject.Matches(text)
                    ? text
                    : throw new FormatException($"'{text}' is not {Charges.Subject.Expected}.")),
        };
        Command command = new("open-evidence", OpenHelp) { file, session, output, data };
        command.SetAction(async (parsed, stop) =>
        {
            string folder = parsed.GetRequiredValue(data).FullName;
            FileInfo box = parsed.GetRequiredValue(file);
            byte[] content =
                NodeKeys.Unseal(folder, Files.ReadAll(box, BytesMax + SealedBox.Overhead))
                ?? throw UserException.Failed(
                    $"cannot decrypt {box}: it is damaged, or was not sealed for your current "
                    + "identity key; ask the sender to seal it again");
            ChargeId charge = await FindAsync(folder, parsed.GetRequiredValue(session), stop);
            string party = await PartyAsync(folder, charge, Digest.Of(content), stop);
            await WriteAsync(parsed.GetRequiredValue(output), content);
            Console.WriteLine(
                $"Wrote {parsed.GetValue(output)}. It is the evidence that {party} recorded.");
            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Completes a shortened ID. A full one needs no control API.</summary>
    private static async Task<ChargeId> FindAsync(string folder, string id, CancellationToken stop)
    {
        try
        {
            return ChargeId.Parse(id);
        }
        catch (FormatException)
        {
            using ControlClient control = ControlClient.Open(folder);
            return (await Charges.FindAsync(id, await CompanyNode.ReadAsync(control, stop))).Id;
        }
    }

    /// <summary>Returns the party that recorded this hash in the dispute, or both.</summary>
    private static async Task<string> PartyAsync(
        string folder, ChargeId charge, Digest hash, CancellationToken stop)
    {
        using PublicClient node = PublicClient.Open(folder);
        Dispute dispute = await node.FindStateAsync(
            Tables.Disputes.Name, charge.ToString(), Dispute.Codec, height: null, stop)
            ?? throw UserException.Failed(
                $"the ledger has no dispute about {Charges.ShortId(charge)}; check the ID with "
                + "'tomada company money'");
        return (dispute.Evidence == hash, dispute.Answer == hash) switch
        {
            (true, true) => $"{dispute.Debtor} and {dispute.Creditor}",
            (true, false) => $"{dispute.Debtor}",
            (false, true) => $"{dispute.Creditor}",
            _ => throw UserException.Failed(
                $"neither {dispute.Debtor} nor {dispute.Creditor} recorded this file as evidence "
                + $"(its SHA-256 is {hash}); ask the sender for the right file"),
        };
    }

    private static Task WriteAsync(FileInfo file, byte[] bytes) =>
        AtomicFile.WriteAsync(file, to => to.WriteAsync(bytes).AsTask());

    private static (Argument<FileInfo>, Option<FileInfo>, Option<DirectoryInfo>) Common() => (
        new Argument<FileInfo>("file") { Description = "The file to read, up to 64 MiB." },
        new Option<FileInfo>("--out") { Description = "The file to write.", Required = true },
        Options.Data());
}
