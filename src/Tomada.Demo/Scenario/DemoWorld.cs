using System.Security.Cryptography;
using System.Text.Json;
using Spectre.Console;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>What every step of the demo works with.</summary>
public sealed class DemoWorld(DemoOptions options, DemoDisplay display, string folder)
{
    private const int RedirectedColumns = 200;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(50);
    private readonly List<Criterion> _criteria = [];

    public DemoOptions Options => options;

    /// <summary>It runs for hours: nothing of what its stations say is kept.</summary>
    public bool IsLasting { get; init; }

    public DemoDisplay Display => display;

    public DemoPages Pages => field ??= new DemoPages(this);

    public string Folder => folder;

    public string Cables { get; } = Path.Combine(folder, "cables");

    public DemoData Data { get; } = DemoData.Load();

    /// <summary>
    /// From submitting a transaction until its block is known to who submitted it.
    /// </summary>
    public Latencies Decisions { get; } = new();

    public DemoCompany A { get; } = new(CompanyId.Parse("br-aaa"), "Aratu Energia", folder);

    public DemoCompany B { get; } = new(CompanyId.Parse("br-bbb"), "Baobá Recarga", folder);

    public DemoCompany C { get; } = new(CompanyId.Parse("br-ccc"), "Caatinga Mobilidade", folder);

    public IReadOnlyList<DemoCompany> Companies => [A, B, C];

    public IReadOnlyList<Criterion> Criteria => _criteria;

    public bool Passed => _criteria.TrueForAll(each => each.Passed);

    /// <summary>Stations' events, as their processes tell them.</summary>
    public List<JsonElement> StationEvents { get; } = [];

    /// <summary>In a new folder below the machine's temporary one.</summary>
    /// <param name="name">What is run.</param>
    /// <param name="options">How.</param>
    /// <param name="isLasting">Whether it runs for hours.</param>
    public static DemoWorld Create(string name, DemoOptions options, bool isLasting = false)
    {
        if (Console.IsOutputRedirected)
        {
            // A file or pipe has no width; tables that wrap at 80 columns are hard to read.
            AnsiConsole.Profile.Width = RedirectedColumns;
        }

        string folder = MakeFolder(name);
        DemoWorld world = new(options, new DemoDisplay(AnsiConsole.Console), folder)
        {
            IsLasting = isLasting,
        };
        Directory.CreateDirectory(world.Cables);
        return world;
    }

    /// <summary>
    /// The usual rules with another clock. Owners have as long to answer as on a slow one, as far
    /// as the rules can say it.
    /// </summary>
    public static SetRules RulesAt(int factor, int version) => new(Rules.Default with
    {
        Version = version,
        ClockFactor = factor,
        DecisionMaxMs = Math.Min(Rules.DecisionMostMs, Rules.Default.DecisionMaxMs * factor),
    });

    private static string MakeFolder(string name)
    {
        string folder = Path.Combine(
            Path.GetTempPath(),
            $"tomada-{name}-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4))}");
        try
        {
            return Directory.CreateDirectory(folder).FullName;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration(
                $"{refused.Message} TMPDIR can name a folder that may be written to.");
        }
    }

    /// <summary>Stops every process, and removes the folder unless it shall be kept.</summary>
    public async Task EndAsync()
    {
        await Task.WhenAll(Companies.Select(company => company.DisposeAsync().AsTask()));
        if (options.KeepFolder)
        {
            await Console.Error.WriteLineAsync($"Kept: {folder}");
        }
        else
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    public void Prove(Criterion criterion)
    {
        _criteria.Add(criterion);
        display.Proven(criterion);
    }

    /// <summary>
    /// Looks again and again until it is so; how long that may take is the watchdog's.
    /// </summary>
    public async Task<T> UntilAsync<T>(
        string what, Func<Task<T>> look, Func<T, bool> isSo, CancellationToken stop)
    {
        try
        {
            while (true)
            {
                foreach (DemoCompany company in Companies)
                {
                    company.RequireRunning();
                }

                T seen = await look();
                if (isSo(seen))
                {
                    return seen;
                }

                await Task.Delay(s_poll, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            display.Step($"stopped while waiting for: {what}");
            throw;
        }
    }

    public async Task<StatusAnswer[]> StatusesAsync(CancellationToken stop) =>
        await Task.WhenAll(Companies.Select(company => company.Control.StatusAsync(stop)));

    /// <summary>Reads a station process's lines for as long as it runs.</summary>
    public async Task CollectAsync(ChildProcess stations)
    {
        await foreach (string line in stations.Lines.ReadAllAsync())
        {
            using JsonDocument document = JsonDocument.Parse(line);
            lock (StationEvents)
            {
                StationEvents.Add(document.RootElement.Clone());
            }
        }
    }

    /// <summary>A trip as a company's public API shows it.</summary>
    public static async Task<JsonElement> TripAsync(
        DemoCompany company, string trip, CancellationToken stop) =>
        await company.Public.GetAsync($"/v1/trips/{trip}", stop)
        ?? throw UserException.Failed($"{company.Id} does not know trip {trip}");
}
