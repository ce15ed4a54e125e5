using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>A card that the company's backend may accept. It does not print its ID.</summary>
/// <param name="Id">The normalized ID.</param>
/// <param name="Home">The eMSP whose claim stands.</param>
/// <param name="Alias">That eMSP's name for the card, in hexadecimal.</param>
/// <param name="Type">The kind of card.</param>
/// <param name="Whitelist">What applies while the eMSP is unreachable.</param>
/// <param name="IsBlocked">Whether it is blocked.</param>
/// <param name="ExpiresAt">The wall time of its expiry, in Unix milliseconds.</param>
internal sealed record AcceptedCard(
    string Id, CompanyId Home, string Alias, CardType Type, Whitelist Whitelist, bool IsBlocked,
    long? ExpiresAt)
{
    public bool IsValid(long nowMs) => !IsBlocked && !(ExpiresAt <= nowMs);

    public override string ToString() => $"card {Alias} of {Home}";
}

/// <summary>
/// Reads the cards that the company's backend needs: those of other eMSPs, and the company's own
/// cards that did not come from a backend. Thread-safe.
/// </summary>
internal sealed class AcceptedCards(
    CompanyId self, Database database, CardAliases aliases, Func<CompanyId[]> others,
    TimeProvider wall)
{
    /// <summary>The number of the latest change to the company's own cards.</summary>
    public long LastOwnChange => database.Read(db => db.Number("SELECT last_change FROM settings"));

    public AcceptedCard? Find(string cardId) => CardId.Normalize(cardId) is { } id
        ? Choose(CardId.FormsOf(id).SelectMany(form => ReadAll(form, form)))
        : null;

    /// <summary>Reads the cards in a range of IDs, both ends included.</summary>
    public List<AcceptedCard> Read(string first, string last) =>
        [.. ReadAll(first, last).GroupBy(x => x.Card.Id).Select(Choose).OfType<AcceptedCard>()];

    /// <summary>Returns the ID at which a range after another ID ends; null for the rest.</summary>
    /// <param name="after">The end of the previous range.</param>
    /// <param name="count">The most own cards in the range, and the most listed ones.</param>
    public string? EndOfRange(string after, int count) => database.Read(db => db.Select(
        """
        SELECT min(id) FROM (
          SELECT (SELECT id FROM cards WHERE id > ?1 AND is_removed = 0
            ORDER BY id LIMIT 1 OFFSET ?2) AS id
          UNION ALL SELECT (SELECT id FROM listed WHERE id > ?1 ORDER BY id LIMIT 1 OFFSET ?2))
        """,
        row => row.TextOrNull(0), after, count - 1)[0]);

    /// <summary>Lists the IDs of the own cards that changed after a change number.</summary>
    public List<string> OwnChanges(long after, int count) => database.Read(db => db.Select(
        "SELECT id FROM cards WHERE change > ?1 AND id IS NOT NULL LIMIT ?2",
        row => row.GetString(0), after, count));

    private static AcceptedCard Describe(SqliteDataReader row, CompanyId home, byte[] alias) => new(
        row.GetString(0), home, Convert.ToHexString(alias), (CardType)row.GetInt32(1),
        (Whitelist)row.GetInt32(2), row.GetBoolean(3), row.NumberOrNull(4));

    /// <summary>Takes the first valid claim, as <see cref="CardLookup"/> does.</summary>
    private AcceptedCard? Choose(IEnumerable<(AcceptedCard Card, bool IsOfBackend)> claims) =>
        claims.DistinctBy(each => each.Card.Home).OrderBy(each => !each.Card.IsValid(wall.NowMs()))
            .Select(each => each.IsOfBackend ? null : each.Card).FirstOrDefault();

    private List<(AcceptedCard Card, bool IsOfBackend)> ReadAll(
        string first, string last) => database.Read(db =>
    {
        CompanyId[] members = others();
        List<(AcceptedCard Card, bool IsOfBackend)> own = db.Select(
            """
            SELECT id, type, whitelist, blocked_at IS NOT NULL, expires_at, number, added_at,
              token IS NOT NULL
            FROM cards WHERE id BETWEEN ?1 AND ?2 AND is_removed = 0
            """,
            row => (Describe(row, self, aliases.Create(self, row.GetInt64(5), row.GetInt64(6))),
                row.GetBoolean(7)),
            first, last);
        List<(AcceptedCard Card, bool IsOfBackend)> listed = db.Select(
            """
            SELECT id, type, whitelist, is_blocked, expires_at, emsp, alias
            FROM listed WHERE id BETWEEN ?1 AND ?2 ORDER BY id, claim
            """,
            row => (Describe(row, CompanyId.Parse(row.GetString(5)), row.Blob(6)), false),
            first, last);
        return own.Concat(listed.Where(each => members.Contains(each.Card.Home))).ToList();
    });
}
