using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Maps the rows of the state to the archived records that contain them.</summary>
public static class ArchivedRows
{
    private static readonly Table[] s_tables =
    [
        Tables.Trips, Tables.Sessions, Tables.Readings, Tables.Reports, Tables.Cdrs,
        Tables.CdrPrices, Tables.BrokenLegs, Tables.Disputes,
    ];

    /// <summary>Returns whether a table's rows can be archived.</summary>
    public static bool CanContain(Table table) => s_tables.Contains(table);

    /// <summary>Returns the ID of the record for the ID of a trip, a leg or a session.</summary>
    /// <exception cref="FormatException">The text is none of them.</exception>
    public static TripId ParseId(string id) => id.Contains('/', StringComparison.Ordinal)
        ? ChargeId.Parse(id).Leg.Trip
        : new TripId(Digest.Parse(id));

    /// <summary>Returns the bytes that a record had at a path of the state, or null.</summary>
    public static byte[]? Find(ArchivedRecord record, Digest path)
    {
        return In(Tables.Trips, record.Trip is null ? [] : [(record.Id, record.Trip)])
            ?? In(Tables.Sessions, record.Sessions.Select(x => (x.Id, x)))
            ?? In(Tables.Readings, record.Readings.Select(x => (x.Session, x.Readings)))
            ?? In(Tables.Reports, record.Reports.Zip(record.Cdrs, (x, cdr) => (cdr.Session, x)))
            ?? In(Tables.Cdrs, record.Cdrs.Select(x => (x.Session, x)))
            ?? In(Tables.CdrPrices, record.Prices.Select(x => (x.Session, x)))
            ?? In(Tables.BrokenLegs, record.Broken.Select(x => (x.Leg, x)))
            ?? In(Tables.Disputes, record.Disputes.Select(x => (x.Session, x)));

        byte[]? In<TKey, TValue>(
            Table<TKey, TValue> table, IEnumerable<(TKey Key, TValue Value)> rows)
            where TKey : notnull => rows
            .Where(row => table.PathOf(row.Key) == path)
            .Select(row => table.Value.Encode(row.Value))
            .FirstOrDefault();
    }
}
