using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>The table of <see cref="EmspStore"/> for the eMSPs outside the network.</summary>
internal sealed class OutsidePartyRows(SqliteConnection db)
{
    public const string Schema = """
        CREATE TABLE outside_parties (
            connection TEXT NOT NULL, party TEXT NOT NULL, off_since_ms INTEGER,
            unpaid_limit BLOB, hub_status TEXT,
            PRIMARY KEY (connection, party)) STRICT, WITHOUT ROWID;
        """;

    public const string TaxTreatment = """
        ALTER TABLE outside_parties ADD COLUMN reverse_charge INTEGER;
        CREATE INDEX outside_parties_tax ON outside_parties (party)
            WHERE reverse_charge IS NOT NULL;
        """;

    private const string Select =
        "SELECT connection, party, off_since_ms, unpaid_limit, hub_status FROM outside_parties";

    public OutsideParty? Find(string connection, CompanyId id) => db.Select(
        Select + " WHERE connection = ?1 AND party = ?2", Read, connection, id.Value)
        .SingleOrDefault();

    /// <summary>Lists the parties of one connection, or of all.</summary>
    public List<OutsideParty> List(string connection = "") => db.Select(
        Select + " WHERE ?1 IN ('', connection) ORDER BY connection, party", Read, connection);

    /// <summary>Adds a party unless it is known. Returns null if there is no room for it.</summary>
    public OutsideParty? Add(string connection, CompanyId id, bool isOn)
    {
        OutsideParty? known = Find(connection, id);
        if (known is not null || Count(connection) >= OutsideLimits.PartiesMax)
        {
            return known;
        }

        return Put(new OutsideParty(connection, id, isOn ? null : new Timestamp(0)));
    }

    public OutsideParty Put(OutsideParty party)
    {
        db.Execute(
            "INSERT OR REPLACE INTO outside_parties VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
            party.Connection, party.Id.Value, CardTables.OrNull(party.OffSince?.UnixMs),
            CardTables.OrNull(party.Limit is { } limit ? Money.Codec.Encode(limit) : null),
            CardTables.OrNull(party.HubStatus), CardTables.OrNull(FindReverseCharge(party.Id)));
        return party;
    }

    /// <summary>Returns the choice of staff, or null. An eMSP gets one invoice, so all its
    /// connections share the choice.</summary>
    public bool? FindReverseCharge(CompanyId id) => db.Select(
        "SELECT reverse_charge FROM outside_parties "
            + "WHERE party = ?1 AND reverse_charge IS NOT NULL LIMIT 1",
        row => (bool?)row.GetBoolean(0), id.Value).SingleOrDefault();

    public void SetReverseCharge(CompanyId id, bool applies) => db.Execute(
        "UPDATE outside_parties SET reverse_charge = ?2 WHERE party = ?1", id.Value, applies);

    /// <summary>Lists a page of the sessions of a party's drivers, the oldest first.</summary>
    public List<(long Number, LegId Leg)> ListSessions(OutsideParty party, long after) => db.Select(
        "SELECT number, leg FROM sessions WHERE driver = ?1 AND number > ?2 "
            + "ORDER BY number LIMIT ?3",
        row => (row.GetInt64(0), LegId.Parse(row.GetString(1))),
        BackendUse.LabelOf(party.Connection, party.Id), after, EmspLimits.BatchMax);

    /// <summary>Removes a party with its plan. What it owes stays.</summary>
    public void Remove(OutsideParty party)
    {
        new PlanRows(db).Forget(BackendUse.LabelOf(party.Connection, party.Id));
        db.Execute(
            "DELETE FROM outside_parties WHERE connection = ?1 AND party = ?2",
            party.Connection, party.Id.Value);
    }

    private static OutsideParty Read(SqliteDataReader row) => new(
        row.GetString(0), CompanyId.Parse(row.GetString(1)),
        row.IsDBNull(2) ? null : new Timestamp(row.GetInt64(2)),
        row.IsDBNull(3) ? null : Money.Codec.Decode(row.Blob(3)), row.TextOrNull(4));

    private long Count(string connection) =>
        db.Number("SELECT count(*) FROM outside_parties WHERE connection = ?1", connection);
}
