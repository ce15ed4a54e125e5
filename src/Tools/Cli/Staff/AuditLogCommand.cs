using System.CommandLine;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using Tomada.Api.Control;
using Tomada.Cli.Cards;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Staff;

/// <summary>Defines <c>tomada staff log</c>.</summary>
internal static partial class AuditLogCommand
{
    private const string Help =
        """
        Show who changed what through the control API, newest first.

        The audit log covers the staff app, API tokens and every command that uses control.token.
        The result is an HTTP status. If it is unknown, the change may or may not have been made.
        With --json, entries also have their number, the client's address and full transaction IDs.

        Example: tomada staff log --actor staff:ana@aratu.example --data aratu
        """;

    private const int TableRows = 50;

    public static Command Create()
    {
        Option<string?> actor = new("--actor")
        {
            Description = "Show only this actor: staff:NAME, token:NAME, link:ID or "
                + "control.token. Default: all.",
        };
        Option<uint?> limit = new("--limit")
        {
            Description = $"The most entries to show. Default: {TableRows}, or all with --json.",
        };
        Option<bool> json = CardOutput.Json();
        return new Command("log", Help) { actor, limit, json }.Calling((staff, parsed, stop) =>
        {
            bool isJson = parsed.GetValue(json);
            long count = parsed.GetValue(limit) ?? (isJson ? long.MaxValue : TableRows);
            IAsyncEnumerable<AuditEntryAnswer> entries =
                ReadAsync(staff, parsed.GetValue(actor), count, stop);
            return isJson ? WriteJsonAsync(entries) : WriteTableAsync(entries, stop);
        });
    }

    private static async IAsyncEnumerable<AuditEntryAnswer> ReadAsync(
        StaffClient staff, string? actor, long count,
        [EnumeratorCancellation] CancellationToken stop)
    {
        long? before = long.MaxValue;
        while (before is not null && count > 0)
        {
            AuditPageAnswer page = await staff.AuditLogAsync(before, actor, stop);
            foreach (AuditEntryAnswer entry in page.Items.TakeWhile(_ => count-- > 0))
            {
                yield return entry;
            }

            before = page.Before;
        }
    }

    /// <summary>Prints an array with one entry on each line, page by page.</summary>
    private static async Task WriteJsonAsync(IAsyncEnumerable<AuditEntryAnswer> entries)
    {
        string separator = "\n";
        Console.Write("[");
        await foreach (AuditEntryAnswer entry in entries)
        {
            Console.Write(
                separator + JsonSerializer.Serialize(entry, ControlJson.Default.AuditEntryAnswer));
            separator = ",\n";
        }

        Console.WriteLine("\n]");
    }

    private static async Task WriteTableAsync(
        IAsyncEnumerable<AuditEntryAnswer> entries, CancellationToken stop)
    {
        List<AuditEntryAnswer> all = await entries.ToListAsync(stop);
        if (all.Count == 0)
        {
            Console.WriteLine("The audit log has no matching entries.");
            return;
        }

        CardOutput.WriteTable(
            ["time", "actor", "action", "result", "subject"],
            all.Select(each => new[]
            {
                Display.Second(new Timestamp(each.Time.ToUnixTimeMilliseconds())),
                each.Actor,
                each.Action,
                each.Status is { } status ? $"{status}" : "unknown",
                TransactionId().Replace(each.Subject ?? "", "$1"),
            }));
    }

    [GeneratedRegex(@"\b([0-9a-f]{8})[0-9a-f]{56}\b")]
    private static partial Regex TransactionId();
}
