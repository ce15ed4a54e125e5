using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A report time that a vote has shortened.</summary>
/// <param name="ReportMs">The longer time.</param>
/// <param name="EndedAt">The block time of the vote.</param>
public sealed record EarlierReportTime(long ReportMs, Timestamp EndedAt)
{
    public static Codec<EarlierReportTime> Codec { get; } =
        RecordCodec<EarlierReportTime>.Versioned(1)
            .Field(1, "reportMs", x => x.ReportMs, Codecs.Long(1, Rules.ReportMostMs))
            .Field(2, "endedAt", x => x.EndedAt, Timestamp.Codec);
}

/// <summary>Keeps a vote for a shorter report time from voiding signed vouchers.</summary>
internal static class ReportTimes
{
    /// <summary>Returns the longest report time under which a valid voucher was signed.</summary>
    public static long LongestMs(Working state)
    {
        long currentMs = state.Rules.ReportTimeMs;
        if (!state.Of(Tables.EarlierReportTime).TryGet(Tables.OnlyRow, out var earlier))
        {
            return currentMs;
        }

        Timestamp last =
            new(earlier.EndedAt.UnixMs + VoucherLimits.ExtraReportMs + earlier.ReportMs);
        return state.Time <= Outages.Extend(state, earlier.EndedAt, last)
            ? Math.Max(currentMs, earlier.ReportMs)
            : currentMs;
    }

    /// <summary>Call it before new rules take effect.</summary>
    public static void Remember(Working state, Rules next)
    {
        if (state.Edition.KeepsReportTime && next.ReportTimeMs < state.Rules.ReportTimeMs)
        {
            state.Of(Tables.EarlierReportTime).Put(
                Tables.OnlyRow, new EarlierReportTime(LongestMs(state), state.Time));
        }
    }
}
