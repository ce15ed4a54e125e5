using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Pushes the cards to CPO backends as tokens, and serves the list of tokens.</summary>
internal sealed class TokenSender
{
    private const string Filter = "changed_at >= ?1 AND changed_at < ?2 AND instr(?3, home) = 0";

    // Counting a million tokens for each page would make a crawl quadratic.
    private readonly ConcurrentDictionary<string, (long From, long To, string Only, long Total)>
        _totals = [];

    private readonly OcpiContext _context;
    private readonly TokenCopy _copy;

    public TokenSender(OcpiContext context, TokenCopy copy)
    {
        (_context, _copy) = (context, copy);
        context.Outbox.Register(TokenCopy.Kind, PushAsync);
        context.Routes.Map(
            new OcpiRoute(
                HttpMethod.Get, ModuleIds.Tokens, OcpiSide.Sender, "", DataKind: ObjectKind.Token),
            (request, _) => Task.FromResult(List(request)));
    }

    /// <summary>Marks all tokens after a handshake or a change of the settings.</summary>
    public async Task MarkAllAsync(OcpiPartner partner, CancellationToken ct)
    {
        OcpiConnection connection = partner.Connection;
        if (!partner.Offers(ModuleIds.Tokens, OcpiSide.Receiver))
        {
            await ForgetAsync(partner);
            return;
        }

        // Each handshake changes the credentials, so a renewal sends all tokens again.
        string settings = string.Join(
            ' ', connection.Party, connection.IsHub, connection.Get(OcpiSettings.LeaveOut),
            Digest.Of(Encoding.UTF8.GetBytes($"{connection.Tokens.Outgoing}")).ToShortString());
        await _context.Database.WriteAsync(db => db.Execute(
            "INSERT INTO cpo_token_pushes VALUES (?1, ?2, 0) "
            + "ON CONFLICT DO UPDATE SET settings = ?2, through = 0 WHERE settings != ?2",
            partner.Name, settings));
        bool hasMore = true;
        while (hasMore)
        {
            ct.ThrowIfCancellationRequested();
            hasMore = await _context.Database.WriteAsync(db =>
            {
                List<long> numbers = db.Select(
                    "SELECT number FROM cpo_tokens WHERE number > (SELECT through FROM "
                    + "cpo_token_pushes WHERE connection = ?1) ORDER BY number LIMIT ?2",
                    row => row.GetInt64(0), partner.Name, BackendChargingLimits.TokensPerWriteMax);
                numbers.ForEach(each => _context.Outbox.Mark(
                    db, partner.Name, TokenCopy.Kind, each.ToString(CultureInfo.InvariantCulture),
                    OutboxPriority.Bulk));
                db.Execute(
                    "UPDATE cpo_token_pushes SET through = ?2 WHERE connection = ?1",
                    partner.Name, numbers.LastOrDefault(long.MaxValue));
                return numbers.Count > 0;
            });
        }
    }

    /// <summary>Stops marking tokens for a backend.</summary>
    public Task ForgetAsync(OcpiPartner partner) => _context.Database.WriteAsync(db =>
    {
        db.Execute("DELETE FROM cpo_token_pushes WHERE connection = ?1", partner.Name);
        db.Execute("DELETE FROM cpo_sent_tokens WHERE connection = ?1", partner.Name);
    });

    private static void Forget(
        SqliteConnection db, OcpiPartner partner, long number, AcceptedCard card) => db.Execute(
        "DELETE FROM cpo_sent_tokens WHERE connection = ?1 AND number = ?2 AND home = ?3 "
        + "AND type = ?4",
        partner.Name, number, card.Home.Value, (int)card.Type);

    private JsonObject Write(StoredToken token, OcpiConnection connection) =>
        TokenJson.Write(token.Card, connection, _context.Ledger.State(), token.ChangedAt);

    /// <summary>Invalidates the backend's outdated tokens of a card, then sends the current one.
    /// </summary>
    private async Task<OcpiResponse?> PushAsync(OutboxItem item, CancellationToken ct)
    {
        OcpiPartner partner = item.Partner;
        if (_copy.Find(long.Parse(item.Key, CultureInfo.InvariantCulture)) is not { } token
            || !partner.Offers(ModuleIds.Tokens, OcpiSide.Receiver))
        {
            return null;
        }

        bool isShown = !partner.Connection.LeavesOut(token.Card.Home);
        List<AcceptedCard> sent = _context.Database.Read(db => db.Select(
            "SELECT home, type FROM cpo_sent_tokens WHERE connection = ?1 AND number = ?2",
            row => token.Card with
            {
                Home = CompanyId.Parse(row.GetString(0)),
                Type = (CardType)row.GetInt32(1),
            },
            partner.Name, token.Number));
        bool wasSent = isShown && sent.Remove(token.Card);
        OcpiResponse? failure = null;
        foreach (AcceptedCard outdated in sent)
        {
            (OcpiResponse response, token) = await RetractAsync(partner, token, outdated, ct);
            failure ??= response.IsSuccess || response.IsNotFound ? null : response;
        }

        if (!isShown || failure?.Outcome == OcpiOutcome.Unavailable)
        {
            return failure;
        }

        OcpiResponse current = await SendCurrentAsync(partner, token, wasSent, ct);
        return current.IsSuccess ? failure ?? current : current;
    }

    /// <summary>OCPI cannot delete a token. Returns the card with a time after this update.
    /// </summary>
    private async Task<(OcpiResponse Response, StoredToken Token)> RetractAsync(
        OcpiPartner partner, StoredToken token, AcceptedCard outdated, CancellationToken ct)
    {
        DateTimeOffset now = new[] { token.ChangedAt, _context.Clock.GetUtcNow() }.Max();
        OcpiResponse response = await PutAsync(
            partner, token with { Card = outdated with { IsBlocked = true }, ChangedAt = now }, ct);
        if (!response.IsSuccess && !response.IsNotFound)
        {
            return (response, token);
        }

        // A backend may ignore the card's next token unless it is newer by a whole second.
        token = token with { ChangedAt = now.AddSeconds(1) };
        await _context.Database.WriteAsync(db =>
        {
            Forget(db, partner, token.Number, outdated);
            db.Execute(
                "UPDATE cpo_tokens SET changed_at = max(changed_at, ?2) WHERE number = ?1",
                token.Number, token.ChangedAt.ToUnixTimeMilliseconds());
        });
        return (response, token);
    }

    private async Task<OcpiResponse> SendCurrentAsync(
        OcpiPartner partner, StoredToken token, bool wasSent, CancellationToken ct)
    {
        // The row comes first, because the backend may store a token whose response is lost.
        AcceptedCard card = token.Card;
        if (!wasSent && !card.IsBlocked)
        {
            await _context.Database.WriteAsync(db => db.Execute(
                "INSERT OR IGNORE INTO cpo_sent_tokens VALUES (?1, ?2, ?3, ?4)",
                partner.Name, token.Number, card.Home.Value, (int)card.Type));
        }

        OcpiResponse response = await PutAsync(partner, token, ct);
        if (wasSent && card.IsBlocked && response.IsSuccess)
        {
            await _context.Database.WriteAsync(db => Forget(db, partner, token.Number, card));
        }

        return response;
    }

    private async Task<OcpiResponse> PutAsync(
        OcpiPartner partner, StoredToken token, CancellationToken ct)
    {
        OcpiParty party = partner.Connection.PartyOf(token.Card.Home);
        string uid = CardId.Spell(token.Card.Id);
        OcpiResponse response =
            await SendAsync(HttpMethod.Put, uid, Write(token, partner.Connection));
        if (!response.IsSuccess || !token.Card.IsBlocked || uid == token.Card.Id)
        {
            return response;
        }

        // Earlier releases sent the uid without its colon. A backend may not know that token.
        OcpiResponse earlier = await SendAsync(
            HttpMethod.Patch, token.Card.Id,
            new() { ["valid"] = false, ["last_updated"] = OcpiJson.Time(token.ChangedAt) });
        return earlier.Outcome == OcpiOutcome.Unavailable ? earlier : response;

        Task<OcpiResponse> SendAsync(
            HttpMethod method, string id, JsonObject body) => partner.SendAsync(
            new OcpiCall(
                method, ModuleIds.Tokens, OcpiSide.Receiver, party.CountryCode, party.PartyId, id)
            {
                Body = body,
                BodyKind = ObjectKind.Token,
                Query = [("type", TokenJson.NameOf(token.Card.Type))],
                From = party,
            },
            ct);
    }

    private OcpiReply List(OcpiRequest request)
    {
        OcpiConnection connection = request.Partner.Connection;
        PageQuery page = request.ReadPage();
        long after = request.ReadCursorNumber();
        long from = page.From?.ToUnixTimeMilliseconds() ?? 0;
        long to = page.To?.ToUnixTimeMilliseconds() ?? long.MaxValue;
        string leftOut = connection.Get(OcpiSettings.LeaveOut);
        string only = connection.MemberOf(request.To)?.Value ?? "";
        return _context.Database.Read(db =>
        {
            if (after == 0 || !_totals.TryGetValue(connection.Name, out var counted)
                || (counted.From, counted.To, counted.Only) != (from, to, only))
            {
                _totals[connection.Name] = counted = (from, to, only, db.Number(
                    $"SELECT count(*) FROM cpo_tokens WHERE {Filter} AND ?4 IN ('', home)",
                    from, to, leftOut, only));
            }

            List<StoredToken> found = db.Select(
                $"{TokenCopy.Select}{Filter} AND ?4 IN ('', home) AND number > ?5 "
                + "ORDER BY number LIMIT ?6 OFFSET ?7",
                TokenCopy.Read, from, to, leftOut, only, after, page.Limit + 1, page.Offset);
            return OcpiReply.Page(
                found.Take(page.Limit).Select(each => Write(each, connection)), counted.Total,
                found.Count > page.Limit
                    ? found[^2].Number.ToString(CultureInfo.InvariantCulture)
                    : null);
        });
    }
}
