using Tomada.Api.Control;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Describes the exchange of card lists with each member.</summary>
internal sealed class CardStatus(CardService cards, CardAliases aliases, TimeProvider wall)
{
    public CardStatusAnswer Read()
    {
        string[]? sharedWith = cards.Sent.SharedWith;
        return new CardStatusAnswer(cards.Own.Count, HasLists: true, sharedWith,
        [
            .. from member in cards.Others
               select new MemberCardsAnswer(
                   member.Value,
                   Sent(member, cards.Sent.IsShared(member)),
                   Received(member)),
        ]);
    }

    private static string StateOf(ListSender sender, bool isShared, long pending) => sender switch
    {
        { Receipt.Stream: 0 } when !isShared => "NOT_SHARED",
        _ when !isShared => "WITHDRAWING",
        { IsResponding: false } => "UNREACHABLE",
        { Receipt.Rejection: ListRejection.TooManyCards } => "OVER_QUOTA",
        { Receipt.Rejection: ListRejection.TooManyRestarts } => "THROTTLED",
        { ConfirmedAt: not null } when pending == 0 => "CURRENT",
        _ => "SENDING",
    };

    private SentCardsAnswer Sent(CompanyId cpo, bool isShared)
    {
        ListSender sender = cards.SenderTo(cpo);
        long pending = isShared ? cards.Sent.CountPending(cpo) : 0;
        ListReceipt? receipt = sender.Receipt;
        return new SentCardsAnswer(
            StateOf(sender, isShared, pending), receipt?.Cards, pending, sender.ConfirmedAt,
            receipt?.ConflictCount ?? 0,
            [
                .. from conflict in receipt?.Conflicts ?? []
                   let number = aliases.Open(cpo, conflict.Alias).Number
                   from card in cards.Own.List(CardFilter.OfNumber(number), 0, 1, showsIds: false)
                   select new SentConflictAnswer(number, card.Id, conflict.Stands),
            ]);
    }

    private ReceivedCardsAnswer? Received(CompanyId emsp) =>
        cards.Received.Find(emsp) is not { } list ? null : new ReceivedCardsAnswer(
            list.Cards, list.ConfirmedAt,
            wall.GetUtcNow() - list.ConfirmedAt < CardLimits.FreshFor, list.Conflicts,
            [
                .. cards.Received.ConflictsOf(emsp).Select(
                    each => new ReceivedConflictAnswer(CardId.Mask(each.Id), each.Holder.Value)),
            ]);
}
