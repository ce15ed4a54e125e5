namespace Tomada.Charging;

/// <summary>
/// Finds a doubt that staff do not see when they bill all sessions of one cause. A hold names only
/// its first cause, and the same decision may just have billed the session's duplicate.
/// </summary>
public static class OtherCauses
{
    public static HoldCause? Find(
        CpoSession session, CpoEvent.Ended end, CpoEvent.FactsChanged facts) =>
        EndPolicy.WhyOverlaps(session, facts.Neighbors)
        ?? (CertainPart.MayBeBilledElsewhere(session) ? session.Causes[0] : null)
        ?? List(session, end, facts).OfType<HoldCause>()
            .FirstOrDefault(each => !IsDecided(each.Code, session.MainCause));

    private static bool IsDecided(HoldCode code, HoldCode? main) => code switch
    {
        HoldCode.OverlapsCdr => false,

        // Billing without a payer is rejected anyway.
        HoldCode.NoPayer => true,
        _ => code == main,
    };

    private static IEnumerable<HoldCause?> List(
        CpoSession session, CpoEvent.Ended end, CpoEvent.FactsChanged facts)
    {
        foreach (HoldCause each in EndPolicy.ListCauses(end.Ledger, session, end.Checks, end.Now))
        {
            yield return each;
        }

        yield return session.Causes.ElementAtOrDefault(1);
        if (session.Report.TimeDoubt is { } time)
        {
            yield return new(HoldCode.TimeInDoubt, Detail: time);
        }

        if (session.Cdr is null && end.Checks.LacksArchive())
        {
            yield return new(HoldCode.ArchiveIncomplete);
        }

        yield return TotalPolicy.WhyHeld(session, facts.Costs, facts.Others);
        yield return BillingPolicy.WhyLaterTariff(session, facts.Costs);
    }
}
