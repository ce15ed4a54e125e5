using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// The time in which the station itself withholds power from a simulated car. The car's lines can
/// be late, so the span is kept until they have passed it.
/// </summary>
internal sealed class UnbilledSpan
{
    private readonly Lock _gate = new();
    private Timestamp? _from;
    private Timestamp? _until;

    public void Begin(Timestamp at)
    {
        lock (_gate)
        {
            (_from, _until) = (_from ?? at, null);
        }
    }

    public void End(Timestamp at)
    {
        lock (_gate)
        {
            _until ??= at;
        }
    }

    /// <summary>Returns Unbilled for the next interval if it overlaps the span.</summary>
    public TimeUse? Take(Timestamp from, Timestamp until)
    {
        lock (_gate)
        {
            _from = _until <= from ? null : _from;
            return _from < until ? TimeUse.Unbilled : null;
        }
    }
}
