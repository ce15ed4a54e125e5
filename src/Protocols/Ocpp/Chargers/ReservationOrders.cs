using System.Text.Json;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>What a charger was told to keep.</summary>
/// <param name="Evse">Where.</param>
/// <param name="Number">The reservation's, as OCPP wants it.</param>
/// <param name="Leg">Whose.</param>
internal sealed record HeldReservation(string Evse, int Number, string Leg);

/// <summary>
/// Tells a charger whose time it is, from the lead on: OCPP knows no reservation that begins later.
/// A charger that cannot keep one is as good; its station refuses everybody else.
/// </summary>
internal sealed class ReservationOrders(ChargerParts parts)
{
    public const string RecordName = "held.json";

    private readonly List<HeldReservation> _held =
        [.. parts.Records.Read(RecordName, ChargerJson.Default.HeldReservationArray)];

    private readonly Lock _gate = new();
    private Task _looking = Task.CompletedTask;
    private bool _cannot;

    /// <summary>Told when the charger does not know what a reservation is.</summary>
    public Action Cannot { get; set; } = () => { };

    /// <summary>The charger has let go of what it was told to keep: it is told again.</summary>
    public void Dropped(int number)
    {
        lock (_gate)
        {
            _looking = DropAsync(_looking, number);
        }

        Look();
    }

    /// <summary>A connection has begun: what the charger cannot do may have changed.</summary>
    public void Connected() => _cannot = false;

    /// <summary>Whose time it is has changed, or the charger may take now what it refused.
    /// </summary>
    public void Look()
    {
        lock (_gate)
        {
            _looking = LookAsync(_looking);
        }
    }

    private async Task DropAsync(Task before, int number)
    {
        await before.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing
            | ConfigureAwaitOptions.ForceYielding);
        if (_held.RemoveAll(each => each.Number == number) > 0)
        {
            Save();
        }
    }

    /// <summary>One after another; each sees the newest state.</summary>
    private async Task LookAsync(Task before)
    {
        await before.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing
            | ConfigureAwaitOptions.ForceYielding);
        foreach (ChargerEvse evse in parts.Config.Evses)
        {
            await LookAsync(evse).ConfigureAwait(false);
        }
    }

    private async Task LookAsync(ChargerEvse evse)
    {
        EvseTurn? turn = parts.Station.TurnOf(evse.Id);
        HeldReservation? held = _held.Find(each => each.Evse == evse.Id.ToString());
        if (!parts.IsConnected || held?.Leg == turn?.Leg.ToString())
        {
            return;
        }

        if (held is not null)
        {
            // Rejected is fine: whoever charges has used it up.
            await parts.TellAsync(
                "cancel reservation", version => version.CancelReservation(held.Number))
                .ConfigureAwait(false);
            _held.Remove(held);
            Save();
        }

        if (turn is not null && !_cannot)
        {
            await ReserveAsync(evse, turn).ConfigureAwait(false);
        }
    }

    private async Task ReserveAsync(ChargerEvse evse, EvseTurn turn)
    {
        HeldReservation held = new(
            evse.Id.ToString(), _held.Select(each => each.Number).DefaultIfEmpty().Max() + 1,
            turn.Leg.ToString());
        TimeSpan left = turn.Window.Until.Since(parts.Clock.Now) / parts.Clock.Factor;
        CallEnd end = await parts.TellAsync("reserve", version => version.Reserve(
            held.Number, parts.Starts.ConnectorOf(evse), parts.TagOf("reserved", turn.Leg),
            parts.TagOf("group", turn.Leg), parts.Wall.GetUtcNow() + left)).ConfigureAwait(false);
        if (end.IsAccepted)
        {
            _held.Add(held);
            Save();
        }
        else
        {
            // Occupied or Faulted may pass; no answer and Rejected do not.
            _cannot = end.Status is null or "Rejected";
            if (_cannot)
            {
                Cannot();
            }
        }
    }

    private void Save() => parts.Records.Write(
        RecordName, JsonSerializer.Serialize([.. _held], ChargerJson.Default.HeldReservationArray));
}
