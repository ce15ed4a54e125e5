using System.Globalization;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;

namespace Tomada.Demo.Scenario;

/// <summary>Prints the demo as a story, followed by a table of results. Thread-safe.</summary>
internal sealed class DemoDisplay(IAnsiConsole console)
{
    private const string Indent = "  ";
    private const int TitleColumns = 52;
    private const int ValueColumns = 10;

    private readonly Lock _gate = new();
    private bool _hasChapter;

    public void Chapter(string title)
    {
        lock (_gate)
        {
            if (_hasChapter)
            {
                console.WriteLine();
            }

            _hasChapter = true;
            console.MarkupLine($"[bold]{Markup.Escape(title)}[/]");
        }
    }

    public void Step(string text) => Write(Indent, text);

    public void Notice(string text) => Write(Indent, text, "grey");

    public void Check(Criterion criterion) =>
        Write(criterion.FailsRun ? "[red]✗[/] " : "[green]✓[/] ", criterion.Detail);

    /// <summary>Prints a link or a command on one line, so that it can be copied.</summary>
    public void Copyable(string text)
    {
        lock (_gate)
        {
            console.Profile.Out.Writer.WriteLine($"{Indent}{Indent}{text}");
        }
    }

    public void Route(PlanBody plan, DemoWorld world)
    {
        Row("Stop", "Operator", "Charging", "Battery", "Energy", "Price");
        foreach (StopBody stop in plan.Stops)
        {
            Row(
                world.Data.TownOf(stop.Evse),
                world.Company(stop.Evse.Company).Name,
                $"{Display.Clock(stop.Arrival)} to {Display.Clock(stop.Departure)}",
                $"{stop.ArrivalSocPermille / 10}% to {stop.DepartureSocPermille / 10}%",
                CarText.Energy(stop.EnergyWh),
                stop.Price.ToString());
        }

        void Row(string town, string cpo, string time, string soc, string energy, string price) =>
            Copyable($"{town,-14} {cpo,-20} {time,-15} {soc,-11} {energy,8} {price,10}");
    }

    /// <summary>Prints the speeds and measurements, and the number of checks that passed.</summary>
    public void Summary(IReadOnlyList<Criterion> criteria, IReadOnlyList<DemoCheck> checks)
    {
        Chapter("Results");
        Row("", "Measured", "Target", "");
        foreach (Criterion each in criteria.Where(each => each.Title is not null)
            .OrderBy(each => each.Limit is null))
        {
            string limit = each.Limit is { } most ? Value(most, each.Unit) : "";
            Row(each.Title!, Value(each.Measured, each.Unit), limit, Verdict(each));
        }

        Step($"{checks.Count(each => !each.Criterion.FailsRun)} of {checks.Count} checks passed.");
        if (criteria.Where(each => each.FailsRun).ToArray() is [_, ..] failed)
        {
            Step($"Failed: {string.Join(", ", failed.Select(each => each.Id))}. "
                + DemoWorld.KeepAdvice);
        }

        if (criteria.Any(each => !each.Passed && each.IsAdvisory))
        {
            Step("A missed speed target usually means a busy machine. It fails the demo only "
                + "with --strict.");
        }

        void Row(string title, string measured, string limit, string verdict) => console.MarkupLine(
            $"{Indent}{title,-TitleColumns}{measured,ValueColumns}{limit,ValueColumns}  {verdict}"
                .TrimEnd());
    }

    private static string Verdict(Criterion criterion) => criterion switch
    {
        { Limit: null } => "",
        { Passed: true } => "[green]ok[/]",
        { IsAdvisory: true } => "[yellow]slow[/]",
        _ => "[red]FAIL[/]",
    };

    private static string Value(double value, string unit) => unit == "ms"
        ? string.Create(CultureInfo.InvariantCulture, $"{value / 1_000:F2} s")
        : string.Create(CultureInfo.InvariantCulture, $"{value:F0} {unit}");

    /// <param name="mark">Two columns of markup before the first line.</param>
    /// <param name="text">Wrapped to the console's width.</param>
    /// <param name="style">The style of the text.</param>
    private void Write(string mark, string text, string style = "default")
    {
        int columns = Math.Min(console.Profile.Width, TextLayout.Columns) - Indent.Length;
        lock (_gate)
        {
            foreach (string line in TextLayout.Wrap(text, columns))
            {
                console.MarkupLine($"{mark}[{style}]{Markup.Escape(line)}[/]");
                mark = Indent;
            }
        }
    }
}
