using System.Collections.Concurrent;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>What the card lists need to know about the network now.</summary>
/// <param name="Members">All members.</param>
/// <param name="IsHeld">Whether a restore has suspended the company's cards. The list is then not
/// sent, because the copies at the CPOs are newer.</param>
/// <param name="Loss">The last restore, if it lost more than a moment.</param>
/// <param name="HasEvse">Whether a member has an EVSE on the ledger; null if all have.</param>
internal sealed record CardNetwork(
    IReadOnlyCollection<CompanyId> Members, bool IsHeld = false,
    DataLoss Loss = default, Func<CompanyId, bool>? HasEvse = null);

/// <summary>Runs before and after each exchange of a list that allows a card offline.</summary>
internal delegate Task CoverCards(CompanyId cpo, CancellationToken ct);

/// <summary>Holds the company's cards, and exchanges card lists with the other members.</summary>
internal sealed class CardService : IAsyncDisposable
{
    private static readonly Backoff s_retry =
        new(CardLimits.ConfirmPeriod, CardLimits.ConfirmPeriod);

    private readonly ConcurrentDictionary<CompanyId, ListSender> _senders = [];
    private readonly ConcurrentDictionary<CompanyId, bool> _sending = [];
    private readonly Database _database;
    private readonly CardAliases _aliases;
    private readonly IPeerCalls _calls;
    private readonly Func<CardNetwork> _network;
    private readonly TimeProvider _wall;
    private readonly ILogger _log;
    private readonly int _cardsMax;

    public CardService(
        CompanyId self, string dataDirectory, IPeerCalls calls, Func<CardNetwork> network,
        TimeProvider wall, ILogger log, int cardsMax = CardLimits.CardsMax)
    {
        (Self, _calls, _network, _wall, _log, _cardsMax) =
            (self, calls, network, wall, log, cardsMax);
        DataDirectory = dataDirectory;
        _database = Database.Open(dataDirectory, CardTables.Spec with { Log = log });
        _aliases = new CardAliases(_database.Read(
            db => db.Select("SELECT alias_key FROM settings", row => row.Blob(0))[0]));
        Own = new OwnCards(_database, wall);
        Backend = new BackendCards(_database, Own, wall, cardsMax);
        Sent = new SentLists(
            _database, _aliases, cpo => network().HasEvse?.Invoke(cpo) ?? true, wall);
        Outside = new OutsideCards(self, _aliases);
        Cards = new CardLookup(
            self, _database, Own, Outside, _aliases, company => Others.Contains(company), wall);
        Accepted = new AcceptedCards(self, _database, _aliases, () => Others, wall);
        Received = new ReceivedLists(Cards, _database, cardsMax, wall, log);
        calls.Handle(CardListCalls.Send, Received.ReceiveAsync);
        calls.Handle(CardListCalls.Withdraw, (emsp, _, ct) => Received.EraseAsync(emsp, ct));
        calls.Handle(CardListCalls.Read, Received.ReadAsync);
    }

    public string DataDirectory { get; }

    public CompanyId Self { get; }

    public ICards Cards { get; }

    public AcceptedCards Accepted { get; }

    public OwnCards Own { get; }

    public BackendCards Backend { get; }

    public OutsideCards Outside { get; }

    public SentLists Sent { get; }

    public ReceivedLists Received { get; }

    /// <summary>The other members; none if this company has left.</summary>
    public CompanyId[] Others => _network().Members is var members && members.Contains(Self)
        ? [.. members.Where(each => each != Self)]
        : [];

    /// <summary>Adds a card. Adding it again with the same values changes nothing.</summary>
    /// <exception cref="FormatException">The card is rejected.</exception>
    /// <exception cref="CardsDifferException">It is registered with other values.</exception>
    public OwnCardAnswer Add(AddCardRequest request)
    {
        CardDetails card = CardDetails.Parse(request, _wall.LocalTimeZone);
        using CardBatch batch = new(_database, Own);
        batch.Stage(card, line: 1);
        batch.Omit(
            type: request.Type is null, label: request.Label is null,
            driver: request.Driver is null, expiry: request.Expires is null,
            whitelist: request.Whitelist is null);
        batch.Store(request.Replace, _wall.NowMs(), _cardsMax);
        return Own.List(CardFilter.OfId(card.Id), 0, 1, showsIds: false).SingleOrDefault()
            ?? throw new FormatException("The card was removed while it was added. Add it again.");
    }

    /// <summary>Adds all cards of a seekable CSV or .xlsx file, or none.</summary>
    /// <exception cref="FormatException">The file is rejected.</exception>
    public ImportCardsAnswer Import(Stream file, CardImportOptions options)
    {
        using CardBatch batch = new(_database, Own);
        string[] warnings = new CardFile(options, _wall.LocalTimeZone, _cardsMax).Read(file, batch);
        try
        {
            ImportCardsAnswer result = batch.Store(options.Replace, _wall.NowMs(), _cardsMax);
            _database.Checkpoint();
            return result with { Warnings = warnings };
        }
        catch (CardsDifferException differ)
        {
            throw new FormatException(
                "No card was imported, because some are already registered with other values. Use "
                + "--replace to change them.\n" + string.Join('\n', differ.Cards.Select(
                    each => $"Line {each.Line}: this ID is card {each.Number}.")));
        }
    }

    /// <summary>Adds or replaces all of these cards, or none.</summary>
    /// <exception cref="FormatException">The company would have too many cards.</exception>
    public ImportCardsAnswer Save(IEnumerable<CardDetails> cards)
    {
        using CardBatch batch = new(_database, Own);
        foreach (CardDetails card in cards)
        {
            batch.Stage(card, batch.Count + 1);
        }

        return batch.Store(replaces: true, _wall.NowMs(), _cardsMax);
    }

    /// <summary>Chooses the CPOs that get the list; null for all that have an EVSE.</summary>
    public void Share(IEnumerable<CompanyId>? cpos)
    {
        Sent.Share(cpos);
        Own.Announce([]);
    }

    public ListSender SenderTo(CompanyId cpo) => _senders.GetOrAdd(cpo, _ =>
    {
        CardNetwork network = _network();
        LostBlocks lost = new(cpo, _database, Own, Sent, _calls, _log)
        {
            IsDue = network.IsHeld
                || network.Loss.IsWithin(CardLimits.ComparedFor, _wall.GetUtcNow()),
        };
        return new ListSender(cpo, Sent, lost, _calls, _wall, _log);
    });

    public CardStatusAnswer Status() => new CardStatus(this, _aliases, _wall).Read();

    /// <summary>Sends the list to the members, and erases the data of those that leave.</summary>
    public Worker CreateWorker(Supervisor tasks, CoverCards cover) => new("card lists", async ct =>
    {
        foreach (CompanyId cpo in Others)
        {
            if (_sending.TryAdd(cpo, true))
            {
                tasks.Add(new Worker($"card list for {cpo}", stop => SendAsync(cpo, cover, stop))
                {
                    Retry = s_retry,
                });
            }
        }

        await TidyAsync(ct);
        return Due.In(CardLimits.MembersPeriod);
    })
    { Retry = s_retry };

    /// <summary>Follows the members' EVSEs, and erases the lists of former members and the IDs of
    /// removed cards.</summary>
    public async Task TidyAsync(CancellationToken stop)
    {
        foreach (CompanyId emsp in Received.Emsps.Except(Others))
        {
            await Received.EraseAsync(emsp, stop);
        }

        Sent.Cpos.Except(Others).ToList().ForEach(Sent.Forget);
        FollowEvses();
        Sent.EraseRemovedIds();
    }

    public ValueTask DisposeAsync()
    {
        _database.Dispose();
        _aliases.Dispose();
        return ValueTask.CompletedTask;
    }

    private void FollowEvses()
    {
        if (!_network().IsHeld && Sent.UpdateSharing())
        {
            Own.Announce([]);
        }
    }

    /// <summary>A sender finishes when its member leaves.</summary>
    private async Task<Due> SendAsync(CompanyId cpo, CoverCards cover, CancellationToken stop)
    {
        if (Others.Contains(cpo))
        {
            ListSender sender = SenderTo(cpo);
            if (_network().IsHeld)
            {
                return await sender.CompareAsync(stop);
            }

            FollowEvses();
            Task changed = Own.Changed;

            // The CPO accepts no card offline without a standing voucher, so that goes first.
            await CoverAsync(cpo, sender, cover, stop);
            Due due = await sender.StepAsync(changed, stop);
            await CoverAsync(cpo, sender, cover, stop);
            return due;
        }

        _senders.TryRemove(cpo, out _);
        _sending.TryRemove(cpo, out _);
        return Due.Done;
    }

    private Task CoverAsync(
        CompanyId cpo, ListSender sender, CoverCards cover, CancellationToken stop) =>
        sender.IsResponding && Own.AllowsAnyOffline() && Sent.Open(cpo).EndedAt is null
            ? cover(cpo, stop)
            : Task.CompletedTask;
}
