using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>An authorization as a backend knows it. It does not print its token.</summary>
/// <param name="Reference">The <c>authorization_reference</c>.</param>
/// <param name="Token">A card's ID, or the ID of a token that was made for a command.</param>
/// <param name="IsCard">Whether the token is a card.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="Location">The location at which the session may start.</param>
/// <param name="Payer">The ID of the node's authorization, or of the reservation's leg.</param>
/// <param name="LegKey">For a reservation: its secret, once the eMSP has sent it.</param>
/// <param name="At">The ledger time at which it was given.</param>
/// <param name="StartBy">The session must start before this ledger time.</param>
internal sealed record Ticket(
    string Reference, string Token, bool IsCard, CompanyId Home, LocationId Location, string Payer,
    LegSecret? LegKey, Timestamp At, Timestamp StartBy)
{
    // OCPP 1.6 cuts longer ID tags.
    private const int TokenLength = 20;
    private const int ReferenceLength = 32;

    /// <summary>The token of a ticket for a command. Only that one session can use it.</summary>
    public AcceptedCard AdHocCard =>
        new(Token, Home, Token, CardType.AdHocUser, Whitelist.Never, false, null);

    public static string NewReference() => RandomNumberGenerator.GetHexString(ReferenceLength);

    public static string NewToken() => RandomNumberGenerator.GetHexString(TokenLength);

    /// <summary>
    /// Returns the <c>group_id</c> of a leg's RESERVE_NOW. A card of the driver gets it too, so
    /// that the locked charging station accepts the card.
    /// </summary>
    public static string GroupOf(LegId leg) => Convert.ToHexString(
        Digest.Tagged("tomada/v1/reservation-group", LegId.Codec.Encode(leg)).ToArray())
        [..TokenLength];

    public override string ToString() => Reference;
}

/// <summary>Stores the authorizations that backends were given. Thread-safe.</summary>
internal sealed class Tickets(OcpiContext context)
{
    private const int NearestMax = 50;

    private const string Select =
        "SELECT reference, token, is_card, home, location, payer, leg_key, at, start_by "
        + "FROM cpo_tickets WHERE ";

    public static LegSecret? ReadKey(SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : LegSecret.Codec.Decode(row.Blob(column));

    public static object WriteKey(LegSecret? key) =>
        CardTables.OrNull(key is null ? null : LegSecret.Codec.Encode(key));

    public Ticket? Find(string? reference) =>
        reference is null ? null : Read("reference = ?1", reference).FirstOrDefault();

    /// <summary>Lists a token's latest tickets up to a ledger time, the newest first.</summary>
    public List<Ticket> Of(string token, Timestamp until) =>
        Read("token = ?1 AND at <= ?2 ORDER BY at DESC LIMIT ?3", token, until.UnixMs, NearestMax);

    /// <summary>Returns whether the eMSP has sent a leg's secret, for a card or its app.</summary>
    public bool HasKey(LegId leg) =>
        Read("payer = ?1 AND leg_key IS NOT NULL LIMIT 1", leg.ToString()).Count > 0;

    public Task SaveAsync(Ticket ticket) => context.Database.WriteAsync(db => Save(db, ticket));

    /// <summary>Stores the ticket of a command. A payer keeps its first token and reference.
    /// </summary>
    public Task<Ticket> SaveForCommandAsync(Ticket ticket) => context.Database.WriteAsync(db =>
    {
        Ticket saved =
            db.Select(Select + "payer = ?1 AND is_card = 0", Read, ticket.Payer) is [var known, ..]
                ? known with { LegKey = ticket.LegKey ?? known.LegKey, StartBy = ticket.StartBy }
                : ticket;
        Save(db, saved);
        return saved;
    });

    private static Ticket Read(SqliteDataReader row) => new(
        row.GetString(0), row.GetString(1), row.GetBoolean(2), CompanyId.Parse(row.GetString(3)),
        LocationId.Parse(row.GetString(4)), row.GetString(5), ReadKey(row, 6),
        new Timestamp(row.GetInt64(7)), new Timestamp(row.GetInt64(8)));

    private List<Ticket> Read(string where, params object[] values) =>
        context.Database.Read(db => db.Select(Select + where, Read, values));

    private void Save(SqliteConnection db, Ticket ticket) => db.Execute(
        "INSERT INTO cpo_tickets VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) "
        + "ON CONFLICT DO UPDATE SET leg_key = ?7, start_by = ?9, changed_at = ?10",
        ticket.Reference, ticket.Token, ticket.IsCard, ticket.Home.Value,
        ticket.Location.ToString(), ticket.Payer, WriteKey(ticket.LegKey), ticket.At.UnixMs,
        ticket.StartBy.UnixMs, context.Clock.NowMs());
}
