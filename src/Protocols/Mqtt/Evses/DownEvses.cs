using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>An EVSE that is faulted or offline.</summary>
/// <param name="Location">Its location.</param>
/// <param name="LocationName">The name of that location.</param>
/// <param name="Problem">Its status and error, for a message.</param>
internal sealed record DownEvse(LocationId Location, string LocationName, string Problem);

/// <summary>
/// Turns EVSEs that stay down into one health finding for each location. One thread changes it, and
/// any thread may check.
/// </summary>
internal sealed class DownEvses
{
    private readonly Dictionary<EvseId, (DownEvse Evse, TimeSpan Since)> _down = [];
    private volatile HealthFinding[] _findings = [];
    private TimeSpan _dueAt = TimeSpan.MaxValue;

    public IEnumerable<HealthFinding> CheckHealth() => _findings;

    /// <param name="changed">The EVSEs that have changed, with null if one is not down.</param>
    /// <param name="now">A monotonic time.</param>
    public void Update(IEnumerable<(EvseId Id, DownEvse? Down)> changed, TimeSpan now)
    {
        foreach ((EvseId id, DownEvse? down) in changed)
        {
            bool wasDown = _down.Remove(id, out (DownEvse Evse, TimeSpan Since) before);
            _dueAt = down == before.Evse ? _dueAt : now;
            if (down is not null)
            {
                _down[id] = (down, wasDown ? before.Since : now);
            }
        }

        if (now < _dueAt)
        {
            return;
        }

        _dueAt = _down.Values.Select(each => each.Since + EvseLimits.DownGrace)
            .Where(each => each > now).DefaultIfEmpty(TimeSpan.MaxValue).Min();

        // The newest come first, because only a limited number of findings is listed and sent.
        _findings =
        [
            .. from each in _down
               group each by each.Value.Evse.Location into site
               let since = site.Min(each => each.Value.Since)
               where now - since >= EvseLimits.DownGrace
               orderby since descending, site.Key
               select Describe([.. site.OrderBy(x => x.Key).Select(x => (x.Key, x.Value.Evse))]),
        ];
    }

    private static HealthFinding Describe((EvseId Id, DownEvse Down)[] evses)
    {
        (LocationId location, string name, _) = evses[0].Down;
        string named = string.Join(", ", evses.Take(EvseLimits.ProblemsMax)
            .Select(each => $"{each.Id.Name} is {each.Down.Problem}"));
        int more = evses.Length - EvseLimits.ProblemsMax;
        return new HealthFinding(
            HealthCodes.StationDown, $"{location}",
            $"At {name} ({location}), {named}{(more > 0 ? $", and {more} more" : "")}. "
            + "Open the location in the staff app.");
    }
}
