using System.Text.Json;
using Spectre.Console.Rendering;
using Tomada.Devices;

namespace Tomada.Demo.Cars;

/// <summary>The output of the car shell, for a person or for a program.</summary>
public interface ICarOutput : IProgress<CarEvent>
{
    /// <summary>Announces that the shell accepts commands.</summary>
    void Ready(string car);

    /// <summary>Reports the result of a command.</summary>
    void Answer(string command, CarResult result);

    /// <summary>Shows a table or text. Programs get the same data in the result.</summary>
    void Show(IRenderable what);

    /// <summary>Shows help.</summary>
    void Help(string text);

    /// <summary>Reports that the company has received a request.</summary>
    void Pending(string command);

    /// <summary>Runs slow work, and shows what it is meanwhile.</summary>
    Task<T> WorkingAsync<T>(string what, Func<Task<T>> work);
}

/// <summary>Prints one JSON object per line, for programs.</summary>
internal sealed class CarEventOutput : ICarOutput
{
    private readonly EventLines<CarEvent> _events = new();

    public void Report(CarEvent value) => _events.Report(value);

    public void Ready(string car) => EventLines.Write("Ready", new ReadyLine(car));

    public void Answer(string command, CarResult result) => EventLines.Write(
        NameOf(command), new AnswerLine(result.Ok, result.Code, result.Why, result.Body));

    public void Show(IRenderable what)
    {
        // The result contains the same data.
    }

    public void Help(string text) => EventLines.Write("Help", new HelpLine(text));

    public void Pending(string command) => EventLines.Write("Pending", new PendingLine(command));

    public Task<T> WorkingAsync<T>(string what, Func<Task<T>> work) => work();

    private static string NameOf(string command) =>
        command.Length == 0 ? "Command" : char.ToUpperInvariant(command[0]) + command[1..];

    internal sealed record ReadyLine(string Id);

    internal sealed record AnswerLine(bool Ok, string Code, string? Why, JsonElement? Body);

    internal sealed record HelpLine(string Text);

    internal sealed record PendingLine(string Command);
}
