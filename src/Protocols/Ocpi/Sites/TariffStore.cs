using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Applies a backend's updates to the stored tariffs. Call each method inside a write. An
/// <see cref="OcpiFieldException"/> rolls that write back.
/// </summary>
internal sealed class TariffStore(
    OcpiContext context, SiteRows rows, SiteNames names, BackendEvses evses,
    Action<BackendKey> changed)
{
    public Sightings Sightings { get; } = new();

    public JsonObject? Find(SqliteConnection db, BackendKey key) =>
        rows.FindTariff(db, key)?.Versions.FirstOrDefault();

    public Stored Put(SqliteConnection db, BackendKey key, JsonObject body)
    {
        SiteJson.ValidateTariff(new OcpiFields(body), key.Id);
        DateTimeOffset now = context.Clock.GetUtcNow();
        TariffRow row = rows.FindTariff(db, key) ?? new(names.ForTariff(db, key), key, "", "", 0);
        JsonObject? stored = row.Versions.FirstOrDefault();
        Sightings.Note(key.Connection, row.Id.Name);
        if (SiteJson.IsOutdated(OcpiJson.LastUpdatedOf(body), OcpiJson.LastUpdatedOf(stored), now))
        {
            Save(db, row, row with { Missed = 0 });
            return Stored.Updated;
        }

        JsonObject tariff = body.DeepClone().AsObject();
        (tariff["country_code"], tariff["party_id"]) = (key.Party.CountryCode, key.Party.PartyId);
        JsonObject? current = now < tariff.TimeOf("start_date_time") ? row.At(now) : null;
        Save(db, row, row with
        {
            Json = SiteJson.Serialize(tariff),
            Previous = current is null ? "" : SiteJson.Serialize(current),
            Missed = 0,
        });
        return stored is null ? Stored.Created : Stored.Updated;
    }

    public Stored Patch(SqliteConnection db, BackendKey key, JsonObject patch)
    {
        if (Find(db, key) is not { } tariff)
        {
            return Stored.Unknown;
        }

        SiteJson.Patch(tariff, patch, context.Clock.GetUtcNow());
        return Put(db, key, tariff);
    }

    public Stored Delete(SqliteConnection db, BackendKey key)
    {
        if (rows.FindTariff(db, key) is not { } row)
        {
            return Stored.Unknown;
        }

        Save(db, row, row with { Json = "", Previous = "" });
        return Stored.Updated;
    }

    /// <summary>Ends a complete pull, and deletes the tariffs that have vanished.</summary>
    public void Sweep(SqliteConnection db, string connection)
    {
        HashSet<string> seen = Sightings.End(connection);
        foreach (TariffRow row in rows.ListTariffs(db, connection)
            .Where(each => each.Json.Length > 0 && !seen.Contains(each.Id.Name)))
        {
            Save(db, row, row.Missed + 1 < SiteLimits.MissedPullsMax
                ? row with { Missed = row.Missed + 1 }
                : row with { Json = "", Previous = "" });
        }
    }

    private string? FindProblem(TariffRow row)
    {
        if (row.Versions.FirstOrDefault() is not { } json
            || context.Partners.Find(row.Key.Connection)?.Connection is not { } connection)
        {
            return null;
        }

        return BackendTariff.Of(connection, json) switch
        {
            var tariff when !SiteSettings.Accepts(connection, tariff.Type) => null,
            { Why: { } why } => $"Tariff {row.Key.Id} cannot be priced exactly: {why}. Its "
                + "connectors are not offered while it applies. Correct it in the backend.",
            { HadNegativePrice: true } => $"Tariff {row.Key.Id} has a negative price, which is "
                + "published as 0. A session whose CDR asks for less for that reason waits for "
                + "review. To avoid that, use 0 in the backend.",
            _ => null,
        };
    }

    private void Save(SqliteConnection db, TariffRow before, TariffRow row)
    {
        if (row == before)
        {
            return;
        }

        SiteRows.Put(db, row);
        BackendKey key = row.Key;
        if (context.Partners.Find(key.Connection)?.Connection is { } connection
            && row.Versions.Any(each => BackendTariff.Of(connection, each).HadNegativePrice))
        {
            PricingBackends.Add(db, key.Connection, context.Clock.GetUtcNow());
        }

        if (FindProblem(row) is { } text)
        {
            context.Problems.Raise(
                db, new OcpiProblem(key.Connection, SiteProblems.Tariff, key.ToString(), text));
        }
        else
        {
            OcpiProblems.Clear(db, key.Connection, SiteProblems.Tariff, key.ToString());
        }

        context.Database.AfterSync(() =>
        {
            evses.Add(key, row.Id);
            changed(key);
        });
    }
}
