using Tomada.Billing.Tests.Stories;

namespace Tomada.Billing.Tests.Truth;

/// <summary>What the nodes made of a session: a CDR, a task for staff, or both.</summary>
/// <param name="Evse">The EVSE's number.</param>
/// <param name="Driver">The driver whom the eMSP bills, if it knows one.</param>
/// <param name="Start">The start.</param>
/// <param name="Wh">The energy.</param>
/// <param name="Cents">The amount of a CDR that stands.</param>
/// <param name="Review">The cause that staff see.</param>
/// <param name="Id">The session's ID at the CPO.</param>
internal sealed record Bill(
    int Evse, int? Driver, DateTimeOffset Start, long Wh, long? Cents, string? Review, string? Id)
{
    /// <summary>The number of the true session whose messages caused it.</summary>
    public int? Origin { get; init; }

    /// <summary>The session's state at the CPO. It only explains a failure.</summary>
    public string State { get; init; } = "";

    public override string ToString() =>
        $"driver {Driver}, EVSE {Evse}, {Start:dd HH:mm:ss}, {Wh} Wh: "
        + (Cents is null ? $"no CDR, {State}" : $"billed {Cents}")
        + (Review is null ? "" : $", {Review}");
}

/// <summary>A broken check.</summary>
/// <param name="Check">Its name. A shrunk story must break the same check.</param>
/// <param name="Details">The session and its bills.</param>
/// <param name="Episode">The session's episode.</param>
internal sealed record Violation(string Check, string Details, Episode? Episode = null)
{
    /// <summary>The story's OCPP or OCPI messages, and all of its bills.</summary>
    public IReadOnlyList<string> Trace { get; init; } = [];

    /// <summary>Whether it only costs staff a needless review.</summary>
    public bool IsNeedlessReview => Check is BillChecks.NeedlessHold or BillChecks.NeedlessReview;

    public override string ToString() => $"{Check}\n{Details}".TrimEnd();
}

/// <summary>Compares the bills with the truth.</summary>
internal static class BillChecks
{
    public const string NeedlessHold = "held although the messages determine the price";
    public const string NeedlessReview = "in review without a doubt";

    /// <summary>Assigns each bill to the session whose messages caused it.</summary>
    public static ILookup<TrueSession, Bill> Assign(
        IReadOnlyList<TrueSession> sessions, IEnumerable<Bill> bills) =>
        bills.Where(bill => bill is not { Origin: null, Cents: null, Review: null }).ToLookup(
            bill => sessions.FirstOrDefault(each => each.Number == bill.Origin)
                ?? throw new InvalidOperationException($"A bill belongs to no session.\n{bill}"));

    /// <summary>Returns whether a session is not billed in full until staff decide.</summary>
    public static bool IsHeld(TrueSession session, IEnumerable<Bill> bills) =>
        bills.Any(each => each.Review is not null)
        && bills.Sum(each => each.Cents ?? 0) < session.Due - session.Tolerance;

    /// <summary>Returns the first check that a session's bills break, or null.</summary>
    /// <param name="session">The truth.</param>
    /// <param name="bills">Its bills.</param>
    /// <param name="all">All sessions of its story.</param>
    /// <param name="isReviewed">Whether staff have entered the truth.</param>
    public static Violation? Check(
        TrueSession session, Bill[] bills, List<TrueSession> all, bool isReviewed)
    {
        (bool mayBeHeld, long proven) = (session.MayBeHeld(all), session.FindProven(all));
        Bill[] cdrs = Array.FindAll(bills, each => each.Cents > 0);
        long billed = cdrs.Sum(each => each.Cents!.Value);
        bool hasReview = bills.Any(each => each.Review is not null);
        bool isHeld = IsHeld(session, bills);
        bool isInDoubt = mayBeHeld || session.Episode.Has(Distortion.ChangesIds);
        (bool IsBroken, string Check)[] checks =
        [
            (cdrs.Length > 1, "billed twice"),
            (cdrs.Any(each => each.Driver != session.Visit.Driver), "wrong payer"),
            (cdrs.Any(each => each.Evse != session.Visit.Evse), "wrong EVSE"),
            (cdrs.Any(each => each.Wh > session.Visit.Wh), "too much energy"),
            (billed > session.Due + session.Tolerance, "billed too much"),
            ((isReviewed || !isHeld) && billed < proven - session.Tolerance,
                billed == 0 ? "neither billed nor held" : "billed too little"),
            (isReviewed && hasReview, "still in review"),
            (isHeld && !mayBeHeld, NeedlessHold),
            (hasReview && !isInDoubt, NeedlessReview),
        ];
        return checks.FirstOrDefault(each => each.IsBroken).Check is { } broken
            ? new Violation(
                isReviewed ? $"after the review: {broken}" : broken,
                $"{session}, proven {proven}" + string.Concat(bills.Select(each => $"\n  {each}")),
                session.Episode)
            : null;
    }
}
