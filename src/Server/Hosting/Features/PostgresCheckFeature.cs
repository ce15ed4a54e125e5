using System.Text;
using Tomada.Node.Configuration;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Postgres;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// Stops a voting node whose new PostgreSQL settings do not work, before it contacts any peer. A
/// database that passed once is not checked again, so it can never keep the node from voting.
/// </summary>
internal sealed class PostgresCheckFeature(NodeConfig config, NodeStore store) : NodeFeature
{
    private const string CheckedKey = MetaRecord.PostgresKey;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (config.Postgres is null)
        {
            return;
        }

        await using PostgresTarget target = new(config.Postgres, store.DataDirectory);
        if (!IsChecked(store, target))
        {
            await PostgresSchema.CheckAsync(
                target, FoundingService.ReadGenesis(store), cancellationToken);
        }
    }

    /// <summary>Remembers that the node has started with this database.</summary>
    public static void Remember(NodeStore store, PostgresTarget target)
    {
        if (!IsChecked(store, target))
        {
            MetaRecord record = new(CheckedKey, Encoding.UTF8.GetBytes(target.Name));
            store.Write(connection => MetaRows.Write(connection, record));
        }
    }

    private static bool IsChecked(NodeStore store, PostgresTarget target) =>
        store.ReadMeta(CheckedKey) is { } name && Encoding.UTF8.GetString(name) == target.Name;
}
