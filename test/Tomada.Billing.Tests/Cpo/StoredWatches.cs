using Tomada.Charging;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>Stores what a node with stations would have seen, also while it is down.</summary>
internal static class StoredWatches
{
    /// <summary>Null deletes the watch.</summary>
    public static void Put(NodeStore store, LegId leg, LegWatch? watch) => store.Write(db =>
        watch is null
            ? db.Execute("DELETE FROM station_watches WHERE leg = ?1", $"{leg}")
            : db.Execute(
                "INSERT OR REPLACE INTO station_watches VALUES (?1, ?2, NULL, ?3)",
                $"{leg}", watch.UsableAt.UnixMs, (int)watch.Excuse));
}
