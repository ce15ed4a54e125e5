using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Audit;

/// <summary>The command that verifies a state record.</summary>
internal static class StateCommand
{
    public static Command Create()
    {
        Argument<FileInfo> file = AuditOptions.File(
            "A response of /v1/state or /v1/archive, or a StateReceipt.");
        Option<FileInfo> policy = new("--policy")
        {
            Description = "A file with the trusted keys and the quorum (C2SP tlog-policy).",
            Required = true,
        };
        Option<string?> table = new("--table")
        {
            Description = "The table of the expected record (spec/encoding.md). Needs --key.",
        };
        Option<string?> key = new("--key")
        {
            Description = "The key of the expected record: an id, or any other key as JSON.",
        };
        Option<FileInfo?> json = AuditOptions.Json();
        Command command = new("verify-state", """
            Verify a state record, or its absence, after a block.

            Pass --table and --key to check that the proof is for the record that you expect, and
            to print the record as JSON.

            Example: tomada audit verify-state state.json --policy mirror/policy
            """)
        {
            file, policy, table, key, json,
        };
        command.SetAction(parsed =>
        {
            (Table? rows, Digest? path) = Row(parsed.GetValue(table), parsed.GetValue(key));
            AuditReport report = StateCheck.Run(
                AuditOptions.Read(parsed.GetRequiredValue(file)),
                AuditOptions.ReadPolicy(parsed.GetRequiredValue(policy)),
                out ProvenAnswer? proven,
                path);
            if (proven is not null)
            {
                Console.Out.WriteLine(Sentence(proven, rows, path));
            }

            return AuditOutput.End(
                "audit verify-state", report, parsed.GetValue(json), "the proof is valid");
        });
        return command;
    }

    private static (Table? Rows, Digest? Path) Row(string? table, string? key)
    {
        if (table is null && key is null)
        {
            return (null, null);
        }

        if (table is null || key is null)
        {
            throw UserException.Usage("Pass both --table and --key, or neither.");
        }

        Table[] all = [.. Tables.All.Where(each => each.IsProven)];
        Table rows = all.FirstOrDefault(each => each.Name == table)
            ?? throw UserException.Usage(
                $"Unknown table '{table}'. Set --table to one of: "
                    + $"{string.Join(", ", all.Select(each => each.Name))}.");
        return rows.TryPathOf(key, out Digest path)
            ? (rows, path)
            : throw UserException.Usage(
                $"Invalid key '{key}'. Set --key to {rows.KeyAllowed}.");
    }

    private static string Sentence(ProvenAnswer proven, Table? rows, Digest? path)
    {
        StateAnswer answer = proven.Answer;
        string what = proven.Archived is { } archived
            ? $"{Describe(archived.Decode(), rows, path)}\n"
                + $"Source: archive batch {archived.Batch}, position {archived.Position}"
            : Describe(rows, answer.Value);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"""
            Block:  {proven.Seal.Height}, at {Display.Time(proven.Seal.Time)}
            Path:   {path ?? answer.Path}
            Record: {what}
            Signed: {AuditOutput.NamesOf(proven.Cosigners, proven.Head)}
            """);
    }

    private static string Describe(ArchivedRecord record, Table? rows, Digest? path) =>
        path is { } row
            ? Describe(rows, ArchivedRows.Find(record, row))
            : JsonElement.Parse(ArchivedRecord.Codec.EncodeJson(record)).GetRawText();

    private static string Describe(Table? rows, byte[]? value) =>
        value is null ? "does not exist" : Json(rows, value) ?? Convert.ToHexStringLower(value);

    private static string? Json(Table? rows, byte[] value)
    {
        using MemoryStream text = new();
        using (Utf8JsonWriter json = new(text))
        {
            if (rows is null || !rows.TryWriteJson(json, value))
            {
                return null;
            }
        }

        return Encoding.UTF8.GetString(text.ToArray());
    }
}
