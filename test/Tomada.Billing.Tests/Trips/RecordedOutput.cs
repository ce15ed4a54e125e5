using System.Threading.Channels;
using Spectre.Console;
using Spectre.Console.Rendering;
using Tomada.Demo.Cars;
using Tomada.Devices;

namespace Tomada.Billing.Tests.Trips;

/// <summary>Keeps what is shown as text.</summary>
internal sealed class RecordedOutput : ICarOutput
{
    private readonly Channel<string> _unread = Channel.CreateUnbounded<string>();

    public List<string> Shown { get; } = [];

    /// <summary>Reads on until a text is shown that contains this part.</summary>
    public async Task FirstAsync(string part) => await _unread.Reader.ReadAllAsync()
        .FirstAsync(each => each.Contains(part, StringComparison.Ordinal));

    public void Show(IRenderable what)
    {
        using StringWriter text = new();
        IAnsiConsole console = AnsiConsole.Create(
            new() { Ansi = AnsiSupport.No, Out = new AnsiConsoleOutput(text) });
        console.Profile.Width = 200;
        console.Write(what);
        lock (Shown)
        {
            Shown.Add(text.ToString().Trim());
        }

        _unread.Writer.TryWrite(text.ToString());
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
