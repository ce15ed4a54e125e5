using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>A card as the backends were last told.</summary>
/// <param name="Number">Its key in the outbox. It is safe to show.</param>
/// <param name="Card">An expired or removed card counts as blocked.</param>
/// <param name="IsRemoved">Whether no list has it any more.</param>
/// <param name="AddedAt">When the node first had it.</param>
/// <param name="ChangedAt">Its <c>last_updated</c>.</param>
internal sealed record StoredToken(
    long Number, AcceptedCard Card, bool IsRemoved, DateTimeOffset AddedAt,
    DateTimeOffset ChangedAt);

/// <summary>
/// Keeps a copy of the accepted cards with the time of each change, and marks changes for the
/// backends. It compares all cards after a start, so no change is lost when the node is killed.
/// </summary>
internal sealed class TokenCopy : IDisposable
{
    public const string Kind = "token";

    public const string Select =
        "SELECT number, id, home, alias, type, whitelist, is_invalid, due_at, is_removed, "
        + "added_at, changed_at FROM cpo_tokens WHERE ";

    // Card IDs are ASCII, so this follows all of them.
    private const string AfterAll = "\u0080";

    private readonly Lock _gate = new();
    private readonly OcpiContext _context;
    private readonly CardService _cards;
    private readonly Wakeup _wakeup = new();
    private HashSet<string> _changed = [];
    private bool _isAllChanged = true;
    private long _ownChange;

    public TokenCopy(OcpiContext context, CardService cards)
    {
        (_context, _cards) = (context, cards);
        _cards.Received.Changed += Note;
        context.Partners.Changed += OnPartner;
    }

    private long Now => _context.Clock.NowMs();

    public static StoredToken Read(SqliteDataReader row) => new(
        row.GetInt64(0),
        new AcceptedCard(
            row.GetString(1), CompanyId.Parse(row.GetString(2)), row.GetString(3),
            (CardType)row.GetInt32(4), (Whitelist)row.GetInt32(5), row.GetBoolean(6),
            row.GetBoolean(6) ? null : row.NumberOrNull(7)),
        row.GetBoolean(8), row.TimeOrNull(9)!.Value, row.TimeOrNull(10)!.Value);

    public StoredToken? Find(long number) => Find("number = ?1", number);

    public StoredToken? FindById(string id) => Find("id = ?1", id);

    public StoredToken? FindByContract(string contract) =>
        Find("alias = ?1", contract.ToUpperInvariant());

    /// <summary>Follows the card lists until it is canceled, while a CPO backend exists.</summary>
    public Task RunAsync(CancellationToken ct)
    {
        (string? From, long NextAt) scan = default;
        return _context.Work.RunAsync("cards", _ => StepAsync(), _wakeup, ct);

        async Task<Due> StepAsync()
        {
            Task ownChanged = _cards.Own.Changed;
            Due nextRound = Due.In(BackendChargingLimits.RoundInterval);
            if (!_context.Partners.All.Any(
                each => each.IsCpo && each.Connection.State != ConnectionState.Removing))
            {
                return nextRound;
            }

            // If this step fails, the next one compares all cards.
            (string? from, long nextAt) = scan;
            scan = default;

            // Single changes go first, so that a block does not wait for a long comparison.
            await CompareChangedAsync();
            if (from is null && (TakeAllChanged() || Now >= nextAt))
            {
                from = "";
                nextAt = Now + (long)BackendChargingLimits.CompareAllEvery.TotalMilliseconds;
            }

            from = from is null ? null : await CompareRangeAsync(from);
            bool hasMore = from is not null || await CompareDueAsync();
            scan = (from, nextAt);
            return hasMore ? Due.Now : nextRound.Or(ownChanged);
        }
    }

    public void Dispose()
    {
        _cards.Received.Changed -= Note;
        _context.Partners.Changed -= OnPartner;
    }

    private StoredToken? Find(string where, object value) =>
        _context.Database.Read(db => db.Select(Select + where, Read, value)).FirstOrDefault();

    private void OnPartner(OcpiPartner partner, PartnerChange change)
    {
        if (change == PartnerChange.Registered)
        {
            Note(null);
        }
    }

    /// <param name="ids">The cards that may have changed; null for any.</param>
    public void Note(IReadOnlyCollection<string>? ids)
    {
        lock (_gate)
        {
            // Large pages leave room for the few cards of a block.
            if (ids is null
                || _changed.Count + (2 * ids.Count) > BackendChargingLimits.ChangedCardsMax)
            {
                _isAllChanged = true;
            }
            else
            {
                _changed.UnionWith(ids);
            }
        }

        _wakeup.Set();
    }

    private bool TakeAllChanged()
    {
        lock (_gate)
        {
            (bool result, _isAllChanged) = (_isAllChanged, false);
            return result;
        }
    }

    private async Task CompareChangedAsync()
    {
        long last = _cards.Accepted.LastOwnChange;
        if (last != _ownChange)
        {
            Note(_cards.Accepted.OwnChanges(_ownChange, BackendChargingLimits.ChangedCardsMax + 1));
            _ownChange = last;
        }

        HashSet<string> ids;
        lock (_gate)
        {
            (ids, _changed) = (_changed, []);
        }

        foreach (string[] some in ids.Chunk(BackendChargingLimits.TokensPerWriteMax))
        {
            await CompareAsync([.. some.Select(id => (id, id))]);
        }
    }

    /// <summary>Compares the cards after an ID. Returns where it stopped; null at the end.
    /// </summary>
    private async Task<string?> CompareRangeAsync(string after)
    {
        const int Count = BackendChargingLimits.TokensPerWriteMax;
        string? stored = _context.Database.Read(db => db.Select(
            "SELECT id FROM cpo_tokens WHERE id > ?1 ORDER BY id LIMIT 1 OFFSET ?2",
            row => row.GetString(0), after, Count - 1)).FirstOrDefault();
        string? last = new[] { stored, _cards.Accepted.EndOfRange(after, Count) }
            .Min(StringComparer.Ordinal);
        await CompareAsync([(after, last ?? AfterAll)]);
        return last;
    }

    /// <summary>Invalidates expired cards and erases removed ones. False if none was due.
    /// </summary>
    private async Task<bool> CompareDueAsync()
    {
        List<string> due = _context.Database.Read(db => db.Select(
            "SELECT id FROM cpo_tokens WHERE due_at <= ?1 LIMIT ?2",
            row => row.GetString(0), Now, BackendChargingLimits.TokensPerWriteMax));
        if (due.Count == 0)
        {
            return false;
        }

        await CompareAsync([.. due.Select(id => (id, id))]);
        long now = Now;
        await _context.Database.WriteAsync(db =>
        {
            // A backend that has not received the removal would keep the token as valid.
            db.Execute(
                """
                UPDATE cpo_tokens SET due_at = ?2 WHERE due_at <= ?1 AND is_removed = 1
                    AND EXISTS (SELECT 1 FROM outbox
                        WHERE connection IN (SELECT connection FROM cpo_token_pushes)
                            AND kind = ?3 AND key = CAST(cpo_tokens.number AS TEXT))
                """,
                now, now + (long)BackendChargingLimits.CompareAllEvery.TotalMilliseconds, Kind);
            db.Execute("DELETE FROM cpo_tokens WHERE due_at <= ?1 AND is_removed = 1", now);
        });
        return true;
    }

    private Task CompareAsync(List<(string First, string Last)> ranges)
    {
        long now = Now;
        Dictionary<string, StoredToken> stored = _context.Database.Read(db => ranges
            .SelectMany(x => db.Select(Select + "id BETWEEN ?1 AND ?2", Read, x.First, x.Last))
            .ToDictionary(each => each.Card.Id, StringComparer.Ordinal));
        List<(AcceptedCard Card, bool IsRemoved, bool IsBlock)> changes = [];
        foreach (AcceptedCard each in ranges.SelectMany(x => _cards.Accepted.Read(x.First, x.Last)))
        {
            AcceptedCard card = each.IsValid(now) ? each : Invalid(each);
            stored.Remove(card.Id, out StoredToken? known);
            if (known is not { IsRemoved: false } || known.Card != card)
            {
                changes.Add((card, false, card.IsBlocked && known is not null));
            }
        }

        changes.AddRange(stored.Values.Where(each => !each.IsRemoved)
            .Select(each => (Invalid(each.Card), true, false)));
        return changes.Count == 0
            ? Task.CompletedTask
            : _context.Database.WriteAsync(db => Store(db, changes));

        static AcceptedCard Invalid(AcceptedCard card) =>
            card with { IsBlocked = true, ExpiresAt = null };
    }

    private void Store(
        SqliteConnection db, List<(AcceptedCard Card, bool IsRemoved, bool IsBlock)> changes)
    {
        long now = Now;
        long erasedAt = now + (long)BackendChargingLimits.RemovedTokenKept.TotalMilliseconds;
        List<string> connections =
            db.Select("SELECT connection FROM cpo_token_pushes", row => row.GetString(0));
        foreach ((AcceptedCard card, bool isRemoved, bool isBlock) in changes)
        {
            long number = db.Number(
                """
                INSERT INTO cpo_tokens VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?9)
                ON CONFLICT (id) DO UPDATE SET home = ?2, alias = ?3, type = ?4, whitelist = ?5,
                    is_invalid = ?6, is_removed = ?7, due_at = ?8, changed_at = max(changed_at, ?9)
                RETURNING number
                """,
                card.Id, card.Home.Value, card.Alias, (int)card.Type, (int)card.Whitelist,
                card.IsBlocked, isRemoved,
                CardTables.OrNull(isRemoved ? erasedAt : card.ExpiresAt), now);

            // A whole list that is withdrawn must not delay a single block.
            OutboxPriority priority = isBlock || (isRemoved && changes.Count == 1)
                ? OutboxPriority.Urgent
                : OutboxPriority.Bulk;
            connections.ForEach(each => _context.Outbox.Mark(
                db, each, Kind, number.ToString(CultureInfo.InvariantCulture), priority));
        }
    }
}
