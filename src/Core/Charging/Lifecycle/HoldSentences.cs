using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Tomada.Charging;

/// <summary>
/// Renders holds as the released <c>review</c> text, which logs and other members also get. Do not
/// reword a sentence, because <see cref="LegacyReviews"/> must recognize it in old databases. The
/// staff app has its own wording, in both languages.
/// </summary>
public static partial class HoldSentences
{
    internal const string Also = "; also, ";

    // The causes that keep a session off the ledger.
    private static readonly Dictionary<HoldCode, string> s_holds = new()
    {
        [HoldCode.Other] = "{detail}",
        [HoldCode.NoPayer] = "nobody pays: {detail}",
        [HoldCode.EnergyInDoubt] = "the energy is in doubt: {detail}",
        [HoldCode.ReadingsFall] = "the energy is in doubt: the readings fall to {energyWh} Wh",
        [HoldCode.TimeInDoubt] = "the time is in doubt: {detail}",
        [HoldCode.NoConnectorTariff] =
            "connector {number} had no tariff for this session, so its price comes from another "
            + "connector",
        [HoldCode.EndInFuture] = "its end {at} is in the future",
        [HoldCode.ImpossibleEnergy] =
            "the EVSE delivers at most {mostWh} Wh in that time, not {energyWh} Wh",
        [HoldCode.SignedValuesFail] = "the signed meter values fail: {detail}",
        [HoldCode.OverlapsSession] =
            "session {id} overlaps it at this EVSE, so it may be billed already",
        [HoldCode.OverlapsCdr] = "CDR {id} overlaps it at this EVSE, so it may be billed already",
        [HoldCode.ArchiveIncomplete] =
            "this node lacks part of the archive, so it may be billed already",
        [HoldCode.MayBeInvoiced] =
            "it began before a restore, so a roaming partner may already have an invoice for it",
        [HoldCode.AboveBackendTotal] =
            "the ledger would bill {cost}, but the backend's CDR asks for {limit}",
        [HoldCode.AboveBackendNetTotal] =
            "the ledger would bill {cost}, but the backend's CDR asks for {total} before taxes, "
            + "which is {limit}",
        [HoldCode.FitsLaterTariff] =
            "it costs {cost} by the charging station's clock, but the backend's total of {total} "
            + "fits a later tariff better",
        [HoldCode.ClockChangesPrice] =
            "it costs {cost} by the charging station's clock, but {limit} if it started when it "
            + "was authorized",
        [HoldCode.OrderChangesPrice] =
            "the backend sent no total and summed its times, so it costs {cost} if the car charged "
            + "first, but {limit} in another order",
        [HoldCode.OtherCard] = "the backend's CDR names another card than its session",
        [HoldCode.CapTooLow] =
            "it started offline and cost {cost}, but {company} signed only for {limit}",
        [HoldCode.VoucherForLaterTariff] =
            "the tariff at its start gives {limit}, but {company} signed only for a later one, "
            + "which gives {cost}",
        [HoldCode.EditionBillsMore] =
            "it cost {limit}, but edition {number} of the ledger rules would bill {cost}",
        [HoldCode.VoucherExpired] =
            "its voucher expired at {at}; check with 'tomada company cdrs' whether it has a CDR",
        [HoldCode.ReservationExpired] =
            "its reservation expired at {at}; check with 'tomada company cdrs' whether it has a "
            + "CDR",
        [HoldCode.LedgerRejected] = "the ledger rejects it: {detail}",
        [HoldCode.TooManyReports] = "it was already reported {number} times, which is the limit",
        [HoldCode.ReservedElsewhere] = "the reservation is for {id}",
        [HoldCode.ReservationUnusable] = "its reservation cannot be used: {detail}",
        [HoldCode.LostInRestore] =
            "this node lost it in a restore, and {company} has no CDR for it. Unless the station "
            + "has reported it since, bill it with {company} as payer",
        [HoldCode.AwaitsEmsp] = "it waits for its eMSP: {detail}",
        [HoldCode.AwaitsAcceptance] = "it waits for the staff of {company} to accept {cost}",
        [HoldCode.MayRepeatCdr] = "it may be billed already, with CDR {id}",
        [HoldCode.NotAccepted] = "{company} did not accept it: {detail}",
    };

    // News about a running or closed session.
    private static readonly Dictionary<HoldCode, string> s_news = new()
    {
        [HoldCode.StationSilent] = "the station has sent no report since {at}",
        [HoldCode.AwaitsCdr] = "the backend has sent no CDR since {at}",
        [HoldCode.ReportDelayed] =
            "it is not on the ledger yet, because {company} or the network is unavailable",
        [HoldCode.BilledAtCap] = "it cost {cost}, but {company} capped its voucher at {limit}",
        [HoldCode.CertainEnergyBilled] = "only the certain energy is billed: {detail}",
        [HoldCode.CreditTooLate] =
            "the backend credited it too late to revoke CDR {id}; refund {company} directly",
        [HoldCode.LateReport] =
            "the station reported {energyWh} Wh after staff had closed the session",
        [HoldCode.LateCdrEnergy] =
            "the backend's CDR has {energyWh} Wh, and came after staff had closed the session",
        [HoldCode.CdrAfterWriteOff] = "the backend's CDR came after staff had closed the session",
        [HoldCode.CdrAfterBilling] = "that CDR came after staff had closed the session",
        [HoldCode.CdrLowered] =
            "the backend lowered its CDR to {total} after staff had closed the session",
        [HoldCode.CdrReissued] = "the backend sent a new CDR after staff had closed the session",
        [HoldCode.OverlapCredited] =
            "the backend credited an overlapping CDR after staff had closed the session",
    };

    /// <summary>Returns a code's sentence, with a {name} for each argument.</summary>
    public static string TemplateOf(HoldCode code) =>
        s_holds.GetValueOrDefault(code) ?? s_news[code];

    public static string Render(HoldCause cause) =>
        Argument().Replace(TemplateOf(cause.Code), name => name.Groups[1].Value switch
        {
            "company" => $"{cause.Company}",
            "cost" => $"{cause.Cost}",
            "limit" => $"{cause.Limit}",
            "total" => $"{cause.Total}",
            "energyWh" => $"{cause.EnergyWh}",
            "mostWh" => $"{cause.MostWh}",
            "number" => $"{cause.Number}",
            "at" => $"{cause.At}",
            "id" => $"{cause.Id}",
            "detail" => $"{cause.Detail}",
            _ => throw new UnreachableException(name.Value),
        });

    public static string Render(IReadOnlyList<HoldCause> causes)
    {
        bool isOneStatement = causes
            is [{ Code: HoldCode.AwaitsAcceptance }, _] or [_, { Code: HoldCode.CdrAfterBilling }];
        return string.Join(isOneStatement ? "; " : Also, causes.Select(Render));
    }

    [GeneratedRegex(@"\{(\w+)\}", RegexOptions.CultureInvariant)]
    internal static partial Regex Argument();
}
