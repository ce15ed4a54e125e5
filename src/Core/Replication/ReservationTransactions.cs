using Tomada.Ledger;

namespace Tomada.Replication;

/// <summary>The transactions for which a driver waits. They go before their company's others.
/// </summary>
public static class ReservationTransactions
{
    public static bool Includes(Body body) => body
        is ProposeTrip
        or AnswerLeg
        or AcceptLegs
        or CancelTrip
        or SnoozeTrip
        or ExtendLeg
        or MoveLeg;
}
