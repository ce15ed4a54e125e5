using Tomada.Primitives;

namespace Tomada.Golden;

/// <summary>What anybody may have of a network: a mirror, exports, and a trip's receipts.</summary>
internal static class PublicFiles
{
    public static async Task KeepAsync(RunningNode node, TripId trip, string folder)
    {
        string mirror = Path.Combine(folder, "mirror");
        string receipts = Path.Combine(folder, "receipts");
        string exports = Path.Combine(folder, "exports");
        foreach (string old in (string[])[mirror, receipts, exports])
        {
            if (Directory.Exists(old))
            {
                Directory.Delete(old, recursive: true);
            }
        }

        await ReleasedProgram.RunAsync("audit", "mirror", $"http://{node.Public}", "--out", mirror);
        await ReleasedProgram.RunAsync(
            "audit", "follow", $"{trip}", "--mirror", mirror, "--out", receipts);
        Directory.CreateDirectory(exports);
        foreach ((string path, string file) in ((string, string)[])
        [
            ("transactions.csv", "transactions.csv"),
            ("transactions.jsonl", "transactions.jsonl"),
            ("transactions/manifest", "manifest.json"),
        ])
        {
            await File.WriteAllTextAsync(
                Path.Combine(exports, file), await node.GetAsync($"/v1/export/{path}"));
        }
    }
}
