using System.Globalization;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Ocpi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;
using EmspService = Tomada.Node.Roaming.Emsp.EmspService;

namespace Tomada.Node.Control;

/// <summary>The routes with which staff see and decide the sessions at their EVSEs.</summary>
internal sealed class CpoSessionEndpoints(
    CpoService cpo, NodeConfig config, Started<OcpiService> ocpi, Started<EmspService> emsp)
{
    private const int PageDefault = 100;
    private const int PrefixMin = 4;

    private static readonly ControlParameter s_id =
        new("id", typeof(string), "The session's ID, or at least its first 4 digits.");

    private static readonly ControlParameter s_anyId = new(
        "id", typeof(string),
        "The session's ID, or at least its first 4 digits. It can also be an OCPI session ID, "
        + "CDR ID or authorization reference.");

    private static readonly ControlParameter s_state =
        new("state", typeof(string), "Only sessions in this state.");

    private static readonly ControlParameter s_review =
        new("review", typeof(bool), "If true, only sessions that need review.");

    private static readonly ControlParameter s_home =
        new("home", typeof(string), "Only sessions of this eMSP.");

    private static readonly ControlParameter s_evse =
        new("evse", typeof(string), "Only sessions at this EVSE, with or without its company.");

    private static readonly ControlParameter s_from =
        new("from", typeof(Timestamp), "Only sessions that started at or after this time.");

    private static readonly ControlParameter s_until =
        new("until", typeof(Timestamp), "Only sessions that started before this time.");

    private static readonly ControlParameter s_limit =
        new("limit", typeof(long), "The most sessions in the page, up to 500. Default: 100.");

    private static readonly ControlParameter s_urgent = new(
        "urgent", typeof(bool),
        "If true, the sessions that need review, the most urgent first. A decision moves the "
        + "later pages, so read all of them first.");

    private static readonly ControlParameter s_cause = new(
        "cause", typeof(string), "Only sessions with this main cause. It implies `urgent`.");

    private static readonly ControlParameter s_forCause = new(
        "cause", typeof(string),
        "For a decision about many sessions: reject it unless the session still has this cause. "
        + "Billing then uses its proposal, and rejects a session with another cause.");

    private delegate Task<ReviewResult> Decide(Digest id, string? note, HoldCode? cause);

    public static void Map(ControlRoutes routes, Func<CpoSessionEndpoints> self)
    {
        routes.Get(
            new("/cpo-sessions", "listCpoSessions", StaffRole.Look,
                "List the ad hoc sessions at this company's EVSEs, newest first.",
                s_state, s_review, s_home, s_evse, s_from, s_until, s_limit,
                ControlParameter.Before, s_urgent, s_cause),
            context => self().List(context));
        routes.Get(
            new("/cpo-sessions/{id}", "getCpoSession", StaffRole.Look,
                "Get a session at one of this company's EVSEs.", s_anyId),
            context => self().AnswerOf(self().FindByOcpiId(context) ?? self().Find(context)));
        routes.Post(
            Route("bill", "billSession", StaffRole.Money,
                "Bill a session. If it has a CDR, that is replaced."),
            (BillSessionRequest request, HttpContext context) => self().DecideAsync(
                context, "bill", request.Note,
                review => (id, note, cause) => review.BillAsync(
                    id, request.EnergyWh, request.End, note, self().ChangesOf(request), cause)));
        routes.Post(
            Route("preview", "previewSessionBill", StaffRole.Look,
                "Price a request to bill a session without billing it. It fails as billing would."),
            (BillSessionRequest request, HttpContext context) => self().Preview(request, context));
        Map("write off", review => review.WriteOffAsync, Route(
            "write-off", "writeOffSession", StaffRole.Money,
            "Give up the money of a session. If it has a CDR, that is revoked."));
        Map("dismiss", review => review.DismissAsync, Route(
            "dismiss", "dismissSession", StaffRole.Money,
            "Take a session off the review list without changing its CDR."));
        Map("stop", review => review.StopAsync, Route(
            "stop", "stopSession", StaffRole.Operate, "Stop a running ad hoc session."));

        void Map(string verb, Func<SessionReview, Decide> decide, ControlRoute route) =>
            routes.Post(
                route,
                (SessionNoteRequest request, HttpContext context) =>
                    self().DecideAsync(context, verb, request.Note, decide));
    }

    private static ControlRoute Route(string action, string name, StaffRole role, string summary) =>
        new($"/cpo-sessions/{{id}}/{action}", name, role, summary, s_id, s_forCause);

    private static HoldCode? CauseOf(HttpContext context) => s_cause.Parse(
        context, HoldCause.ParseCode, "a cause from 'tomada session list --review'");

    private static CpoSession Require(ReviewResult result, string verb) => result.Why is { } why
        ? throw ControlProblem.Unprocessable(
            $"Cannot {verb} session {result.Session.Id.ToShortString()}: {why}.", result.Portuguese)
        : result.Session;

    private BillChanges ChangesOf(BillSessionRequest request)
    {
        if (request.CardNumber is { } number)
        {
            // Another eMSP can list the same ID, and must not be asked instead.
            request = request is { Card: null, Payer: null }
                && emsp.Require().Cards.Describe(number, showsId: true) is { } card
                    ? request with { Card = card.Id, Payer = config.Company.Value }
                    : throw ControlProblem.Invalid(
                        "cardNumber", $"{number}", "an own card, and neither 'card' nor 'payer'",
                        "um dos seus cartões");
        }

        CompanyId payer = default;
        if (request.Payer is { } text && !CompanyId.TryParse(text, out payer))
        {
            throw ControlProblem.Invalid("payer", text, "a company such as br-bbb");
        }

        if (request is { Owed: not null } and not { Amount: null, Payer: null, Card: null })
        {
            throw ControlProblem.BadRequest(
                "'owed' cannot be combined with 'amount', 'payer' or 'card'. Use 'amount' to ask "
                + "an eMSP for less than the list price.");
        }

        return new(
            request.Start, request.Amount, request.Payer is null ? null : payer, request.Card,
            request.Owed)
        {
            ResetsAmount = request.ResetAmount == true,
        };
    }

    private CpoSessionPageAnswer List(HttpContext context)
    {
        const string Time = "a time such as 2026-11-23T14:00:00.000Z";
        CpoState[] states = Enum.GetValues<CpoState>();
        SessionFilter filter = new(
            Read(s_state, string.Join(", ", states.Select(CpoSession.NameOf)), text =>
                states.Any(each => CpoSession.NameOf(each) == text)
                    ? states.First(each => CpoSession.NameOf(each) == text)
                    : throw new FormatException()),
            Read(s_review, "true or false", bool.Parse) ?? false,
            Read(s_home, "a company such as br-bbb", CompanyId.Parse),
            Read(s_evse, "an EVSE ID from 'tomada company list'", text => EvseId.Parse(
                text.Contains('/', StringComparison.Ordinal) ? text : $"{config.Company}/{text}")),
            Read(s_from, Time, Timestamp.Parse),
            Read(s_until, Time, Timestamp.Parse));
        long limit = s_limit.Number(context) ?? PageDefault;
        if (limit is < 1 or > CpoLimits.PageMax)
        {
            throw ControlProblem.Invalid(
                "limit", limit.ToString(CultureInfo.InvariantCulture), $"1 to {CpoLimits.PageMax}");
        }

        long? before = ControlParameter.Before.Number(context);
        HoldCode? cause = CauseOf(context);
        bool isUrgent = s_urgent.Flag(context) || cause is not null;
        bool isComplete = new SessionSources(cpo.History, config.Company) { Gaps = cpo.Gaps.All }
            .FindLoss(filter.From, filter.Until) is null;
        if (!isUrgent && !filter.NeedsReview)
        {
            return ListNewest(filter, before, (int)limit) with { Complete = isComplete };
        }

        ReviewIndex index = cpo.InReview;
        ReviewItem[] all = [.. index.Sort(index.All.Where(each => each.Matches(filter)))];
        ReviewItem[] chosen = Array.FindAll(all, each => each.Cause == (cause ?? each.Cause));
        CpoSessionPageAnswer page = isUrgent
            ? PageOf(chosen, (int)Math.Clamp(before ?? 0, 0, chosen.Length), (int)limit)
            : ListNewest(filter, before, (int)limit);
        return page with
        {
            Review = index.Sum(chosen),
            Causes = [.. all.GroupBy(each => each.Cause).Select(each => index.Sum(each, each.Key))],
            Complete = isComplete,
        };

        T? Read<T>(ControlParameter parameter, string allowed, Func<string, T> parse)
            where T : struct => parameter.Parse(context, parse, allowed);
    }

    private CpoSessionPageAnswer ListNewest(SessionFilter filter, long? before, int limit)
    {
        List<(long Sequence, CpoSession Session)> rows =
            cpo.Store.List(filter, before ?? long.MaxValue, limit + 1);
        return new CpoSessionPageAnswer(
            [.. rows.Take(limit).Select(each => ItemOf(each.Session))],
            rows.Count > limit ? rows[^2].Sequence : null);
    }

    // The index can be a moment ahead of the disk.
    private CpoSessionPageAnswer PageOf(ReviewItem[] items, int skipped, int limit) => new(
        [
            .. items.Skip(skipped).Take(limit).Select(each => cpo.Store.Find(each.Id))
                .OfType<CpoSession>().Where(each => each.NeedsReview).Select(ItemOf),
        ],
        skipped + limit < items.Length ? skipped + limit : null);

    private BillPreviewAnswer Preview(BillSessionRequest request, HttpContext context)
    {
        // A reader must not learn which card IDs are valid.
        if (request.Card is not null && !StaffGuard.CallerOf(context).HasAny(StaffRole.Money))
        {
            throw ControlProblem.BadRequest("A preview with a card needs the role money.");
        }

        CpoSession billed = Require(
            cpo.Review.Preview(
                Find(context), request.EnergyWh, request.End, ChangesOf(request), CauseOf(context),
                request.Note),
            "bill");
        return new(
            billed.Cost!.Value, billed.Request?.Amount ?? billed.CappedCost!.Value,
            cpo.Review.FindOwed(billed));
    }

    /// <summary>A partner chooses its references, so none of them hides a session's own ID.
    /// </summary>
    private CpoSession? FindByOcpiId(HttpContext context)
    {
        string id = s_anyId.Text(context)!;
        bool isHex = id.All(char.IsAsciiHexDigit);
        if (isHex && cpo.Store.FindByPrefix(id).Count > 0)
        {
            return null;
        }

        List<LegId> legs = ocpi.Current?.FindSessions(id, limit: 2) ?? [];
        return legs.Select(each => emsp.Require().Find(each)?.Authorization).OfType<Digest>()
            .Select(cpo.Store.FindByGrant).OfType<CpoSession>().ToArray() switch
        {
            [var one] => one,
            [] when isHex => null,
            [] => throw ControlProblem.BadRequest(
                $"'{ControlProblem.Shorten(id)}' is not a session ID, and no session at your EVSEs "
                + "has it as an OCPI ID. Copy one from 'tomada session list'."),
            _ => throw ControlProblem.BadRequest(
                "Several sessions have this authorization reference. Use the ID of the CDR."),
        };
    }

    private CpoSession Find(HttpContext context)
    {
        string id = s_id.Text(context)!;
        if (id.Length is < PrefixMin or > 2 * Digest.Size || !id.All(char.IsAsciiHexDigitLower))
        {
            throw ControlProblem.Invalid(
                "session ID", id, $"{PrefixMin} to 64 lower-case hexadecimal digits");
        }

        return cpo.Store.FindByPrefix(id) switch
        {
            [var one] => one,
            [] => throw ControlProblem.NotFound(
                $"No session has an ID that starts with {id}. Check 'tomada session list'."),
            _ => throw ControlProblem.BadRequest(
                $"Several sessions have an ID that starts with {id}. Copy the whole ID from "
                + "'tomada session list --json'."),
        };
    }

    private async Task<CpoSessionAnswer> DecideAsync(
        HttpContext context, string verb, string? note, Func<SessionReview, Decide> decide)
    {
        if (note is not null && (note.Length > CpoLimits.NoteMax || note.Any(char.IsControl)))
        {
            throw ControlProblem.Invalid(
                "note", note, $"one line of at most {CpoLimits.NoteMax} characters");
        }

        Digest id = Find(context).Id;
        StaffGuard.SetLogSubject(context, $"session {id.ToShortString()}");
        return AnswerOf(Require(await decide(cpo.Review)(id, note, CauseOf(context)), verb));
    }

    // Once the ledger has a CDR, that states what is owed.
    internal CpoSessionAnswer AnswerOf(CpoSession session) => ItemOf(session) with
    {
        Owed = session.IsOffLedger(config.Company)
            || session.State is CpoState.Held or CpoState.Reporting
                ? cpo.Review.FindOwed(session)
                : null,
        Actions = cpo.Review.ListActions(session),
        CorrectedAmount = session.Corrected?.Amount,
        NextPayer = session.NextRequest?.Home.Value,
    };

    private CpoSessionAnswer ItemOf(CpoSession session) => new(
        session.Id.ToString(),
        CpoSession.NameOf(session.State),
        session.Report.Evse.ToString(),
        session.Report.Connector,
        session.Home?.ToString(),
        session is { Grant: null, Report.Free: true },
        session.Start,
        session.Total.At,
        session.Total.EnergyWh,
        session.Last.EnergyWh,
        session.Report.Doubt?.ClaimedWh,
        session.Cost,
        session.Voucher?.Cap,
        cpo.Review.DeadlineOf(session),
        session.Grant?.Id.ToString(),
        (session.Cdr ?? session.Reservation)?.ToString(),
        session.Stop,
        session.Review,
        session.Note,
        new ChargeFinder(new(cpo.History, session.Report.Evse.Company) { Emsp = emsp.Current })
            .FindRemaining(session),
        session.NeedsReview ? HoldOf(session) : null,
        cpo.Review.FindTariffCost(session),
        session.Report.Doubt?.Why ?? session.Report.TimeDoubt,
        Partner: session.Home == config.Company && session.Voucher is { } voucher
            ? emsp.Current?.Find(voucher.Leg)?.Backend?.Payer?.Value
            : null);

    private SessionHoldAnswer HoldOf(CpoSession session) => new(
        [
            .. from each in session.Causes
               orderby each.Code != session.MainCause
               select new HoldCauseAnswer(
                   HoldCause.NameOf(each.Code), each.ToString(), each.Company?.ToString(),
                   each.Cost, each.Limit, each.Total, each.EnergyWh, each.MostWh, each.Number,
                   each.At, each.Id, each.Detail),
        ],
        SessionHold.ProposeAmount(session),
        cpo.Review.HoldDeadlineOf(session),
        cpo.Review.Propose(session));
}
