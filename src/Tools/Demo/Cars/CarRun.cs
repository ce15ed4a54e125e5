using System.CommandLine.Parsing;
using System.Globalization;
using Spectre.Console;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives.Encoding;

namespace Tomada.Demo.Cars;

/// <summary>The options of the car shell.</summary>
/// <param name="Config">The car.</param>
/// <param name="Script">A file of commands, or "-"; null for interactive input.</param>
/// <param name="IsEvents">Whether it prints JSON lines.</param>
/// <param name="Json">The file for the results, if any.</param>
/// <param name="Timeout">How long a script waits to connect, in wall time.</param>
public sealed record CarRunOptions(
    CarConfig Config, string? Script, bool IsEvents, FileInfo? Json, TimeSpan Timeout);

/// <summary>Reads commands line by line, and runs them.</summary>
public sealed class CarRun
{
    /// <summary>Commands that work without a connection.</summary>
    private static readonly string[] s_offline =
        ["receipts", "status", "soc", "help", "quit", "expect"];

    private static readonly string[] s_codes =
    [
        CarResult.Failed,
        CarResult.Usage,
        .. Enum.GetValues<ReplyCode>().Select(each => EnumNames.UpperSnake(each.ToString())),
    ];

    private readonly CarRunOptions _options;
    private readonly ICarOutput _output;
    private readonly bool _isTerminal;
    private readonly List<CarLineResult> _results = [];
    private readonly CarGrammar _grammar;
    private CarShell _shell = null!;
    private TextReader _lines = Console.In;
    private string _offline = "no response";
    private CancellationToken _stop;
    private int _number;
    private bool _hasConnected;

    public CarRun(CarRunOptions options)
    {
        _options = options;
        _isTerminal = options.Script is null && !options.IsEvents
            && !Console.IsInputRedirected && !Console.IsOutputRedirected;
        _output = options.IsEvents
            ? new CarEventOutput()
            : new CarScreen(TextLayout.OpenConsole(), _isTerminal, () => _shell.Car.Trip);
        _grammar = new CarGrammar(() => _shell, AskAsync);
    }

    /// <summary>Whether it ended with <c>quit</c> rather than at the end of input.</summary>
    public bool IsQuit => _grammar.IsQuit;

    private bool IsScript => _options.Script is not null;

    private bool CanAsk => !IsScript && !_options.IsEvents;

    /// <summary>Runs the shell, and returns the exit code.</summary>
    public async Task<int> RunAsync(CancellationToken stop)
    {
        // Standard input is never disposed: that would wait for a read that may never end.
        using StreamReader? script = OpenScript();
        _lines = script ?? Console.In;
        _stop = stop;
        await using CarClient car = SwitchOn();
        _shell = new CarShell(_options.Config, car, _output, IsScript);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = car.RunAsync(ending.Token);
        try
        {
            await BeginAsync(stop);
            bool passed = await WorkAsync(stop);
            CarLineResult.Write(_options.Json, passed, _results);
            return passed ? ExitCodes.Passed : ExitCodes.Failed;
        }
        finally
        {
            await ending.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private CarClient SwitchOn()
    {
        try
        {
            return new CarClient(_options.Config.ToOptions(), new EventSink(this));
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration(
                $"Cannot use the car's folder {_options.Config.Folder}: {refused.Message} Set "
                + "'folder' in the car's file to a writable directory.");
        }
    }

    private StreamReader? OpenScript()
    {
        try
        {
            return _options.Script is null or "-" ? null : File.OpenText(_options.Script);
        }
        catch (Exception missing) when (missing is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration($"Cannot read the script: {missing.Message}");
        }
    }

    /// <summary>Reports Ready: to a program once connected, and to a person at once.</summary>
    private async Task BeginAsync(CancellationToken stop)
    {
        if (_options.IsEvents)
        {
            await ConnectAsync(stop);
        }

        if (!IsScript)
        {
            _output.Ready(_options.Config.Id);
        }

        if (CanAsk && _shell.Car.Open is not null)
        {
            AnsiConsole.WriteLine(
                "The last reservation request has no reply yet. Type 'reserve again' to get it.");
        }
    }

    /// <summary>Connects, and repeats a request that the last run left unanswered.</summary>
    private async Task ConnectAsync(CancellationToken stop)
    {
        if (_hasConnected)
        {
            return;
        }

        using CancellationTokenSource limit =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(_options.Timeout);
        try
        {
            await _shell.Car.WaitForNetworkAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw UserException.Unreachable(
                $"Cannot connect to the broker at {_options.Config.Broker} within "
                + $"{_options.Timeout.TotalSeconds:F0} s: {CarText.Offline(_offline).TrimEnd('.')}"
                + ". Check that the node is running, and 'broker' in the car's file.");
        }

        _hasConnected = true;
        if (_shell.Car.Open is not null)
        {
            string[] again = ["reserve", "again"];
            _output.Answer("reserve", await _grammar.RunAsync(again, stop));
        }
    }

    /// <summary>Runs the input. Only a script stops and fails at a failed line.</summary>
    private async Task<bool> WorkAsync(CancellationToken stop)
    {
        while (!_grammar.IsQuit && await NextLineAsync(stop) is { } line)
        {
            _number++;
            string[] words = [.. CommandLineParser.SplitCommandLine(WithoutComment(line))];
            if (words.Length == 0)
            {
                continue;
            }

            CarLineResult result = await OneAsync(line.Trim(), words, stop);
            _results.Add(result);
            if (IsScript && !result.IsPassed)
            {
                string where = _options.Script == "-" ? "line" : $"{_options.Script}:";
                Console.Error.WriteLine(string.Create(
                    CultureInfo.InvariantCulture,
                    $"tomada car: {where} {_number}: {line.Trim()}: {result.Why}"));
                return false;
            }
        }

        return true;
    }

    private async Task<CarLineResult> OneAsync(
        string line, string[] words, CancellationToken stop)
    {
        string? expected = words is ["expect", var code, _, ..] && IsCode(code)
            ? code.ToUpperInvariant()
            : null;
        string[] command = expected is null ? words : words[2..];
        if (IsScript && !s_offline.Contains(command[0]))
        {
            await ConnectAsync(stop);
        }

        long began = TimeProvider.System.GetTimestamp();
        CarResult result = await _grammar.RunAsync(command, stop);
        bool isKnown = result.Code != CarResult.Usage || expected == CarResult.Usage;
        _output.Answer(isKnown ? command[0] : "", result);
        return new CarLineResult(
            _number,
            line,
            command[0],
            result,
            expected,
            TimeProvider.System.GetElapsedTime(began));
    }

    /// <summary>Whether a word is a result code.</summary>
    private static bool IsCode(string text) => s_codes.Contains(text.ToUpperInvariant());

    private static string WithoutComment(string line)
    {
        int at = line.IndexOf('#', StringComparison.Ordinal);
        return at < 0 || (at > 0 && line[at - 1] != ' ') ? line : line[..at];
    }

    private async Task<string?> NextLineAsync(CancellationToken stop)
    {
        if (CanAsk)
        {
            AnsiConsole.Markup(
                $"[bold]{Markup.Escape(_options.Config.Id)}[/] "
                + $"{CarText.Percent(_shell.Car.SocPermille)} > ");
        }

        return await ReadLineAsync(stop);
    }

    private async Task<string?> ReadLineAsync(CancellationToken stop)
    {
        // A read from the console cannot be canceled, so it runs on a thread of its own.
        string? line = await Task.Run(_lines.ReadLine, stop).WaitAsync(stop);
        if (CanAsk && (line is null || Console.IsInputRedirected))
        {
            // Only a terminal echoes its input.
            AnsiConsole.WriteLine(line ?? "");
        }

        return line;
    }

    private async Task<string?> AskAsync(string question, string? known)
    {
        if (!CanAsk)
        {
            return known;
        }

        if (_isTerminal)
        {
            TextPrompt<string> prompt = new(Markup.Escape(question));
            return await AnsiConsole.PromptAsync(
                known is null ? prompt : prompt.DefaultValue(known), _stop);
        }

        AnsiConsole.Write(known is null ? $"{question} " : $"{question} [{known}] ");
        string? line = await ReadLineAsync(_stop);
        return string.IsNullOrWhiteSpace(line) ? known : line.Trim();
    }

    /// <summary>Receives the car's events.</summary>
    private sealed class EventSink(CarRun run) : IProgress<CarEvent>
    {
        public void Report(CarEvent value)
        {
            switch (value)
            {
                case CarEvent.Offline offline:
                    run._offline = offline.Why;
                    break;
                case CarEvent.ReservationChanged changed:
                    run._shell.Trips.Update(changed.Reservation);
                    break;
                case CarEvent.LegBroken broken:
                    run._shell.Trips.Broken = broken.Broken;
                    break;
            }

            run._output.Report(value);
        }
    }
}
