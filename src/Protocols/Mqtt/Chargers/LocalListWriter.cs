using Tomada.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Cards;
using Tomada.Ocpp;

namespace Tomada.Node.Chargers;

/// <summary>Passes the company's cards to the gateway, while any station has a local list.
/// </summary>
/// <param name="dataDirectory">The node's data directory.</param>
/// <param name="cards">The company's cards.</param>
/// <param name="isHeld">Whether a restore has suspended them, because it may have lost blocks.
/// </param>
/// <param name="wall">The node's clock.</param>
internal sealed class LocalListWriter(
    string dataDirectory, OwnCards cards, Func<bool> isHeld, TimeProvider wall)
{
    private readonly string _file = GatewayFile.PathOf(dataDirectory);
    private (DateTime Changed, bool IsWanted) _config;

    public Worker CreateWorker() => new("local list", _ => Task.FromResult(Write()))
    {
        Retry = new Backoff(ManagementLimits.NodeCheckPeriod, ManagementLimits.RetryMax),
    };

    private Due Write()
    {
        Due next = Due.In(ManagementLimits.NodeCheckPeriod).Or(cards.Changed);
        if (!File.Exists(_file))
        {
            return next;
        }

        DateTime changed = File.GetLastWriteTimeUtc(_file);
        if (changed != _config.Changed)
        {
            _config = (changed, GatewayFile.Load(_file).Chargers.Any(x => x.LocalList == true));
        }

        LocalList list = new(Path.GetDirectoryName(_file)!);
        if (!_config.IsWanted)
        {
            list.Delete();
            return next;
        }

        // Every entry expires, so a blocked card also leaves a station that stays offline.
        DateTimeOffset until = new DateTimeOffset(wall.GetUtcNow().UtcDateTime.Date, TimeSpan.Zero)
            + ManagementLimits.LocalListValidFor;
        list.Write([.. cards.ListOffline(isHeld() ? 0 : ManagementLimits.LocalCardsMax).Select(
            each => new LocalCard(each.Id, each.Expiry < until ? each.Expiry.Value : until))]);
        return next;
    }
}
