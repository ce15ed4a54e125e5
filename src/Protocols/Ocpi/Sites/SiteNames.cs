using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Chooses the ledger IDs of new objects. An object gets the name that an import would give it, or
/// a suffix if that name is taken. The suffix is a hash of the backend's IDs, so a node that has
/// lost its tables finds its records on the ledger again.
/// </summary>
internal sealed class SiteNames(HandlerLedger ledger, BackendEvses evses)
{
    private const int SuffixLength = 8;

    /// <summary>Returns whether a charging station of this node operates the EVSE.</summary>
    public static bool HasStation(PutEvse evse) =>
        evse.StationKey is { } key && key != StationKeys.None;

    /// <summary>Keeps the numbers of known connectors, and gives free ones to the others.</summary>
    /// <returns>The connectors that have a number. The ledger has only a few.</returns>
    public static ImmutableArray<BackendConnector> Number(
        IReadOnlyList<string> ids, BackendEvse? known)
    {
        int[] all = [.. Enumerable.Range(1, LedgerLimits.ConnectorsMax)];
        int[] asNumbers =
        [
            .. ids.Select(id => int.TryParse(id, CultureInfo.InvariantCulture, out int n) ? n : 0),
        ];
        bool areNumbers = Array.TrueForAll(asNumbers, all.Contains);
        int?[] numbers = [.. ids.Select(id => known?.ConnectorNumber(id))];
        for (int i = 0; i < numbers.Length; i++)
        {
            // A reservation may still name the number of a connector that was just replaced.
            int wanted = areNumbers ? asNumbers[i] : 0;
            numbers[i] ??= all.Where(each => !numbers.Contains(each))
                .OrderBy(each => known?.ConnectorId(each) is not null)
                .ThenBy(each => each != wanted)
                .Select(each => (int?)each)
                .FirstOrDefault();
        }

        return
        [
            .. ids.Zip(numbers).Where(each => each.Second is not null)
                .Select(each => new BackendConnector(each.Second!.Value, each.First)),
        ];
    }

    /// <summary>Takes over a published location if it has one of the EVSEs from an import.
    /// </summary>
    public LocationId ForLocation(SqliteConnection db, BackendKey key, IEnumerable<string> uids)
    {
        LedgerState state = ledger.State();
        return new(ledger.Self, Choose(
            db, "site_locations", key.Id, $"{key.Connection}/{key}",
            name => state.Locations.ContainsKey(new(ledger.Self, name)),
            (name, hasSuffix) => hasSuffix || uids.Any(uid => Has(new(ledger.Self, name), uid))));

        bool Has(LocationId location, string uid) =>
            CanTakeOver(state, StationList.NameOf(uid)!, location)
            || CanTakeOver(state, AddSuffix(uid, SeedOf(location, uid), 0), location);
    }

    public EvseId ForEvse(SqliteConnection db, LocationRow location, string uid)
    {
        LedgerState state = ledger.State();
        return new(ledger.Self, Choose(
            db, "site_evses", uid, SeedOf(location.Id, uid),
            name => state.Evses.ContainsKey(new(ledger.Self, name)),
            (name, _) => CanTakeOver(state, name, location.Id)));
    }

    /// <summary>Never takes over a tariff of the operator, because other EVSEs may use it.
    /// </summary>
    public TariffId ForTariff(SqliteConnection db, BackendKey key) => new(ledger.Self, Choose(
        db, "site_tariffs", key.Id, $"{key.Connection}/{key}",
        name => ledger.State().TariffHashes.ContainsKey(new(ledger.Self, name)),
        (_, hasSuffix) => hasSuffix));

    private static string SeedOf(LocationId location, string uid) =>
        $"{location}/{uid.ToUpperInvariant()}";

    private static string AddSuffix(string id, string seed, int attempt) =>
        string.Concat(StationList.NameOf(id)!.Take(IdRules.NameMax - SuffixLength - 1)) + "-"
        + Digest.Of(Encoding.UTF8.GetBytes($"{seed}/{attempt}")).ToString()[..SuffixLength];

    private bool CanTakeOver(LedgerState state, string evse, LocationId location) =>
        state.Evses.GetValueOrDefault(new(ledger.Self, evse))?.Published is { } published
        && published.Location == location && !HasStation(published);

    private string Choose(
        SqliteConnection db, string table, string id, string seed, Func<string, bool> isPublished,
        Func<string, bool, bool> canTakeOver)
    {
        if (evses.Count >= SiteLimits.ObjectsMax)
        {
            throw new OcpiFieldException(
                "The object", $"exceeds the limit of {SiteLimits.ObjectsMax} stored objects");
        }

        string plain = StationList.NameOf(id)!;
        return IsFree(plain) && !(isPublished(WithSuffix(0)) && IsFree(WithSuffix(0)))
            ? plain
            : Enumerable.Range(0, int.MaxValue).Select(WithSuffix).First(IsFree);

        bool IsFree(string name) => !SiteRows.Has(db, table, name)
            && (!isPublished(name) || canTakeOver(name, name != plain));

        string WithSuffix(int attempt) => AddSuffix(id, seed, attempt);
    }
}
