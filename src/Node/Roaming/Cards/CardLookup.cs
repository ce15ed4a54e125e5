using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Finds cards for authorizations. A lookup never waits for a write.</summary>
internal sealed class CardLookup(
    CompanyId self, Database database, OwnCards own, OutsideCards outside, CardAliases aliases,
    Func<CompanyId, bool> isMember, TimeProvider wall) : ICards
{
    public event Action<long> Blocked
    {
        add => own.Blocked += value;
        remove => own.Blocked -= value;
    }

    public ListedCard? Find(string cardId) => Find(cardId, null);

    public ListedCard? Find(string cardId, DateTimeOffset? startedAt) =>
        CardId.Normalize(cardId) is { } id
            ? database.Read(db => Find(db, CardId.FormsOf(id), startedAt))
            : null;

    public Task<string?> DiscoverAsync(
        string[] cardIds, IReadOnlyList<EvseId> evses, CancellationToken ct) =>
        outside.Discover?.Invoke(cardIds, evses, ct) ?? Task.FromResult<string?>(null);

    public IEnumerable<string> IdsStartingWith(string prefix) => database.Read(db => db.Select(
        """
        SELECT id FROM cards WHERE id BETWEEN ?1 AND ?2 AND is_removed = 0
        UNION SELECT id FROM listed WHERE id BETWEEN ?1 AND ?2
        UNION SELECT outside_id FROM tokens WHERE outside_id BETWEEN ?1 AND ?2
        """,
        row => row.GetString(0), prefix, prefix + '~'));

    public OwnCardAnswer? Describe(long number, bool showsId) =>
        own.List(CardFilter.OfNumber(number), 0, 1, showsId).SingleOrDefault();

    public IEnumerable<long> FindByName(string word) =>
        from card in own.List(CardFilter.OfPossibleName(word), 0, int.MaxValue, showsIds: false)
        where SearchText.Fold(card.Label ?? card.Id).Contains(word, StringComparison.Ordinal)
        select card.Number;

    public OwnCard? Resolve(CompanyId owner, string alias)
    {
        if (CardAliases.FromText(alias) is not { } bytes)
        {
            return null;
        }

        (long number, long addedAt) = aliases.Open(owner, bytes);
        if (number >= OutsideCards.FirstNumber)
        {
            return owner == self
                ? database.Read(db => OutsideCards.Resolve(db, number, addedAt))
                : null;
        }

        return database.Read(db => db.Select(
            """
            SELECT driver, whitelist, expires_at, blocked_at,
              iif(b.card IS NULL, blocked_at, acknowledged_at), ended_at, erased_at, token,
              offline_until, max(expires_at, ifnull(valid_until, 0))
            FROM cards
            LEFT JOIN blocks b ON b.card = number AND b.cpo = ?3
            LEFT JOIN sent_lists s ON s.cpo = ?3
            WHERE number = ?1 AND added_at = ?2
            """,
            row => ReadOwn(number, row), number, addedAt, owner.Value)).SingleOrDefault();
    }

    /// <summary>For one CPO, the end of sharing counts as a block of every card.</summary>
    private static OwnCard ReadOwn(long number, SqliteDataReader row)
    {
        DateTimeOffset? expiresAt = row.TimeOrNull(2);
        DateTimeOffset? blockedAt = row.TimeOrNull(3);
        DateTimeOffset? endedAt = row.TimeOrNull(5);
        return new OwnCard(
            number,
            row.TextOrNull(0),
            (Whitelist)row.GetInt32(1),
            InvalidFrom: Earliest(expiresAt, blockedAt, endedAt),
            LiableUntil: Earliest(
                row.TimeOrNull(9), row.TimeOrNull(4), blockedAt + CardLimits.FreshFor,
                row.TimeOrNull(6), endedAt + CardLimits.FreshFor),
            row.NumberOrNull(7),
            row.TimeOrNull(8));
    }

    private static DateTimeOffset? Earliest(params DateTimeOffset?[] times) => times.Min();

    /// <summary>
    /// Takes the first valid claim: the company's own, then those of members by age, then one from
    /// outside the network. A member that has blocked the card has no other claim to it.
    /// </summary>
    private ListedCard? Find(SqliteConnection db, string[] forms, DateTimeOffset? startedAt)
    {
        Claim[] claims = [.. forms
            .SelectMany(id => FindOwn(db, id)
                .Concat(FindListed(db, id).Select(each => new Claim(each, each.OfflineUntil))))
            .DistinctBy(each => each.Card.Home)];

        // A session that began before a block is not the next provider's to pay.
        if ((Array.Find(claims, each => !each.Card.IsValid && startedAt < each.Until)
            ?? Array.Find(claims, each => each.Card.IsValid)) is { } valid)
        {
            return valid.Card;
        }

        CompanyId[] blockers = [.. claims.Select(each => each.Card.Home)];
        ListedCard? token = forms.Select(id => outside.Find(db, id, blockers))
            .FirstOrDefault(each => each is not null);
        return claims.Length == 0 || token is { IsValid: true, IsPartyOff: false }
            ? token
            : claims[0].Card;
    }

    private List<Claim> FindOwn(SqliteConnection db, string id) => db.Select(
        """
        SELECT number, added_at, blocked_at IS NULL AND ifnull(expires_at > ?2, 1), whitelist,
          blocked_at, expires_at
        FROM cards WHERE id = ?1 AND is_removed = 0
        """,
        row => new Claim(
            new ListedCard(
                self, CardAliases.ToText(aliases.Create(self, row.GetInt64(0), row.GetInt64(1))),
                row.GetBoolean(2), (Whitelist)row.GetInt32(3), IsListFresh: true),
            Earliest(row.TimeOrNull(4), row.TimeOrNull(5))),
        id, wall.NowMs());

    private List<ListedCard> FindListed(SqliteConnection db, string id) => db.Select(
        """
        SELECT emsp, alias, NOT is_blocked AND ifnull(expires_at > ?2, 1), whitelist, confirmed_at,
          min(confirmed_at + ?3,
            iif(whitelist = 1 AND NOT is_blocked, ifnull(expires_at, confirmed_at + ?3),
              offline_until))
        FROM listed CROSS JOIN lists USING (emsp) WHERE id = ?1 ORDER BY claim
        """,
        row => new ListedCard(
            CompanyId.Parse(row.GetString(0)), CardAliases.ToText(row.Blob(1)), row.GetBoolean(2),
            (Whitelist)row.GetInt32(3), wall.GetUtcNow() - row.TimeOrNull(4) < CardLimits.FreshFor,
            row.TimeOrNull(5)),
        id, wall.NowMs(), (long)CardLimits.FreshFor.TotalMilliseconds)
        .FindAll(card => isMember(card.Home));

    /// <summary>A card, and the wall time until which it could start a session offline.</summary>
    private sealed record Claim(ListedCard Card, DateTimeOffset? Until);
}
