using Tomada.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>The result of one exchange with a CPO.</summary>
internal enum SendResult
{
    /// <summary>More must be sent at once.</summary>
    More,

    /// <summary>Nothing can be sent until the next change or confirmation.</summary>
    Idle,

    NoResponse,
}

/// <summary>Keeps one CPO's copy of the company's list current, one page at a time.</summary>
internal sealed partial class ListSender(
    CompanyId cpo, SentLists lists, LostBlocks lost, IPeerCalls calls, TimeProvider wall,
    ILogger log)
{
    // Each restart resends the whole list, so a CPO must not be able to demand them without end.
    private readonly TokenBucket _restarts = new(1 / 60.0, CardLimits.RestartsMax, wall);

    // After a start, the stored position may come from a backup. Sending changes before the CPO
    // has confirmed the position would hide that.
    private bool _isPositionKnown;

    /// <summary>The CPO's latest receipt since this node started.</summary>
    public ListReceipt? Receipt { get; private set; }

    /// <summary>When the CPO last had every change, if it did since this node started.</summary>
    public DateTimeOffset? ConfirmedAt { get; private set; }

    public bool IsResponding { get; private set; }

    /// <summary>Only reads the CPO's copy, while the cards are suspended.</summary>
    public async Task<Due> CompareAsync(CancellationToken stop)
    {
        await lost.TryRecoverAsync(stop);
        return Due.In(CardLimits.MembersPeriod);
    }

    /// <summary>Sends once, and returns when to send again.</summary>
    /// <param name="changed">Completes at the next change of the company's cards.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<Due> StepAsync(Task changed, CancellationToken stop) =>
        await SendAsync(stop) switch
        {
            SendResult.More => Due.Now,
            SendResult.Idle => Due.In(CardLimits.ConfirmPeriod).Or(changed),
            _ => Due.In(CardLimits.RetryPeriod),
        };

    /// <summary>Makes one call to the CPO.</summary>
    public async Task<SendResult> SendAsync(CancellationToken stop)
    {
        SentList list = lists.Open(cpo);
        if (list.EndedAt is { } endedAt)
        {
            return await WithdrawAsync(list, new Timestamp(endedAt), stop);
        }

        ListPage page = _isPositionKnown
            ? await Database.RunLongAsync(
                () => lists.NextPage(cpo, list, CardLimits.PageCardsMax))
            : lists.NextPage(cpo, list, 0);
        ListReceipt? receipt =
            await calls.CallAsync(cpo, CardListCalls.Send, page, CardLimits.PageTimeout, stop);
        Note(receipt);
        if (receipt is null || !await lost.MayReplaceAsync(stop))
        {
            _isPositionKnown = false;
            return SendResult.NoResponse;
        }

        _isPositionKnown =
            await Database.RunLongAsync(() => lists.Acknowledge(cpo, list, page, receipt));
        if (receipt.Rejection is not null)
        {
            return SendResult.Idle;
        }

        // An honest CPO always takes the start of a stream, and a page at its own position. One
        // that does not must not keep this node busy.
        bool isIgnored = _isPositionKnown
            ? receipt.Position < page.Through
            : page.After == 0 && receipt.Stream != page.Stream;
        if (isIgnored)
        {
            return SendResult.NoResponse;
        }

        if (!_isPositionKnown)
        {
            return _restarts.TryTake() ? SendResult.More : SendResult.Idle;
        }

        if (!page.IsLast || receipt.Position != page.Through)
        {
            return SendResult.More;
        }

        ConfirmedAt = wall.GetUtcNow();
        return SendResult.Idle;
    }

    /// <summary>It is repeated like a confirmation, because the CPO may restore a backup.</summary>
    private async Task<SendResult> WithdrawAsync(
        SentList list, Timestamp endedAt, CancellationToken stop)
    {
        ConfirmedAt = null;
        ListReceipt? receipt = await calls.CallAsync(
            cpo, CardListCalls.Withdraw, new ListWithdrawal(endedAt), CardLimits.PageTimeout, stop);
        Note(receipt);
        if (receipt is null)
        {
            return SendResult.NoResponse;
        }

        if (list.ErasedAt is null)
        {
            lists.AcknowledgeErasure(cpo);
        }

        return SendResult.Idle;
    }

    private void Note(ListReceipt? receipt)
    {
        IsResponding = receipt is not null;
        if (receipt is null)
        {
            return;
        }

        if (receipt.ConflictCount > 0 && Receipt is not { ConflictCount: > 0 })
        {
            LogConflicts(log, cpo);
        }

        if (receipt.Rejection is { } rejection && Receipt?.Rejection is null)
        {
            LogRejected(log, cpo, rejection);
        }

        Receipt = receipt;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Cpo} reports that another company lists some of this company's card IDs. Run "
            + "'tomada card status'.")]
    private static partial void LogConflicts(ILogger logger, CompanyId cpo);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Cpo} rejected the card list: {Why}. Run 'tomada card status'.")]
    private static partial void LogRejected(ILogger logger, CompanyId cpo, ListRejection why);
}
