using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.Audit;
using Tomada.Cli.Audit;
using Tomada.Cli.Trips;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada trip explain</c>: a trip as its driver would tell it.</summary>
internal static class ExplainTrip
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters =
        {
            new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseUpper),
            new TextConverterFactory(),
        },
    };

    public static Command Create()
    {
        Argument<TripId> trip = TripCommand.Trip();
        Option<DirectoryInfo?> data = new("--data")
        {
            Description = "The data directory of a company whose node runs on this machine.",
        };
        Option<Uri?> node = new("--node")
        {
            Description = "The public address of any company's node, as http://127.0.0.1:8080.",
            CustomParser = Options.Address,
        };
        Option<string> language = AuditOptions.Language();
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also writes the facts and the sums to this file, for programs.",
        };
        Command command = new("explain", """
            Tells a trip in a few sentences: what the driver asked for, what was promised, what
            happened at each stop, what took the place of what, and what it comes to in money.
            It needs the trip's id and the public address of one node, of any member; nothing of it
            is secret.
            Examples:
              tomada trip explain TRIP --data aratu
              tomada trip explain TRIP --node http://127.0.0.1:8080 --lang pt
            """)
        {
            trip, data, node, language, json,
        };
        command.Validators.Add(given =>
        {
            if (given.GetResult(data) is null == given.GetResult(node) is null)
            {
                given.AddError("Give --data DIR or --node URL: the node that is asked.");
            }
        });
        command.SetAction((parsed, stop) => RunAsync(
            parsed.GetRequiredValue(trip),
            parsed.GetValue(node)
                ?? PublicNode.Of(parsed.GetValue(data)!.FullName, "; --node URL asks another"),
            parsed.GetRequiredValue(language),
            parsed.GetValue(json),
            stop));
        return command;
    }

    private static async Task<int> RunAsync(
        TripId trip, Uri address, string language, FileInfo? json, CancellationToken stop)
    {
        using PublicNode node = new(address);
        Language spoken = AuditOptions.LanguageOf(language);
        ImmutableArray<TripFacts> trips = await new StoryReader(node, spoken).ReadAsync(trip, stop);
        TripStory story = TripStory.Tell(trips, spoken);
        foreach (string line in story.Lines)
        {
            Console.Out.WriteLine(line);
        }

        if (json is not null)
        {
            await JsonFile.WriteAsync(
                json,
                new Written("trip explain", true, trip, language, story.Lines, trips, story.Sums),
                (JsonTypeInfo<Written>)s_json.GetTypeInfo(typeof(Written)),
                stop);
        }

        return ExitCodes.Passed;
    }

    /// <summary>What <c>--json</c> writes.</summary>
    private sealed record Written(
        string Command,
        bool Passed,
        TripId Trip,
        string Language,
        ImmutableArray<string> Sentences,
        ImmutableArray<TripFacts> Trips,
        ImmutableArray<TripSum> Sums);
}
