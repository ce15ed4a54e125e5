using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// In editions 1 and 2, a CDR has no deadline until its eMSP acknowledges it. Such CDRs share one
/// deadline in edition 3: a full acceptance time after the block that raised the edition.
/// </summary>
internal static class UndatedCdrs
{
    private const string Subject = "all";

    /// <summary>
    /// Sets or clears the shared deadline at the end of a block. The block that raises the edition
    /// cannot set it, because older programs must still compute the same block.
    /// </summary>
    public static void Schedule(Working state)
    {
        if (!state.Edition.StartsAcceptanceAtIssue)
        {
            return;
        }

        if (state.Of(Tables.UndatedCdrs).Rows.IsEmpty)
        {
            Deadlines.Clear(state, DeadlineKind.UndatedCdrs, Subject);
        }
        else if (Deadlines.Find(state, DeadlineKind.UndatedCdrs, Subject) is null)
        {
            Deadlines.Set(state, DeadlineKind.UndatedCdrs, Subject, DeadlineOf(state));
        }
    }

    /// <summary>Returns the shared deadline, also in the first block, before it is set.</summary>
    public static Timestamp DeadlineOf(Working state) =>
        Deadlines.Find(state, DeadlineKind.UndatedCdrs, Subject)
        ?? new Timestamp(state.ParentTime.UnixMs + state.Rules.AcceptanceMs);

    /// <summary>Accepts as many as one block may; the next blocks continue.</summary>
    public static void AcceptSome(Working state)
    {
        SessionId[] due =
            [.. state.Of(Tables.UndatedCdrs).Rows.Keys.Take(ClearingLimits.UndatedStepMax)];
        foreach (SessionId id in due)
        {
            CdrRules.Accept(state, id);
        }

        if (!state.Of(Tables.UndatedCdrs).Rows.IsEmpty)
        {
            Deadlines.Set(state, DeadlineKind.UndatedCdrs, Subject, state.Time);
        }
    }

    public static IEnumerable<KeyValuePair<SessionId, bool>> Derive(StateRows rows) =>
        rows.Of(Tables.Cdrs).Values
            .Where(cdr => cdr.State == CdrState.Issued)
            .Where(cdr => !rows.Of(Tables.DeadlineTimes).ContainsKey(
                new DeadlineSubject(DeadlineKind.CdrSilence, cdr.Session.ToString())))
            .Select(cdr => KeyValuePair.Create(cdr.Session, true));
}
