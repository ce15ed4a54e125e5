using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.DriverApp;
using Tomada.Node.Ocpi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Sessions;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Control;

/// <summary>The routes from which staff find, add up and export sessions.</summary>
internal sealed class SessionHistoryEndpoints(
    DriverAppService drivers,
    Bookkeeper keeper,
    LedgerClient ledger,
    NodeStore store,
    HistoryReader histories,
    CpoService cpo,
    CpoSessionEndpoints cpoSessions,
    SignedValueService signedValues,
    OcpiService ocpi)
{
    private static readonly ControlParameter s_from =
        new("from", typeof(Timestamp), "Only sessions that started at or after this time.");

    private static readonly ControlParameter s_until =
        new("until", typeof(Timestamp), "Only sessions that started before this time.");

    private static readonly ControlParameter s_evse =
        new("evse", typeof(string), "Only sessions at this EVSE, such as `br-aaa/posto-1`.");

    private static readonly ControlParameter s_driver =
        new("driver", typeof(string), "Only sessions of the car with this ID.");

    private static readonly ControlParameter s_fees =
        new("fees", typeof(bool), "If true, list only penalties and no-show fees.");

    private static readonly ControlParameter s_direction = new(
        "direction", typeof(string),
        "`in` if this company receives, `out` if it pays, or `own` without roaming.");

    private static readonly ControlParameter s_state =
        new("state", typeof(string), "Only rows in this state, such as `DISPUTED`.");

    private static readonly ControlParameter s_text = new(
        "text", typeof(string),
        "Words that must all occur in a row's IDs and names. A session's ID needs 8 characters. "
        + "It can also be a receipt's reference, or an OCPI session ID, CDR ID or authorization "
        + "reference.");

    private static readonly ControlParameter s_ownDrivers =
        new("ownDrivers", typeof(bool), "If true, only this company's drivers, at any CPO.");

    private static readonly ControlParameter[] s_filters =
        [s_from, s_until, s_evse, s_driver, s_fees, s_direction, s_state, s_text, s_ownDrivers];

    private static readonly ControlParameter s_page =
        new("page", typeof(string), "The `next` field of the previous page.");

    private static readonly ControlParameter s_limit =
        new("limit", typeof(int), "The most rows on a page. Default and maximum: 500.");

    private static readonly ControlParameter s_id =
        new("id", typeof(string), "The ID of a session, a CDR or a reservation with a fee.");

    private static readonly Dictionary<string, ChargeState> s_states =
        Enum.GetValues<ChargeState>().ToDictionary(each => EnumNames.UpperSnake($"{each}"));

    public static void Map(ControlRoutes routes, Func<SessionHistoryEndpoints> self)
    {
        routes.Get(
            new("/session-history", "listSessionHistory", StaffRole.Look,
                "List the sessions and no-show fees of this company's drivers and EVSEs.",
                [.. s_filters, s_page, s_limit]),
            context => self().ListAsync(context));
        routes.Get(
            new("/session-history/totals", "getSessionTotals", StaffRole.Look,
                "Add up the same sessions.", [.. s_filters]),
            context => self().SumAsync(context));
        routes.Map(
            HttpMethods.Get,
            new("/session-history/file", "getSessionFile", StaffRole.Look,
                "Download the same sessions as CSV or .xlsx, with the company's own drivers named.",
                [.. s_filters, .. SheetDownload.Parameters]),
            SheetDownload.Bodies,
            context => self().SendFileAsync(context));
        routes.Get(
            new("/session-history/detail", "getSessionDetail", StaffRole.Look,
                "Get a session or fee with its meter readings, price and dispute.", s_id),
            context => self().FindAsync(context));
    }

    private static string? Choose(
        HttpContext context, ControlParameter parameter, params string[] allowed) =>
        parameter.Text(context) switch
        {
            null or "" => null,
            var text when allowed.Contains(text) => text,
            var text => throw ControlProblem.Invalid(
                parameter.Name, text, string.Join(", ", allowed)),
        };

    private SessionQuery ReadQuery(HttpContext context) =>
        new(
            s_from.Parse(context, Timestamp.Parse, Timestamp.Codec.Allowed),
            s_until.Parse(context, Timestamp.Parse, Timestamp.Codec.Allowed),
            s_evse.Parse(context, EvseId.Parse, "an EVSE ID from 'tomada company list'"),
            s_driver.Text(context) is { Length: > 0 } driver ? driver : null,
            s_fees.Parse(context, bool.Parse, "true or false") ?? false)
        {
            Direction = Choose(context, s_direction, "in", "out", "own"),
            State = Choose(context, s_state, [.. s_states.Keys]) is { } state
                ? s_states[state]
                : null,
            Text = s_text.Text(context) is { Length: > SessionHistoryLimits.TextMax } tooLong
                ? throw ControlProblem.Invalid(
                    s_text.Name, tooLong, $"at most {SessionHistoryLimits.TextMax} characters",
                    $"no máximo {SessionHistoryLimits.TextMax} caracteres")
                : s_text.Text(context),
            Named = s_text.Text(context) is { Length: >= SessionHistoryLimits.IdPrefixMin } text
                ? ocpi.FindSessions(text, SessionHistoryLimits.RowsPerPage)
                : [],
            IsOwnDrivers = s_ownDrivers.Flag(context),
        };

    private Task<SessionSources> ReadSourcesAsync(HttpContext context) =>
        histories.ReadAsync(drivers.Records.In, context.RequestAborted);

    private async Task<SessionHistoryAnswer> ListAsync(HttpContext context)
    {
        const int max = SessionHistoryLimits.RowsPerPage;
        int limit = (int)Math.Clamp(s_limit.Number(context) ?? max, 1, max);
        SessionCursor after =
            s_page.Parse(context, SessionCursor.Parse, "the `next` field of a page")
            ?? SessionCursor.First;
        SessionSources sources = await ReadSourcesAsync(context);
        SessionHistory history = await SessionHistory.OpenAsync(
            keeper, sources, ReadQuery(context), context.RequestAborted);
        (ListedCharge[] rows, SessionCursor? next) = history.Read(after, limit);
        return new(
            Array.ConvertAll(rows, new SessionDescriber(sources).Describe), history.IsComplete,
            next?.ToString());
    }

    private async Task<SessionTotalsAnswer> SumAsync(HttpContext context) =>
        await SessionTotals.ReadAsync(
            keeper, await ReadSourcesAsync(context), ReadQuery(context), context.RequestAborted);

    private Task<SessionDetailAnswer> FindAsync(HttpContext context) => histories.ReadAsync(
        history => Find(history, s_id.Text(context) ?? ""), context.RequestAborted);

    /// <summary>Waits until everything is booked, because bills are made from the file.</summary>
    private async Task SendFileAsync(HttpContext context)
    {
        SessionSources sources = await ReadSourcesAsync(context);
        SessionHistory history = await SessionHistory.OpenAsync(
            keeper, sources, ReadQuery(context), context.RequestAborted, int.MaxValue);
        await SheetDownload.SendAsync(
            context, store.DataDirectory,
            $"{ledger.Self}-sessions{(history.IsComplete ? "" : "-incomplete")}",
            SessionCsv.Columns,
            history.ReadAll().Select(new SessionDescriber(sources).DescribeWithoutCard)
                .Select(row => SessionCsv.Row(row, ledger.Self)).ToAsyncEnumerable());
    }

    private SessionDetailAnswer Find(HistoryView history, string id)
    {
        SessionDetails details =
            new(drivers.Records.In(history), store.Chain, cpoSessions.AnswerOf, cpo.Delays);
        SessionDetailAnswer? found = ProblemException.Parse(
            id, details.Find, () => ControlProblem.Invalid(
                s_id.Name, id, "an ID from the session list", "um ID da lista de sessões"));
        if (found is null
            && history.Archive.TryInclude(history.State, ArchivedRows.ParseId(id)) is null)
        {
            throw ControlProblem.NotReady(
                $"This node is still fetching the archived session {id}. Try again later.",
                $"Este nó ainda está buscando a sessão arquivada {id}. Tente mais tarde.");
        }

        if (found is null)
        {
            throw ControlProblem.NotFound(
                $"This node has no session {id}. Check the ID in the session list.",
                $"Este nó não tem a sessão {id}. Confira o ID na lista de sessões.");
        }

        return found.Cdr is { } cdr && signedValues.Store.Find(cdr.Session) is { } signed
            ? found with { SignedStatus = EnumNames.UpperSnake(signed.Verdict.Status.ToString()) }
            : found;
    }
}
