using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Cli.Audit;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Demo.Trips;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada trip</c>: shows what happened to a trip.</summary>
internal static class TripCommand
{
    private static readonly JsonSerializerOptions s_indented =
        new(JsonSerializerDefaults.Web) { WriteIndented = true };

    public static Command Create() => new(
        "trip", "Show what happened to a trip and what it cost.")
    {
        ExplainTrip.Create(), Timeline(), JourneyCommand.Create(),
    };

    public static Argument<TripId> Trip() => new("trip")
    {
        Description = "The trip's id: 64 hexadecimal digits.",
        CustomParser = result => OptionValue.Parse(result, text => new TripId(Digest.Parse(text))),
    };

    private static Command Timeline()
    {
        Argument<TripId> trip = Trip();
        Option<DirectoryInfo> data = Options.Data();
        Option<Language> language = AuditOptions.Lang();
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also write the events to this file as JSON.",
        };
        Command command = new("timeline", """
            List every event of a trip as this company's node saw it.

            The list combines ledger entries, messages from the company's own devices, and the
            node's steps in between, in local time. It never contains a plug secret. The node must
            be running.

            Example: tomada trip timeline --data aratu TRIP
            """)
        {
            trip, data, language, json,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            TripId id = parsed.GetRequiredValue(trip);
            TimelineAnswer answer = await control.TimelineAsync(id, stop);
            Language spoken = parsed.GetRequiredValue(language);
            string[] sentences =
                [.. answer.Events.Select(each => TimelineTexts.Describe(id, each, spoken))];
            for (int i = 0; i < sentences.Length; i++)
            {
                TimelineEvent each = answer.Events[i];
                string who = each.Source == "LEDGER"
                    ? string.Create(CultureInfo.InvariantCulture, $"entry {each.Index}")
                    : each.Device ?? answer.Company;
                string sentence = sentences[i]
                    .Replace(id.ToString(), CarText.Short(id), StringComparison.Ordinal);
                TextLayout.WriteLine(
                    $"{who}: {sentence}", $"{Display.Second(Timestamp.Parse(each.At))}  ");
            }

            TextLayout.WriteLine(TimelineTexts.End(answer, spoken));
            if (parsed.GetValue(json) is { } file)
            {
                await File.WriteAllTextAsync(file.FullName, Write(answer, sentences), stop);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static string Write(TimelineAnswer answer, string[] sentences)
    {
        JsonObject json = JsonSerializer.SerializeToNode(
            answer, ControlJson.Default.TimelineAnswer)!.AsObject();
        JsonArray events = json["events"]!.AsArray();
        for (int i = 0; i < sentences.Length; i++)
        {
            events[i]!["sentence"] = sentences[i];
        }

        return new JsonObject
        {
            ["command"] = "trip timeline",
            ["passed"] = true,
            ["results"] = new JsonArray(new JsonObject
            {
                ["id"] = "events",
                ["measured"] = sentences.Length,
                ["limit"] = null,
                ["unit"] = "events",
                ["peer"] = null,
                ["ratio"] = null,
                ["pass"] = true,
            }),
            ["timeline"] = json,
        }.ToJsonString(s_indented);
    }
}
