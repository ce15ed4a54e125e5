using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>What an EVSE has to show: every change once, in order, however late.</summary>
internal sealed class ShownViews
{
    private readonly Queue<ShownView> _due = [];
    private EvseView? _last;

    public void Note(EvseView view, Timestamp at)
    {
        if (view == _last)
        {
            return;
        }

        _last = view;
        if (_due.Count == ClientLimits.ViewsMax)
        {
            _due.Dequeue();
        }

        _due.Enqueue(new ShownView(view, at));
    }

    /// <summary>The oldest that was not shown yet; null when there is none.</summary>
    public ShownView? Next() => _due.TryDequeue(out ShownView? next) ? next : null;
}

/// <summary>What was to be seen since when.</summary>
internal sealed record ShownView(EvseView View, Timestamp At)
{
    /// <summary>As the company is told.</summary>
    public EvseStateBody Body(Timestamp validUntil) => new(
        View.Status, View.Phase, At, validUntil, View.Reservation, View.Error)
    {
        MayStart = View.MayStart ? true : null,
    };
}
