using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Billing.Tests;

/// <summary>The staff of both companies. They know the truth, and use the documented decisions.
/// </summary>
internal sealed class Staff(SimulatedNetwork network)
{
    private SessionReview Review => network.Cpo.Review;

    /// <summary>Keeps one of a session's bills and corrects it. Returns the last objection.
    /// </summary>
    public async Task<string?> ReviewAsync(TrueSession session, Bill[] bills)
    {
        Bill kept = bills.MaxBy(each => (each.Cents > 0, each.Wh == session.Visit.Wh))!;
        foreach (Bill other in bills.Where(each => each != kept && each.Review is not null))
        {
            await DecideAsync(Review.WriteOffAsync(Digest.Parse(other.Id!), null));
        }

        Digest id = Digest.Parse(kept.Id!);
        if (!BillChecks.IsHeld(session, bills))
        {
            return kept.Review is null ? null : await DecideAsync(
                session.Due == 0 ? Review.WriteOffAsync(id, null) : Review.DismissAsync(id, null));
        }

        // If no voucher covers the true values, the eMSP is asked.
        string card = SimulatedNetwork.CardOf(session.Visit.Driver);
        string? why = await BillAsync(id, session, null) is null
            ? null
            : await BillAsync(id, session, card);
        await network.Time.PassAsync(30);
        EmspService emsp = network.HomeOf(session.Visit.Driver).Emsp;
        foreach (WaitingRequest each in emsp.Requests.List())
        {
            await network.Time.RunAsync(emsp.Requests.AcceptAsync(each));
        }

        await network.Time.PassAsync(120);
        return why;
    }

    /// <summary>An amount is accepted only if the tariff gives at least as much.</summary>
    private async Task<string?> BillAsync(Digest id, TrueSession session, string? card)
    {
        return await TryAsync(new Money(session.Due, Currency.Brl)) is null
            ? null
            : await TryAsync(null);

        Task<string?> TryAsync(Money? amount) => DecideAsync(Review.BillAsync(
            id,
            session.Visit.Wh,
            SimulatedNetwork.ToLedger(session.End),
            null,
            new BillChanges(SimulatedNetwork.ToLedger(session.Start), amount, Card: card)));
    }

    private async Task<string?> DecideAsync(Task<ReviewResult> decision) =>
        (await network.Time.RunAsync(decision)).Why;
}
