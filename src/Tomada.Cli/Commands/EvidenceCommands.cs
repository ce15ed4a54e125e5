using System.CommandLine;
using System.Text.Json;
using Tomada.Cli.Trips;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary>
/// <c>tomada company seal-evidence</c> and <c>open-evidence</c>: the ledger has only the hash of
/// what a party to a dispute shows. The file travels sealed, by any way, and the hash says that it
/// is the one which that party signed for.
/// </summary>
internal static class EvidenceCommands
{
    /// <summary>Largest file; it is read whole.</summary>
    private const int BytesMax = 64 * 1_024 * 1_024;

    private const string SealHelp =
        """
        Seals a file for one other company, by its identity key on the ledger: the other party to a
        dispute, or a member that votes on it. Nobody else can read it, so any way will do to send
        it. Prints the file's SHA-256, which dispute-cdr and uphold-cdr ask for.

        Example:
          tomada company seal-evidence meter.pdf --to br-bbb --out meter.sealed --data aratu
        """;

    private const string OpenHelp =
        """
        Opens a file that was sealed for this company, and writes it only if it is what a party to
        the dispute named on the ledger. Ends with 1 when it is not.

        Example:
          tomada company open-evidence meter.sealed --session SESSION --out meter.pdf --data baoba
        """;

    public static Command Seal()
    {
        (Argument<FileInfo> file, Option<FileInfo> output, Option<DirectoryInfo> data) = Common();
        Option<CompanyId> to = new("--to")
        {
            Description = "The company that shall read it, as br-bbb.",
            Required = true,
            CustomParser = result => OptionValue.Parse(result, CompanyId.Parse),
        };
        Command command = new("seal-evidence", SealHelp) { file, to, output, data };
        command.SetAction(async (parsed, stop) =>
        {
            byte[] content = Files.ReadAll(parsed.GetRequiredValue(file), BytesMax);
            CompanyId reader = parsed.GetRequiredValue(to);
            using PublicNode node = new(PublicNode.Of(parsed.GetRequiredValue(data).FullName));
            JsonElement company = await node.GetAsync($"/v1/companies/{reader}", stop);
            byte[] box = SealedBox.Seal(
                PublicNode.Read(PublicKey.Codec, company.GetProperty("identityKey")), content)
                ?? throw UserException.Failed($"nothing can be sealed for the key of {reader}");
            await WriteAsync(parsed.GetRequiredValue(output), box);
            Console.WriteLine($"sealed for {reader}; SHA-256 of the file: {Digest.Of(content)}");
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Open()
    {
        (Argument<FileInfo> file, Option<FileInfo> output, Option<DirectoryInfo> data) = Common();
        Option<ChargeId> session = new("--session")
        {
            Description = "What is disputed: trip/number/attempt, or trip/number of a penalty.",
            Required = true,
            CustomParser = result => OptionValue.Parse(result, ChargeId.Parse),
        };
        Command command = new("open-evidence", OpenHelp) { file, session, output, data };
        command.SetAction(async (parsed, stop) =>
        {
            string folder = parsed.GetRequiredValue(data).FullName;
            FileInfo box = parsed.GetRequiredValue(file);
            byte[] content =
                NodeKeys.Unseal(folder, Files.ReadAll(box, BytesMax + SealedBox.Overhead))
                ?? throw UserException.Failed(
                    $"{box} was changed, or is not sealed for this company's present identity "
                    + "key; ask for it again");
            string party = await PartyAsync(
                folder, parsed.GetRequiredValue(session), Digest.Of(content), stop);
            await WriteAsync(parsed.GetRequiredValue(output), content);
            Console.WriteLine($"this is what {party} named on the ledger for the dispute");
            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Who named this hash in the dispute; both may have.</summary>
    private static async Task<string> PartyAsync(
        string folder, ChargeId charge, Digest hash, CancellationToken stop)
    {
        using PublicNode node = new(PublicNode.Of(folder));
        JsonElement row = (await node.GetAsync(
            $"/v1/state?table={Tables.Disputes.Name}&key={charge}", stop)).GetProperty("row");
        Dispute dispute = row.ValueKind == JsonValueKind.Null
            ? throw UserException.Failed(
                $"the ledger has no dispute about {charge}: not yet, or not any more")
            : PublicNode.Read(Dispute.Codec, row);
        return (dispute.Evidence == hash, dispute.Answer == hash) switch
        {
            (true, true) => $"{dispute.Debtor} and {dispute.Creditor}",
            (true, false) => $"{dispute.Debtor}",
            (false, true) => $"{dispute.Creditor}",
            _ => throw UserException.Failed(
                $"neither {dispute.Debtor} nor {dispute.Creditor} named this file for the "
                + $"dispute: its SHA-256 is {hash}"),
        };
    }

    private static Task WriteAsync(FileInfo file, byte[] bytes) =>
        AtomicFile.WriteAsync(file, to => to.WriteAsync(bytes).AsTask());

    private static (Argument<FileInfo>, Option<FileInfo>, Option<DirectoryInfo>) Common() => (
        new Argument<FileInfo>("file") { Description = "What is read; up to 64 MiB." },
        new Option<FileInfo>("--out") { Description = "The file to write.", Required = true },
        Options.Data());
}
