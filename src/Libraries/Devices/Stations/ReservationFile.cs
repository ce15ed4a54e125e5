using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// The confirmed reservations of one EVSE on disk: a station that starts again while its company
/// is away still knows whom to let charge. Holds are not kept: they end by themselves.
/// </summary>
internal sealed class ReservationFile(string folder, EvseId evse)
{
    private readonly string _path = Path.Combine(folder, $"reservations-{evse.Name}.jsonl");
    private ImmutableArray<Reservation>? _saved;

    /// <summary>What was kept last. A line that cannot be read is none: the company says all of
    /// them again after the next boot.</summary>
    public ImmutableArray<ReserveCommand> Load() => File.Exists(_path)
        ? [.. File.ReadLines(_path)
            .Select(line => JsonLine.TryParse(line, ReserveCommand.Json)).OfType<ReserveCommand>()]
        : [];

    /// <summary>
    /// Replaces what was kept, at once or not at all; what is the same as before is left alone.
    /// </summary>
    public void Save(ImmutableArray<Reservation> confirmed)
    {
        if (_saved is not { } saved || !saved.SequenceEqual(confirmed))
        {
            AtomicFile.WriteSynced(
                _path, string.Concat(confirmed.Select(each => Line(each) + "\n")));
            _saved = confirmed;
        }
    }

    private string Line(Reservation each) => JsonSerializer.Serialize(
        new ReserveCommand(
            each.Leg, evse, each.Window, each.LeadMs, each.SecretHash!.Value, each.EnergyWh,
            each.Retries ? true : null),
        ReserveCommand.Json);
}
