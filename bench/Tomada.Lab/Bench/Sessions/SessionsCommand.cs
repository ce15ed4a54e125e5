using System.CommandLine;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Lab.Bench.Operations;
using Tomada.Ocpp;

namespace Tomada.Lab.Bench.Sessions;

/// <summary><c>tomada bench sessions</c>: whole sessions on three aged nodes.</summary>
internal sealed class SessionsCommand
{
    private readonly Option<int> _rate = BenchCommand.Number(
        "--rate", 35, 0, 200, "Sessions that start each second, or 0 for idle nodes");

    private readonly Option<int> _seconds = BenchCommand.Number(
        "--seconds", 60, 1, BenchOptions.SecondsMax, "Seconds measured");

    private readonly Option<int> _warmup = BenchCommand.Number(
        "--warmup", 30, 0, BenchOptions.SecondsMax, "Seconds of full load before that");

    private readonly Option<int> _ocpp = BenchCommand.Number(
        "--ocpp", 20, 0, 100, "Percentage of card sessions at OCPP charging stations");

    private readonly Option<int> _reserved = BenchCommand.Number(
        "--reserved", 10, 0, 100, "Percentage of reserved trips, as far as --ocpp leaves room");

    private readonly Option<int> _minute = BenchCommand.Number(
        "--minute-ms", 1_000, 20, 60_000, "Real milliseconds for each minute of a session");

    private readonly Option<int> _otherReadings = BenchCommand.Number(
        "--other-readings", 3, 1, SessionsOptions.Minutes,
        "Readings of each OCPI session and reserved trip");

    private readonly Option<int> _stations = BenchCommand.Number(
        "--stations", 500, 1, OcppLimits.ChargersMax, "OCPP charging stations for card sessions");

    private readonly Option<int> _agedTransactions = BenchCommand.Number(
        "--aged-transactions", AgedStation.TransactionsMax, 0, AgedStation.TransactionsMax,
        "Earlier transactions of each of these stations");

    private readonly Option<int> _agedSessions = BenchCommand.Number(
        "--aged-sessions", 100_000, 0, 10_000_000, "Earlier sessions of their CPO and of the eMSP");

    private readonly Option<FileInfo> _program = BenchCommand.Program();

    private readonly Option<FileInfo> _baseline = BenchCommand.ProgramFile(
        "--baseline", "The program of a second network, which is measured afterwards.");

    private readonly Option<FileInfo?> _json = BenchCommand.Json();

    private readonly Option<bool> _keep =
        new("--keep") { Description = "Keep the data and logs, and print their path." };

    private readonly CentralSystemOptions _central = new();
    private readonly OperationOptions _operations = new();

    public static Command Create() => new SessionsCommand().Build();

    private static Criterion Compare(Criterion own, Criterion? other) => other is null
        ? own
        : own with
        {
            Peer = $"{BenchReport.Number(other.Measured)} {other.Unit}",
            Ratio = other.Measured > 0 ? Math.Round(own.Measured / other.Measured, 3) : null,
        };

    private Command Build()
    {
        Command command = new(
            "sessions",
            "Measure whole OCPP, OCPI and reserved sessions, and check their totals.\n\n"
            + $"{OperationOptions.Help}\n\n{CentralSystemOptions.Help}")
        {
            _rate, _seconds, _warmup, _ocpp, _reserved, _minute, _otherReadings, _stations,
            _agedTransactions, _agedSessions, _program, _baseline, _json, _keep,
            _central.Url, _central.Processes, _central.Heartbeat,
        };
        _operations.AddTo(command, shared: [_program, _baseline, _json, _keep]);
        command.Validators.Add(result => _central.Validate(result, _ocpp, _program, _baseline));
        command.SetAction((parsed, stop) =>
        {
            if (_operations.Read(parsed) is { } bench)
            {
                return BenchRun.InFolderAsync(
                    parsed.GetValue(_keep), folder => TimeAsync(parsed, bench, folder, stop), stop);
            }

            SessionsOptions options = Read(parsed);
            if (_central.Read(parsed) is { } central)
            {
                BenchRun.WidenRedirectedOutput();
                return MeasureAsync(parsed, new CentralSystemBench(central, options), stop);
            }

            return Task.Run(
                () => BenchRun.InFolderAsync(
                    parsed.GetValue(_keep), folder => RunAsync(parsed, options, folder, stop),
                    stop),
                CancellationToken.None);
        });
        return command;
    }

    private SessionsOptions Read(ParseResult parsed)
    {
        int ocpp = parsed.GetValue(_central.Url) is null ? parsed.GetValue(_ocpp) : 100;
        SessionsOptions options = new(
            parsed.GetValue(_rate), TimeSpan.FromSeconds(parsed.GetValue(_seconds)),
            TimeSpan.FromSeconds(parsed.GetValue(_warmup)), ocpp,
            Math.Min(parsed.GetValue(_reserved), 100 - ocpp),
            TimeSpan.FromMilliseconds(parsed.GetValue(_minute) * SessionsOptions.Minutes),
            parsed.GetValue(_otherReadings), parsed.GetValue(_stations),
            parsed.GetValue(_agedTransactions), parsed.GetValue(_agedSessions));
        int needed = options.EvsesFor(SessionKind.Ocpp);
        return options.Stations >= needed ? options : throw new UserException(
            ExitCodes.Usage,
            $"This load needs {needed} charging stations, but --stations is {options.Stations}. "
            + "Raise it, or lower --rate.");
    }

    private async Task<int> RunAsync(
        ParseResult parsed, SessionsOptions options, string folder, CancellationToken stop)
    {
        List<Criterion> results =
            await SessionsBench.RunAsync(options, parsed.GetValue(_program), folder, stop);
        int exitCode = Report(parsed, results);
        if (parsed.GetValue(_baseline) is { } baseline)
        {
            string own = Directory.CreateDirectory(Path.Combine(folder, Rounds.Baseline)).FullName;
            List<Criterion> other = await SessionsBench.RunAsync(options, baseline, own, stop);
            results =
            [
                .. results.Select(each => Compare(each, other.Find(x => x.Id == each.Id))),
                .. other.Where(each => each.FailsRun)
                    .Select(each => each with { Id = $"{Rounds.Baseline}-{each.Id}" }),
            ];
            exitCode = Report(parsed, results);
        }

        return exitCode;
    }

    private async Task<int> TimeAsync(
        ParseResult parsed, OperationsBench bench, string folder, CancellationToken stop)
    {
        List<Criterion> results = await bench.RunAsync(
            folder, parsed.GetValue(_program), parsed.GetValue(_baseline), stop);
        return Finish(parsed, results);
    }

    private async Task<int> MeasureAsync(
        ParseResult parsed, CentralSystemBench bench, CancellationToken stop) =>
        Report(parsed, await bench.RunAsync(stop));

    /// <summary>Prints the results, and returns the exit code.</summary>
    private int Report(ParseResult parsed, List<Criterion> results)
    {
        BenchReport.PrintCriteria(
            AnsiConsole.Console, results, showsAll: true,
            parsed.GetValue(_central.Url)?.Authority ?? "Tomada");
        return Finish(parsed, results);
    }

    /// <summary>Writes the results to their file, and returns the exit code.</summary>
    private int Finish(ParseResult parsed, List<Criterion> results)
    {
        bool hasPassed = !results.Exists(each => each.FailsRun);
        BenchRun.Say(BenchReport.Machine());
        if (parsed.GetValue(_json) is { } json)
        {
            CriteriaFile.Write(json.FullName, results, hasPassed, "bench sessions");
        }

        return hasPassed ? ExitCodes.Passed : ExitCodes.Failed;
    }
}
