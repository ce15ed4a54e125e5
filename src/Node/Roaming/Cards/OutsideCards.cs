using System.Buffers.Binary;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>
/// Presents the tokens of eMSPs outside the network as cards. The company signs their vouchers
/// itself, but they are not among its own cards, so no member and no backend gets them.
/// </summary>
internal sealed class OutsideCards(CompanyId self, CardAliases aliases)
{
    /// <summary>A token's card number is its own number plus this, above all own cards.</summary>
    public const long FirstNumber = 1L << 48;

    /// <summary>Returns whether staff accept an OCPI party on a connection.</summary>
    public Func<string, string, bool> IsAccepted { get; set; } = (_, _) => false;

    /// <inheritdoc cref="ICards.DiscoverAsync"/>
    public Func<string[], IReadOnlyList<EvseId>, CancellationToken, Task<string?>>? Discover
    { get; set; }

    public static OwnCard? Resolve(SqliteConnection db, long number, long check) => db.Select(
        """
        SELECT outside_id, whitelist, iif(is_valid, NULL, ifnull(outside_blocked_at, 0)) FROM tokens
        WHERE number = ?1 AND outside_id IS NOT NULL
        """,
        row => CheckOf(row.GetString(0)) != check ? null : new OwnCard(
            number, Driver: null, WhitelistOf(row.GetInt32(1)), InvalidFrom: row.TimeOrNull(2),
            LiableUntil: null, Token: number - FirstNumber),
        number - FirstNumber).SingleOrDefault();

    /// <summary>Finds the oldest token with an ID, and prefers one that can charge. It ignores
    /// the tokens that certain members have sent through a hub.</summary>
    public ListedCard? Find(SqliteConnection db, string id, CompanyId[] ignored) => db.Select(
        """
        SELECT t.number, is_valid, whitelist, connection, party, updated_at, contract
        FROM tokens t CROSS JOIN token_sources s ON s.number = source
        WHERE outside_id = ?1 AND misses < ?2 ORDER BY t.number
        """,
        row => (
            Card: new ListedCard(
                self, AliasOf(row.GetInt64(0), id), row.GetBoolean(1),
                WhitelistOf(row.GetInt32(2)), IsListFresh: false, IsOutside: true),
            Connection: row.GetString(3),
            Party: row.GetString(4),
            UpdatedAt: row.GetInt64(5),
            Contract: row.GetString(6)),
        id, CardLimits.TokenMissesMax)

        // A hub can name another party for a contract. Only the newer token then gets its blocks.
        .GroupBy(each => (each.Connection, each.Contract))
        .Select(same => same.OrderBy(each => each.UpdatedAt).Last())
        .Where(each => !ignored.Any(
            member => CardDetails.Simplify(member.Value) == CardDetails.Simplify(each.Party)))
        .GroupBy(each => (each.Party, IsOn: IsAccepted(each.Connection, each.Party)))

        // A party can send one token through a hub and directly. The newer version counts.
        .Select(same => (same.Key.IsOn, Card: same.MaxBy(each => each.UpdatedAt).Card))
        .OrderByDescending(each => (each.IsOn, each.Card.IsValid))
        .Select(each => each.Card with { IsPartyOff = !each.IsOn })
        .FirstOrDefault();

    private static Whitelist WhitelistOf(int stored) =>
        stored == (int)TokenWhitelist.Never ? Whitelist.Never : Whitelist.AllowedOffline;

    /// <summary>Tells apart two tokens that got one number before and after a restore.</summary>
    private static long CheckOf(string id) =>
        BinaryPrimitives.ReadInt64BigEndian(Digest.Of(Encoding.UTF8.GetBytes(id)).ToArray());

    private string AliasOf(long token, string id) =>
        CardAliases.ToText(aliases.Create(self, FirstNumber + token, CheckOf(id)));
}
