using Spectre.Console;
using Spectre.Console.Rendering;
using Tomada.Demo.Cars;

namespace Tomada.Devices.Tests;

/// <summary>Keeps what is shown as text.</summary>
internal sealed class RecordedOutput : ICarOutput
{
    public List<string> Shown { get; } = [];

    public void Show(IRenderable what)
    {
        using StringWriter text = new();
        IAnsiConsole console = AnsiConsole.Create(
            new() { Ansi = AnsiSupport.No, Out = new AnsiConsoleOutput(text) });
        console.Profile.Width = 200;
        console.Write(what);
        Shown.Add(text.ToString().Trim());
    }

    public Task<T> WorkingAsync<T>(string what, Func<Task<T>> work) => work();

    public void Report(CarEvent value)
    {
    }

    public void Ready(string car)
    {
    }

    public void Answer(string command, CarResult result)
    {
    }

    public void Help(string text)
    {
    }

    public void Pending(string command)
    {
    }
}
