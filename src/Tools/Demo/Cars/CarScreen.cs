using System.Globalization;
using Spectre.Console;
using Spectre.Console.Rendering;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>Prints for people: with colors and a status line on a terminal, else plain.</summary>
internal sealed class CarScreen(IAnsiConsole console, bool isTerminal, Func<KeptTrip?> trip)
    : ICarOutput
{
    private readonly Lock _gate = new();
    private StatusContext? _status;
    private bool _isOffline;

    public void Report(CarEvent value)
    {
        lock (_gate)
        {
            if (value is CarEvent.Passed or CarEvent.Charging)
            {
                Move(value);
            }
            else if (Describe(value) is { } text)
            {
                console.MarkupLine(text);
            }
        }
    }

    public void Ready(string car) => console.MarkupLine(
        "Type [bold]help[/] for a list of commands, or [bold]quit[/] to exit.");

    public void Answer(string command, CarResult result)
    {
        if (result.Ok)
        {
            return;
        }

        lock (_gate)
        {
            string name = command.Length == 0 ? "" : $"{Markup.Escape(command)}: ";
            console.MarkupLine(
                $"[red]{name}{result.Code}[/]: {Markup.Escape(result.Why ?? "no reason given")}");
            if (result.Advice is { } advice)
            {
                console.MarkupLine($"[grey]{Markup.Escape(advice)}[/]");
            }
        }
    }

    public void Show(IRenderable what) => console.Write(what);

    public void Help(string text) => console.WriteLine(text.TrimEnd());

    public void Pending(string command) => console.MarkupLine(
        $"[grey]The company has received the {Markup.Escape(command)} request…[/]");

    public async Task<T> WorkingAsync<T>(string what, Func<Task<T>> work)
    {
        if (!isTerminal)
        {
            console.WriteLine($"{what}…");
            return await work();
        }

        return await console.Status().StartAsync(Markup.Escape(what), async context =>
        {
            _status = context;
            try
            {
                return await work();
            }
            finally
            {
                _status = null;
            }
        });
    }

    /// <summary>Updates the status line, which only a terminal has.</summary>
    private void Move(CarEvent value)
    {
        if (_status is { } status)
        {
            status.Status(Markup.Escape(value switch
            {
                CarEvent.Passed each => string.Create(
                    CultureInfo.InvariantCulture,
                    $"{CarText.Percent(each.SocPermille)}, {each.Place}, "
                    + $"{each.RemainingM / 1000} km left"),
                CarEvent.Charging each => string.Create(
                    CultureInfo.InvariantCulture,
                    $"{CarText.Percent(each.SocPermille)}, {CarText.Energy(each.EnergyWh)} at "
                    + $"{each.PowerW / 1000m:F0} kW"),
                _ => "",
            }));
        }
    }

    private string? Describe(CarEvent value)
    {
        switch (value)
        {
            case CarEvent.Online:
                string connected = _isOffline ? "Reconnected" : "Connected";
                _isOffline = false;
                return $"[green]{connected} to the company.[/]";
            case CarEvent.Offline each when !_isOffline:
                _isOffline = true;
                return $"[yellow]Not connected: {Sentence(CarText.Offline(each.Why))} Retrying…[/]";
            case CarEvent.Waiting each:
                return $"[grey]{Sentence(each.Why)} Retrying…[/]";
            case CarEvent.Awaited each:
                return $"[yellow]{Markup.Escape(each.Why)}[/]";
            case CarEvent.ReservationChanged { Reservation: var each }:
                return $"Trip {CarText.Short(each.Trip)} is [bold]{CarText.State(each.State)}[/] "
                    + $"(stops: {Markup.Escape(string.Join(", ", each.Legs))})."
                    + string.Concat((each.Moved ?? []).Select(
                        moved => $" Stop {moved.Leg.Number} was moved to {moved.Evse}."));
            case CarEvent.ReceiptKept each:
                return $"Saved the receipt for trip {CarText.Short(each.Trip)}";
            default:
                return DescribeDrive(value) ?? DescribeNews(value);
        }
    }

    private StopClock ClockAt(EvseId evse) =>
        new(trip()?.Legs.FirstOrDefault(leg => leg.Evse == evse)?.TimeZone);

    /// <summary>Each end of a trip takes the zone of its nearest stop.</summary>
    private StopClock ClockIn(string place)
    {
        if (trip()?.Plan is not { Stops.IsEmpty: false } plan)
        {
            return default;
        }

        StopBody nearest = place == plan.Drives[0].From ? plan.Stops[0] : plan.Stops[^1];
        return new((plan.Stops.FirstOrDefault(stop => stop.Place == place) ?? nearest).TimeZone);
    }

    private string? DescribeDrive(CarEvent value) => value switch
    {
        CarEvent.Departed each when each.From != each.To =>
            $"{ClockIn(each.From).Time(each.At)}  Left {Markup.Escape(each.From)} for "
                + Markup.Escape(each.To),
        CarEvent.Arrived each =>
            $"{ClockIn(each.Place).Time(each.At)}  Arrived in {Markup.Escape(each.Place)} "
                + $"with [bold]{CarText.Percent(each.SocPermille)}[/]",
        CarEvent.Limited each => $"{ClockAt(each.Evse).Time(each.At)}  {each.Evse} "
            + (each.PowerMaxW == 0 ? "suspended charging" : "is supplying power"),
        CarEvent.Charged each =>
            $"{ClockAt(each.Evse).Time(each.At)}  Charged {CarText.Energy(each.EnergyWh)} at "
                + $"{each.Evse}, to [bold]{CarText.Percent(each.SocPermille)}[/]",
        _ => null,
    };

    private string? DescribeNews(CarEvent value) => value switch
    {
        CarEvent.Priced { Price: var each } =>
            $"Billed [bold]{each.Price}[/] for {CarText.Energy(each.EnergyWh)} at {each.Evse}.",
        CarEvent.SessionProgress { Session: { Leg: null, Ended: true } each } =>
            $"The session at {each.Evse} has ended: [bold]{SessionCommands.Describe(each)}[/].",
        CarEvent.Advised { Advice: var each } =>
            $"[yellow]{each.Evse} is not working right now[/] ({each.Reason}). It stays reserved. "
                + Nearby(each.Alternatives),
        CarEvent.LegBroken { Broken: var each } =>
            $"[red]The operator cannot honor your reservation at {each.Evse}[/] ({each.Reason}). "
                + Nearby(each.Alternatives)
                + (each.Alternatives.IsEmpty ? "" : " Type 'take' to reserve the first instead."),
        CarEvent.ChargedElsewhere each =>
            $"The car charged {CarText.Energy(each.EnergyWh)} at {each.Evse} without this shell, "
                + $"to about [bold]{CarText.Percent(each.SocPermille)}[/]. Use 'soc' to correct "
                + "the battery level.",
        CarEvent.CutOff each =>
            $"[yellow]Charging at {each.Evse} was interrupted[/] at [bold]"
                + $"{CarText.Percent(each.SocPermille)}[/]. You pay for the energy delivered, and "
                + "this stop is used up. After a restart, 'drive' continues and 'plan' finds "
                + "another stop.",
        CarEvent.FileDamaged each =>
            $"[yellow]Cannot read one of the car's files[/] ({Markup.Escape(each.Why)}). It was "
                + $"moved to {Markup.Escape(each.File)}. Type 'history' to list the car's trips.",
        CarEvent.NoCable each =>
            $"Waiting for a simulated station of {each.Evse}, with the car's 'cables' or with "
                + $"'autoPlug'{Markup.Escape(each.Why is null ? "" : $" ({each.Why})")}.",
        CarEvent.ToldToLeave each =>
            $"Someone has reserved {each.Evse}. Leave by "
                + $"[bold]{ClockAt(each.Evse).Time(each.By)}[/].",
        _ => null,
    };

    private static string Sentence(string text) => $"{Markup.Escape(text.TrimEnd('.'))}.";

    private static string Nearby(IReadOnlyList<AlternativeBody> others) => others.Count == 0
        ? "Nothing is free nearby."
        : $"Free nearby: {string.Join(", ", others.Select(each => each.Evse))}.";
}
