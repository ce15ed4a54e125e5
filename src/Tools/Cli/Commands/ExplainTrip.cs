using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Api.Public;
using Tomada.Cli.Audit;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Trips;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada trip explain</c>: summarizes a trip in a few sentences.</summary>
internal static class ExplainTrip
{
    /// <summary>The width of a stop's number, such as "  1. ".</summary>
    private const int StopIndent = 5;

    internal static JsonSerializerOptions Json =>
        field ??= new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            WriteIndented = true,
            TypeInfoResolver = ExplainTripJson.Default,
            Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
            Converters =
            {
                UpperSnake<TripState>(), UpperSnake<LegState>(), UpperSnake<RefusalReason>(),
                UpperSnake<ReasonCode>(), UpperSnake<BreakReason>(),
            },
        }.WithTextConverters();

    public static Command Create()
    {
        Argument<TripId> trip = TripCommand.Trip();
        Option<DirectoryInfo?> data = new("--data")
        {
            Description = "Query the running node in this data directory.",
        };
        Option<Uri?> node = new("--node")
        {
            Description = "Query the node at this URL instead, such as http://127.0.0.1:8080.",
            CustomParser = Options.Address,
        };
        Option<Language> language = AuditOptions.Lang();
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also write the facts and totals to this file as JSON.",
        };
        Option<FileInfo?> token = ReaderCommands.TokenFile();
        Command command = new("explain", """
            Summarize a trip and its cost in a few sentences.

            The summary covers the request, each stop, any replacement trips, and the settlement.
            It uses only the ledger, so any member's node can answer.

            Examples:
              tomada trip explain TRIP --data aratu
              tomada trip explain TRIP --node http://127.0.0.1:8080 --lang pt
            """)
        {
            trip, data, node, token, language, json,
        };
        command.Validators.Add(given =>
        {
            if (given.GetResult(data) is null == given.GetResult(node) is null)
            {
                given.AddError("Give exactly one of --data DIR and --node URL.");
            }
        });
        command.SetAction(async (parsed, stop) =>
        {
            string? text = parsed.GetValue(token) is { } file ? ReaderToken.ReadFile(file) : null;
            using PublicClient client = parsed.GetValue(node) is { } address
                ? new PublicClient(address)
                {
                    GetToken = text is null ? null : _ => Task.FromResult(text),
                }
                : PublicClient.Open(parsed.GetValue(data)!.FullName);
            return await RunAsync(
                parsed.GetRequiredValue(trip),
                client,
                parsed.GetRequiredValue(language),
                parsed.GetValue(json),
                stop);
        });
        return command;
    }

    private static JsonStringEnumConverter<T> UpperSnake<T>()
        where T : struct, Enum => new(JsonNamingPolicy.SnakeCaseUpper);

    private static async Task<int> RunAsync(
        TripId trip, PublicClient node, Language spoken, FileInfo? json, CancellationToken stop)
    {
        ImmutableArray<TripFacts> trips = await new StoryReader(node, spoken).ReadAsync(trip, stop);
        TripStory story = TripStory.Tell(trips, spoken);
        foreach (string line in story.Lines)
        {
            int indent = line.StartsWith(' ') ? StopIndent : 0;
            TextLayout.WriteLine(line[indent..], line[..indent]);
        }

        if (json is not null)
        {
            await JsonFile.WriteAsync(
                json,
                new Written(
                    "trip explain", true, trip, spoken.Code, story.Lines, trips, story.Sums),
                Json.GetTypeInfo<Written>(),
                stop);
        }

        return ExitCodes.Passed;
    }

    /// <summary>What <c>--json</c> writes.</summary>
    internal sealed record Written(
        string Command,
        bool Passed,
        TripId Trip,
        string Language,
        ImmutableArray<string> Sentences,
        ImmutableArray<TripFacts> Trips,
        ImmutableArray<TripSum> Sums);
}

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ExplainTrip.Written))]
internal sealed partial class ExplainTripJson : JsonSerializerContext;
