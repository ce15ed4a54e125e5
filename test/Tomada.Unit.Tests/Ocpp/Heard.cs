using System.Threading.Channels;
using Tomada.Devices;

namespace Tomada.Ocpp.Tests;

/// <summary>Everything that a gateway tells, for who waits for some of it.</summary>
internal sealed class Heard : IProgress<ChargerEvent>
{
    private readonly Lock _gate = new();
    private readonly List<ChargerEvent> _all = [];
    private readonly List<ChannelWriter<ChargerEvent>> _waiting = [];

    public IReadOnlyList<ChargerEvent> All
    {
        get
        {
            lock (_gate)
            {
                return [.. _all];
            }
        }
    }

    /// <summary>Runs in the thread that reports an event, and may throw.</summary>
    public Action<ChargerEvent> Before { get; set; } = _ => { };

    public void Report(ChargerEvent value)
    {
        Before(value);
        lock (_gate)
        {
            _all.Add(value);
            _waiting.ForEach(each => each.TryWrite(value));
        }
    }

    /// <summary>Waits until something of this kind is told, if it was not yet.</summary>
    public async Task<T> UntilAsync<T>(Func<T, bool>? which = null)
        where T : ChargerEvent
    {
        Channel<ChargerEvent> all = Channel.CreateUnbounded<ChargerEvent>();
        lock (_gate)
        {
            _all.ForEach(each => all.Writer.TryWrite(each));
            _waiting.Add(all.Writer);
        }

        while (true)
        {
            ChargerEvent next = await all.Reader.ReadAsync(TestContext.Current.CancellationToken);
            if (next is T wanted && which?.Invoke(wanted) != false)
            {
                return wanted;
            }
        }
    }

    /// <summary>The same of what a charger's station tells.</summary>
    public async Task<T> StationAsync<T>(Func<T, bool>? which = null)
        where T : StationEvent => (T)(await UntilAsync<ChargerEvent.Station>(
            each => each.Said is T wanted && which?.Invoke(wanted) != false)).Said;
}
