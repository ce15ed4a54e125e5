using Microsoft.Data.Sqlite;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>
/// After a restore, blocks the cards that one CPO's newer copy of the list has as blocked or
/// removed. A copy never adds or unblocks a card. Cards of OCPI backends follow their tokens.
/// </summary>
internal sealed partial class LostBlocks(
    CompanyId cpo, Database database, OwnCards own, SentLists lists, IPeerCalls calls, ILogger log)
{
    // A list that is being replaced can hold all old cards and all new ones.
    private const int PagesMax = (2 * CardLimits.CardsMax / CardLimits.PageCardsMax) + 1;

    private int _failures;

    /// <summary>Whether the CPO's copy has yet to be read.</summary>
    public bool IsDue { get; set; }

    // The copy is not signed, so a competitor could use it to block every card.
    private long LostMax => Math.Max(
        CardLimits.LostBlocksMax, own.Count * CardLimits.LostBlocksPercentMax / 100);

    /// <summary>Call it when the CPO responds. Returns whether its copy may be replaced.</summary>
    public async Task<bool> MayReplaceAsync(CancellationToken stop)
    {
        if (!await TryRecoverAsync(stop) && ++_failures >= CardLimits.ComparisonAttemptsMax)
        {
            LogUnread(log, cpo);
            IsDue = false;
        }

        return !IsDue;
    }

    /// <summary>Reads the copy once. Returns false if the CPO did not send all of it.</summary>
    public async Task<bool> TryRecoverAsync(CancellationToken stop)
    {
        string? after = null;
        List<long> lost = [];
        for (int pages = 0; IsDue && pages < PagesMax; pages++)
        {
            if (await calls.CallAsync(
                cpo, CardListCalls.Read, new(after), CardLimits.PageTimeout, stop) is not { } page)
            {
                return false;
            }

            (SentList sent, string from) = (lists.Open(cpo), after ?? "");
            after = page.Cards.Length == CardLimits.PageCardsMax ? page.Cards[^1].Id : null;
            lost.AddRange(await Database.RunLongAsync(
                () => database.Read(db => FindLost(db, sent, page, from, after))));
            IsDue = after is not null;
            if (lost.Count > LostMax)
            {
                LogTooMany(log, cpo, LostMax);
                IsDue = false;
                return true;
            }
        }

        Block(lost);
        return !IsDue;
    }

    /// <summary>Compares the usable cards in a page's range of IDs with that page.</summary>
    private static List<long> FindLost(
        SqliteConnection db, SentList sent, CopyPage page, string after, string? last)
    {
        ILookup<string, CardState> copy = page.Cards.ToLookup(each => each.Id, each => each.State);

        // At position 0, the copy still has the cards of the stream before.
        bool isSameStream = page.Stream == sent.Stream && page.Position > 0;
        List<long> lost = [];
        db.ForEach(
            """
            SELECT number, id, change FROM cards WHERE id > ?1 AND id <= ifnull(?2, char(1114111))
            AND is_removed = 0 AND blocked_at IS NULL AND token IS NULL
            """,
            row =>
            {
                (string id, long change) = (row.GetString(1), row.GetInt64(2));

                // A copy that lacks the card's latest change is older, not newer.
                bool isOlder = isSameStream && page.Position < change;
                bool isRemoved = isSameStream && change <= sent.Acknowledged && !copy.Contains(id);
                if (!isOlder && (isRemoved || copy[id].Contains(CardState.Blocked)))
                {
                    lost.Add(row.GetInt64(0));
                }
            },
            after, CardTables.OrNull(last));
        return lost;
    }

    private void Block(List<long> numbers)
    {
        if (numbers.Count == 0)
        {
            return;
        }

        List<long> blocked = database.Write(db => numbers.FindAll(each => own.Block(db, each)));
        own.Announce(blocked);
        blocked.ForEach(number => LogBlocked(log, number, cpo));
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Card {Number} is blocked again, because it is blocked or removed in the list "
            + "that {Cpo} received before this node was restored.")]
    private static partial void LogBlocked(ILogger logger, long number, CompanyId cpo);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The card list that {Cpo} returned would block more than {Limit} cards, so it "
            + "was ignored. Block again the cards that were blocked after the backup.")]
    private static partial void LogTooMany(ILogger logger, CompanyId cpo, long limit);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Cpo} did not return its copy of the card list. Block again the cards that "
            + "were blocked after the backup.")]
    private static partial void LogUnread(ILogger logger, CompanyId cpo);
}
