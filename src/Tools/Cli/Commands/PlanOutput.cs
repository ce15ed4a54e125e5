using System.Collections.Immutable;
using System.Diagnostics;
using System.Text.Json;
using Spectre.Console;
using Tomada.Cli.Import;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Import;
using Tomada.Node.Handlers.Plans;
using Tomada.Routing;

namespace Tomada.Cli.Commands;

/// <summary>Prints plans and writes them as JSON.</summary>
internal static class PlanOutput
{
    /// <summary>Explains why there is no plan; null if there is one.</summary>
    public static string? WhyNot(PlanResult result) => result switch
    {
        PlanResult.Found => null,
        PlanResult.InvalidQuery invalid => $"{invalid.Field}: {invalid.Why}",
        PlanResult.NoRoad none =>
            $"no road leads from {none.From} to {none.To}. Check the places and --roads.",
        PlanResult.NoPlan none => RoutePlanning.Explain(none),
        PlanResult.SearchTooLarge =>
            "the trip has too many possible plans. Plan it in shorter parts.",
        _ => throw new UnreachableException(result.GetType().Name),
    };

    public static void Show(OfflineWorld world, ImmutableArray<PlanBody> plans)
    {
        ReportOutput.WriteCounts("Skipped", world.LeftOut);
        if (plans.IsEmpty)
        {
            return;
        }

        TextLayout.OpenConsole().Write(CarTables.Plans(plans));
        if (plans[0].Stops.IsEmpty)
        {
            AnsiConsole.WriteLine("The best plan needs no stop.");
            foreach (string note in CarText.Notes(plans[0]))
            {
                AnsiConsole.WriteLine(note);
            }

            return;
        }

        AnsiConsole.WriteLine();
        AnsiConsole.Write(CarTables.Stops(plans[0]));
    }

    public static void Write(
        FileInfo target,
        ImmutableArray<PlanBody> plans,
        string? why,
        IReadOnlyDictionary<string, int> leftOut)
    {
        using FileStream stream = target.Create();
        using Utf8JsonWriter json = new(stream, new JsonWriterOptions { Indented = true });
        json.WriteStartObject();
        json.WriteString("command", "plan");
        json.WriteBoolean("passed", why is null);
        json.WriteStartArray("results");
        json.WriteEndArray();
        json.WriteString("why", why);
        json.WriteStartObject("leftOut");
        foreach (var reason in RuleKeys.Group(leftOut, each => each.Key))
        {
            json.WriteNumber(reason.Key, reason.Sum(each => each.Value));
        }

        json.WriteEndObject();
        json.WritePropertyName("plans");
        JsonSerializer.SerializeToElement(new PlanReply(plans), PlanReply.Json)
            .GetProperty("plans").WriteTo(json);
        json.WriteEndObject();
    }
}
