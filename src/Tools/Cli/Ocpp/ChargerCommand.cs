using System.CommandLine;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Chargers;

namespace Tomada.Cli.Ocpp;

/// <summary>The parsed common arguments of a command for one charging station.</summary>
internal sealed record StationCall(
    ParseResult Parsed, string DataDirectory, string Charger, CancellationToken Stop)
{
    public ChargerControl Control => new(DataDirectory);
}

/// <summary>Builds the <c>tomada ocpp</c> commands that address one charging station.</summary>
internal static class ChargerCommand
{
    /// <summary>Builds a command that prints the station's response.</summary>
    public static Command Order(
        string name, string help, Symbol[] symbols,
        Func<StationCall, Task<ChargerResultAnswer>> order) =>
        Create(name, help, symbols, async call => Print(await order(call)));

    public static Command Create(
        string name, string help, Symbol[] symbols, Func<StationCall, Task<int>> run)
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = OcppCommand.ChargerArgument();
        Command command = new(name, help) { data, charger };
        symbols.OfType<Argument>().ToList().ForEach(command.Add);
        symbols.OfType<Option>().ToList().ForEach(command.Add);
        command.SetAction((parsed, stop) => run(new StationCall(
            parsed, parsed.GetRequiredValue(data).FullName, parsed.GetRequiredValue(charger),
            stop)));
        return command;
    }

    public static int Print(ChargerResultAnswer answer)
    {
        Console.WriteLine($"{answer.Charger}: {Printable(answer.Result)}");
        return answer.Accepted ? ExitCodes.Passed : ExitCodes.Failed;
    }

    /// <summary>Replaces control characters in a station's text.</summary>
    public static string Printable(string text) =>
        string.Concat(text.Select(each => char.IsControl(each) ? ' ' : each));

    public static Option<bool> Force() =>
        new("--force") { Description = "Do it even if a car is charging." };

    public static Option<FileInfo?> Json() =>
        new("--json") { Description = "Also write the list to this file as JSON." };

    public static Task WriteJsonAsync<T>(FileInfo? file, T answer, CancellationToken stop) =>
        file is null
            ? Task.CompletedTask
            : JsonFile.WriteAsync(
                file, answer, (JsonTypeInfo<T>)ControlJson.Default.GetTypeInfo(typeof(T))!, stop);
}
