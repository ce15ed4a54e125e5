using System.Net.Mail;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.DriverApp;
using Tomada.Node.DriverApp.Push;
using Tomada.Node.DriverApp.Reports;

namespace Tomada.Node.Control;

/// <summary>The routes for drivers' fault reports and for the driver app's settings.</summary>
internal static class DriverAppEndpoints
{
    private static readonly ControlParameter s_evse =
        new("evse", typeof(string), "Only reports about the EVSE with this ID.");

    private static readonly ControlParameter s_open =
        new("open", typeof(bool), "Whether to leave out resolved reports.");

    public static void Map(ControlRoutes routes, Func<DriverAppService> app)
    {
        routes.Get(
            new("/fault-reports", "listFaultReports", StaffRole.Look,
                "List drivers' fault reports, newest first.",
                s_evse, s_open, ControlParameter.Before),
            context => List(app(), context));
        routes.Post(
            new("/fault-reports/resolved", "resolveFaultReport", StaffRole.Operate,
                "Mark a fault report as resolved."),
            (ResolveFaultRequest report, HttpContext context) =>
            {
                StaffGuard.SetLogSubject(context, $"fault report {report.Number}");
                return app().Reports.Resolve(report.Number)
                    ? new TextAnswer("resolved")
                    : throw ControlProblem.NotFound(
                        $"There is no fault report {report.Number}. Reload the list.",
                        $"O relato de falha {report.Number} não existe. Atualize a lista.");
            });
        routes.Get(
            new("/driver-app", "getDriverApp", StaffRole.Look, "Get the driver app's settings."),
            _ => app().Settings.Current);
        routes.Post(
            new("/driver-app/support", "setSupportContact", StaffRole.Operate,
                "Replace the support contact that drivers see."),
            (SupportContact contact, HttpContext _) =>
                Change(old => old with { Support = Validate(contact) }));
        routes.Post(
            new("/driver-app/push", "setPush", StaffRole.Operate,
                "Turn push notifications on or off."),
            (SetPushRequest request, HttpContext _) =>
                Change(old => old with { Push = old.Push with { Enabled = request.Enabled } }));
        routes.Post(
            new("/driver-app/push-services", "setPushServices", StaffRole.Admin,
                "Choose the push services that the node may contact."),
            (SetPushServicesRequest request, HttpContext _) => Change(
                old => old with { Push = old.Push with { Services = Validate(request) } }));

        DriverAppSettings Change(Func<DriverAppSettings, DriverAppSettings> change) =>
            app().Settings.Change(old => RequireContact(change(old)));
    }

    private static DriverAppSettings RequireContact(DriverAppSettings settings) =>
        settings is { Push.Enabled: true, Support: { Email: null, Url: null } }
            ? throw ControlProblem.Unprocessable(
                "Push services require a contact for the sender. Notifications can be on only "
                    + "while the support contact has an email address or a website.",
                "Os serviços de push exigem um contato do remetente. As notificações só podem "
                    + "ficar ativas se o contato de suporte tiver um e-mail ou um site.")
            : settings;

    private static SupportContact Validate(SupportContact contact) => new(
        Validate(
            "phone", contact.Phone, "digits, such as +55 71 3000-0000",
            "dígitos, como +55 71 3000-0000",
            text => text.Any(char.IsAsciiDigit)
                && text.All(each => each is >= '0' and <= '9' or '+' or '-' or '(' or ')' or ' ')),
        Validate(
            "email", contact.Email, "an address such as help@example.com",
            "um endereço como suporte@example.com",
            text => MailAddress.TryCreate(text, out MailAddress? mail) && mail.Address == text
                && Uri.IsWellFormedUriString($"mailto:{text}", UriKind.Absolute)),
        Validate(
            "url", contact.Url, "an address that starts with https://",
            "um endereço que comece com https://",
            text => text.StartsWith("https://", StringComparison.Ordinal)
                && Uri.IsWellFormedUriString(text, UriKind.Absolute)));

    private static string? Validate(
        string name, string? value, string allowed, string portuguese, Func<string, bool> isValid)
    {
        if (value?.Trim() is not { Length: > 0 } text)
        {
            return null;
        }

        return text.Length <= DriverAppLimits.SettingMax && isValid(text)
            ? text
            : throw ControlProblem.Invalid(name, text, allowed, portuguese);
    }

    private static string[]? Validate(SetPushServicesRequest request)
    {
        if (request.Services?.Length is 0 or > DriverAppLimits.PushServicesMax)
        {
            throw ControlProblem.BadRequest(
                $"List 1 to {DriverAppLimits.PushServicesMax} services, or omit 'services'.");
        }

        return request.Services?.Select(each => PushServices.OriginOf(each)
            ?? throw ControlProblem.Invalid(
                "service", each ?? "", "an origin such as https://push.example.com")).ToArray();
    }

    private static FaultReportPageAnswer List(DriverAppService app, HttpContext context)
    {
        string? evse = s_evse.Text(context) is { Length: > 0 } text ? text : null;
        bool isOpen = s_open.Text(context) switch
        {
            null or "" or "false" => false,
            "true" => true,
            var other => throw ControlProblem.Invalid(s_open.Name, other, "true or false"),
        };
        List<FaultReport> found = app.Reports.List(
            evse, isOpen, ControlParameter.Before.Number(context) ?? long.MaxValue,
            DriverAppLimits.ListedMax + 1);
        return new FaultReportPageAnswer(
            [.. found.Take(DriverAppLimits.ListedMax).Select(each => Describe(app, each))],
            app.Reports.CountOpen(evse),
            found.Count > DriverAppLimits.ListedMax ? found[^2].Number : null);
    }

    private static FaultReportAnswer Describe(DriverAppService app, FaultReport report)
    {
        Place place = Place.Of(app.Ledger.State(), report.Evse);
        string delivery = report switch
        {
            _ when report.Evse.Company == app.Ledger.Self => "RECEIVED",
            { IsUndelivered: false } => "DELIVERED",
            _ when app.Ledger.Now() < report.At.Plus(DriverAppLimits.ReportTried) => "SENDING",
            _ => "FAILED",
        };
        return new FaultReportAnswer(
            report.Number, place.Evse, place.Location, place.Label, report.Problem, report.Comment,
            report.At, report.Emsp.Value, report.Driver,
            report.Driver is { } driver ? app.Registry.Names.Of(driver) : null, delivery,
            report.ResolvedAt);
    }
}
