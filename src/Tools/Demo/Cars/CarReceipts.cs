using System.Text.Json.Nodes;
using Spectre.Console;
using Tomada.Api.Public;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Primitives;
using Tomada.Transparency;

using Table = Spectre.Console.Table;

namespace Tomada.Demo.Cars;

/// <summary>Lists and verifies the receipts in a car's folder.</summary>
internal sealed class CarReceipts(CarClient car, ICarOutput output)
{
    /// <summary>Largest policy that is fetched, in bytes.</summary>

    private string PolicyFile => Path.Combine(car.Receipts.Path, MirrorFolder.PolicyName);

    public CarResult List()
    {
        IReadOnlyList<string> files = car.Receipts.Files();
        Table table = CarTables.New("trip", "saved");
        foreach (string file in files)
        {
            table.AddRow(TripOf(file), Display.Time(File.GetLastWriteTimeUtc(file)));
        }

        output.Show(table);
        output.Show(new Text($"{Display.Count(files.Count, "receipt")} in {car.Receipts.Path}\n"));
        return Body("receipts", files.Select(TripOf));
    }

    /// <summary>
    /// Saves the trust policy from a file or a node, or compares it with the saved one. The policy
    /// is the only thing that verification takes on trust.
    /// </summary>
    public async Task<CarResult> TrustAsync(string source, CancellationToken stop)
    {
        byte[] bytes;
        try
        {
            bytes = source.StartsWith("http", StringComparison.Ordinal)
                ? await FetchAsync(source, stop)
                : await File.ReadAllBytesAsync(source, stop);
        }
        catch (Exception missing) when (missing is IOException or UnauthorizedAccessException
            or UserException or UriFormatException)
        {
            return CarResult.Fail($"Cannot read the trust policy from {source}: {missing.Message}");
        }

        if (WhyNoPolicy(bytes) is { } why)
        {
            return CarResult.Fail($"{source} is not a trust policy: {why}");
        }

        if (File.Exists(PolicyFile)
            && !Enumerable.SequenceEqual(bytes, await File.ReadAllBytesAsync(PolicyFile, stop)))
        {
            return CarResult.Fail(
                $"The trust policy at {source} differs from {PolicyFile}. Find out why. To accept "
                + "the new policy, delete that file and try again.");
        }

        Directory.CreateDirectory(car.Receipts.Path);
        await File.WriteAllBytesAsync(PolicyFile, bytes, stop);
        output.Show(new Markup(
            "Saved the trust policy. To check it, run 'receipts trust' with another company's "
            + "node.\n"));
        return CarResult.Done;
    }

    /// <summary>Checks each receipt offline.</summary>
    public CarResult Verify(string? policyFile)
    {
        string from = policyFile ?? PolicyFile;
        if (!File.Exists(from))
        {
            return CarResult.Fail(
                $"There is no trust policy at {from}. Run 'receipts trust FILE|URL' first, or use "
                + "--policy FILE.");
        }

        if (!TlogPolicy.TryParse(File.ReadAllBytes(from), out TlogPolicy? policy, out string? why))
        {
            return CarResult.Fail($"{from} is not a trust policy: {why}");
        }

        List<string> good = [];
        List<string> bad = [];
        foreach (string file in car.Receipts.Files())
        {
            if (WhyNot(file, policy, out ProvenReceipt? proven) is { } wrong)
            {
                bad.Add($"{Path.GetFileName(file)}: {wrong}");
                output.Show(new Markup($"[red]✗[/] {Markup.Escape(bad[^1])}\n"));
            }
            else
            {
                good.Add(TripOf(file));
                output.Show(new Markup(
                    $"[green]✓[/] Trip {Markup.Escape(good[^1][..12])}…: entry {proven!.Index} of "
                    + $"{proven.Head.Size}, cosigned by "
                    + $"{Markup.Escape(string.Join(", ", proven.Cosigners))}\n"));
            }
        }

        if (bad.Count > 0)
        {
            return CarResult.Fail(string.Join("; ", bad));
        }

        return good.Count == 0
            ? CarResult.Fail($"There are no receipts in {car.Receipts.Path}. Reserve a trip first.")
            : Body("verified", good);
    }

    private static string? WhyNoPolicy(byte[] bytes) =>
        TlogPolicy.TryParse(bytes, out _, out string? why) ? null : why;

    /// <summary>A valid proof for another trip does not count.</summary>
    private static string? WhyNot(string file, TlogPolicy policy, out ProvenReceipt? proven)
    {
        AuditReport report = ReceiptCheck.Run(File.ReadAllBytes(file), policy, out proven);
        if (!report.Passed)
        {
            return string.Join("; ", report.Findings.Select(each => each.ToString()));
        }

        return Digest.TryParse(TripOf(file), out Digest trip) && proven!.Confirms(new(trip))
            ? null
            : "the proof is valid, but its entry does not confirm this trip";
    }

    private static async Task<byte[]> FetchAsync(string address, CancellationToken stop)
    {
        Uri given = new(address);
        using PublicClient node = new(given);
        string path = given.AbsolutePath.Length > 1 ? given.PathAndQuery : "/v1/network/policy";
        return await node.DownloadAsync(path, TreeLimits.PolicyBytesMax, stop);
    }

    private static string TripOf(string file) => Path.GetFileNameWithoutExtension(file);

    private static CarResult Body(string name, IEnumerable<string> items) => CarResult.Of(
        new JsonObject { [name] = new JsonArray([.. items.Select(each => (JsonNode)each)]) });
}
