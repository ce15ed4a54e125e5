using System.Globalization;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;

namespace Tomada.Node.Control.Ocpi;

/// <summary>Checks whether a backend is ready for roaming. Use an instance once.</summary>
internal sealed class OcpiCheck(OcpiBridge bridge, OcpiPartner partner)
{
    private const string Ok = "OK";
    private const string Warning = "WARNING";
    private const string Failed = "FAILED";
    private const int DaysMax = 366;
    private const int ExamplesMax = 10;

    /// <summary>The interfaces of a backend, and what is lost without each.</summary>
    private static readonly (string Module, OcpiSide Side, string Loss)[] s_modules =
    [
        (ModuleIds.Locations, OcpiSide.Sender, "the node gets only what it pushes"),
        (ModuleIds.Tariffs, OcpiSide.Sender, "the node gets only what it pushes"),
        (ModuleIds.Cdrs, OcpiSide.Sender, "a CDR whose push fails is not recovered"),
        (ModuleIds.Sessions, OcpiSide.Sender, "sessions may run past their cap"),
        (ModuleIds.Tokens, OcpiSide.Receiver, "it must pull the cards or ask for each"),
        (ModuleIds.Commands, OcpiSide.Receiver, "sessions cannot be started or stopped"),
        (ModuleIds.Tokens, OcpiSide.Sender, "the node cannot pull or authorize its cards"),
        (ModuleIds.Locations, OcpiSide.Receiver, "it must pull the locations"),
        (ModuleIds.Tariffs, OcpiSide.Receiver, "it must pull the tariffs"),
        (ModuleIds.Sessions, OcpiSide.Receiver, "it must pull the sessions"),
        (ModuleIds.Cdrs, OcpiSide.Receiver, "it must pull the CDRs"),
    ];

    private readonly List<OcpiFindingAnswer> _findings = [];

    private OcpiContext Context => bridge.Context;

    public static void Map(ControlRoutes routes, Func<OcpiService> ocpi) => routes.Post(
        new("/ocpi/connections/{name}/check", "checkOcpiConnection", StaffRole.Operate,
            "Check a backend, and price its past CDRs by the ledger's rules.", OcpiEndpoints.Name),
        (CheckOcpiRequest request, HttpContext context) =>
        {
            (OcpiBridge bridge, OcpiPartner partner) = OcpiEndpoints.Require(ocpi(), context);
            return request.Days is >= 0 and <= DaysMax
                ? new OcpiCheck(bridge, partner).RunAsync(request.Days, context.RequestAborted)
                : throw ControlProblem.Invalid(
                    "days", request.Days.ToString(CultureInfo.InvariantCulture), $"0 to {DaysMax}");
        });

    public async Task<OcpiCheckAnswer> RunAsync(int days, CancellationToken ct)
    {
        await CheckPublicUrlAsync(ct);
        if (await CheckConnectionAsync(ct))
        {
            CheckModules();
            if (partner.IsCpo)
            {
                await CheckSitesAsync(ct);
            }

            if (days > 0 && partner.Offers(ModuleIds.Cdrs, OcpiSide.Sender))
            {
                await CheckCdrsAsync(days, ct);
            }
        }

        return new OcpiCheckAnswer(
            partner.Name, _findings.TrueForAll(each => each.Result != Failed), [.. _findings]);
    }

    // The findings quote the backend's IDs.
    private static string Printable(string text) =>
        string.Concat(text.Select(each => char.IsControl(each) ? ' ' : each));

    private void Add(string subject, string result, string text) =>
        _findings.Add(new OcpiFindingAnswer(Printable(subject), result, Printable(text)));

    private async Task CheckPublicUrlAsync(CancellationToken ct)
    {
        string url = $"{Context.Partners.PublicUrl}/versions";
        string? why = await bridge.Listener.WhyUnreachableAsync(ct);
        string port = bridge.Listener.DefaultUrl is null
            ? $"{bridge.Listener.Listen}"
            : "http.listen";
        Add("public URL", why is null ? Ok : Failed, why is null
            ? $"{url} reaches this node."
            : $"{url} does not reach this node's OCPI listener: {why}. Let your reverse proxy "
                + $"forward it to {port}, or correct it with 'tomada ocpi listen --public-url'.");
    }

    private async Task<bool> CheckConnectionAsync(CancellationToken ct)
    {
        if (!partner.IsRegistered)
        {
            Add("connection", Failed, "The backend is not registered. Complete the handshake, or "
                + $"run 'tomada ocpi renew {partner.Name}'.");
            return false;
        }

        OcpiResponse ping = await partner.Client.PingAsync(ct);
        Add("connection", ping.IsSuccess ? Ok : Failed, ping.IsSuccess
            ? $"The backend responds, and uses OCPI {partner.Connection.Version.Number()}."
            : ping.Why);
        return ping.IsSuccess;
    }

    private void CheckModules()
    {
        int before = _findings.Count;
        foreach ((string module, OcpiSide side, string loss) in s_modules)
        {
            if (partner.Connection.PartiesAs(ModuleIds.RoleOf(module, side)).Any()
                && !partner.Offers(module, side))
            {
                Add("modules", Warning, partner.Connection.SkipsPush(module, side)
                    ? $"The backend gets no pushes of {module} (--no-push), so {loss}."
                    : $"The backend has no {side} interface for {module}, so {loss}.");
            }
        }

        if (_findings.Count == before)
        {
            Add("modules", Ok, "The backend offers every module that its roles need.");
        }

        if (partner.IsCpo && !partner.Connection.HasCreditCdrs)
        {
            Add("modules", Warning, "OCPI 2.1.1 has no credit CDRs. Correct a wrong CDR with "
                + "'tomada session bill'.");
        }
    }

    private async Task CheckSitesAsync(CancellationToken ct)
    {
        SitesModule sites = bridge.Module<SitesModule>();
        foreach (string module in new[] { ModuleIds.Tariffs, ModuleIds.Locations })
        {
            if (await Context.Pulls.PullAsync(partner, module, isFull: true, ct) is { } why)
            {
                Add(module, Failed, $"The node cannot pull them. {why}");
            }
        }

        await sites.Publisher.PublishAsync(ct);
        int evses = sites.Evses.Locations(partner.Name).Sum(each => sites.Evses.At(each).Count);
        bool canOffer = sites.Evses.Locations(partner.Name)
            .Any(each => sites.Publisher.FindPlan(each) is { Evses.Count: > 0 });
        Add("locations", canOffer ? Ok : Failed, canOffer
            ? $"The backend has {evses} EVSE(s)."
                + (partner.Connection.IsOn(SiteSettings.Publish)
                    ? ""
                    : $" Publish them with 'tomada ocpi set {partner.Name} --publish true'.")
            : $"The backend has {evses} EVSE(s), and none can be offered. An EVSE needs a public "
                + "location and a roaming tariff.");
        foreach (string kind in new[]
        {
            SiteProblems.InvalidTariff, SiteProblems.Tariff, SiteProblems.InvalidLocation,
            SiteProblems.Location,
        })
        {
            List<OcpiProblem> problems =
                Context.Problems.List(partner.Name, kind, 0, ExamplesMax + 1);
            string subject = kind.Split('-')[0];
            foreach (OcpiProblem problem in problems.Take(ExamplesMax))
            {
                Add($"{subject} {problem.Key}", Warning, problem.Text);
            }

            if (problems.Count > ExamplesMax)
            {
                Add($"{subject}s", Warning, "More are listed by 'tomada ocpi problems'.");
            }
        }
    }

    private async Task CheckCdrsAsync(int days, CancellationToken ct)
    {
        PastCdrs past = new(Context, bridge.Module<SitesModule>(), partner);
        if (await past.ReadAsync(TimeSpan.FromDays(days), ct) is { } why)
        {
            Add("cdrs", Failed, $"The node cannot pull them. {why}");
        }
        else if (past.Results.Count == 0)
        {
            Add("cdrs", Warning, $"The backend lists no CDR of the last {days} day(s) to compare.");
        }

        foreach (IGrouping<string?, PastCdr> cdrs in past.Results.GroupBy(each => each.Tariff))
        {
            string subject = cdrs.Key is null ? "cdrs" : $"tariff {cdrs.Key}";
            int all = cdrs.Count();
            int before = _findings.Count;
            Report(
                each => each.Comparison is null, Failed,
                first => $"cannot be priced. CDR {first.Id}: {first.Why}.");
            Report(
                each => each.Comparison is { Differs: true }, Failed,
                first => $"differ. CDR {first.Id}: {first.Comparison!.Describe()}");
            Report(
                each => each.Comparison is { IsPriced: false, Ledger.Amount: > 0 }, Warning,
                _ => "have a total of zero, so they cannot be compared.");
            if (_findings.Count == before)
            {
                Add(subject, Ok, $"The ledger's price equals the backend's total in {all} CDR(s).");
            }

            void Report(Func<PastCdr, bool> matches, string result, Func<PastCdr, string> describe)
            {
                if (cdrs.Where(matches).ToList() is [var first, ..] found)
                {
                    Add(subject, result, $"{found.Count} of {all} CDR(s) {describe(first)}");
                }
            }
        }
    }
}
