using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;

namespace Tomada.Node.Control.Staff;

/// <summary>The routes behind <c>tomada staff</c> and <c>tomada token</c>.</summary>
internal static class AccountEndpoints
{
    private static readonly ControlParameter s_actor = new(
        "actor", typeof(string), "List only this actor's entries, such as `staff:ana`.");

    public static void MapAccounts(this ControlRoutes routes, StaffServices staff)
    {
        routes.Get(
            new("/staff", "listStaff", StaffRole.Admin, "List the staff accounts."),
            _ => staff.Accounts.ListAsync());
        routes.Post(
            new("/staff/invitations", "inviteStaff", StaffRole.Admin,
                "Create an invitation, and the account if it is new."),
            (InviteStaffRequest request, HttpContext context) =>
                InviteAsync(request, context, staff));
        routes.Post(
            new("/staff/roles", "setStaffRoles", StaffRole.Admin, "Replace an account's roles."),
            (StaffRolesRequest request, HttpContext context) =>
                SetRolesAsync(request, context, staff));
        routes.Post(
            new("/staff/removed", "removeStaff", StaffRole.Admin,
                "Remove an account and end its sign-ins."),
            (NameRequest request, HttpContext context) => ConfirmAsync(
                "removed", staff.Accounts.RemoveAsync(Subject(request, context))));
        routes.Get(
            new("/staff/sign-ins", "listSignIns", StaffRole.Admin, "List the current sign-ins."),
            _ => staff.SignIns.ListAsync());
        routes.Post(
            new("/staff/sign-ins/revoked", "revokeSignIns", StaffRole.Admin,
                "End one sign-in by its ID, or all sign-ins of an account."),
            (NameRequest request, HttpContext context) =>
                SignOutAsync(Subject(request, context), staff));
        routes.Post(
            new("/staff/confirmed", "confirmStaff", StaffRole.Token,
                "Enable the accounts and API tokens of a restored backup, and list them."),
            (EmptyRequest _, HttpContext _) => StaffRestore.ConfirmAsync(staff.Database));
        routes.MapTokens(staff);
        routes.Get(
            new("/audit-log", "getAuditLog", StaffRole.Admin,
                "Get a page of the changes made through this API.",
                ControlParameter.Before, s_actor),
            context => staff.Audit.PageAsync(
                ControlParameter.Before.Number(context), s_actor.Text(context)));
    }

    private static void MapTokens(this ControlRoutes routes, StaffServices staff)
    {
        routes.Get(
            new("/tokens", "listApiTokens", StaffRole.Admin, "List the API tokens."),
            _ => staff.Tokens.ListAsync());
        routes.Post(
            new("/tokens", "createApiToken", StaffRole.Admin, "Create a named API token."),
            (CreateApiTokenRequest request, HttpContext context) =>
                CreateTokenAsync(request, context, staff));
        routes.Post(
            new("/tokens/revoked", "revokeApiToken", StaffRole.Admin, "Revoke an API token."),
            (NameRequest request, HttpContext context) => ConfirmAsync(
                "revoked", staff.Tokens.RevokeAsync(Subject(request, context))));
    }

    private static async Task<LinkAnswer> InviteAsync(
        InviteStaffRequest request, HttpContext context, StaffServices staff)
    {
        string name = StaffTables.ParseName(request.Name);
        StaffRole? wanted = StaffRoles.Parse(request.Roles);
        bool isReset = request.Reset is true;
        StaffGuard.SetLogSubject(
            context,
            name + (wanted is { } set ? $" as {set.Text()}" : "") + (isReset ? " (reset)" : ""));
        (string code, StaffRole roles, DateTimeOffset until) =
            await staff.Accounts.InviteAsync(name, wanted ?? StaffRole.Look, isReset);
        return new LinkAnswer(
            $"{staff.Site.NamedPage(context)}#invitation={code}", roles.Names(), until);
    }

    private static Task<TextAnswer> SetRolesAsync(
        StaffRolesRequest request, HttpContext context, StaffServices staff)
    {
        string name = StaffTables.ParseName(request.Name);
        StaffRole roles = StaffRoles.Parse(request.Roles) ?? StaffRole.Look;
        StaffGuard.SetLogSubject(context, $"{name} as {roles.Text()}");
        return ConfirmAsync(roles.Text(), staff.Accounts.SetRolesAsync(name, roles));
    }

    private static async Task<TextAnswer> SignOutAsync(string name, StaffServices staff) =>
        await staff.SignIns.RevokeAsync(name) is > 0 and var count
            ? new TextAnswer(Display.Count(count, "sign-in"))
            : throw ControlProblem.NotFound(
                $"No sign-in has the account or ID {name}. Check it with 'tomada staff sign-ins'.",
                $"O acesso {name} já foi encerrado. Recarregue a página.");

    private static Task<NewApiTokenAnswer> CreateTokenAsync(
        CreateApiTokenRequest request, HttpContext context, StaffServices staff)
    {
        string name = StaffTables.ParseName(request.Name);
        StaffRole roles = StaffRoles.Parse(request.Roles) ?? StaffRole.Look;
        if (request.Days is < 1 or > StaffLimits.TokenDaysMax)
        {
            throw ControlProblem.Invalid(
                "days", $"{request.Days}", $"a number from 1 to {StaffLimits.TokenDaysMax}");
        }

        StaffGuard.SetLogSubject(context, $"{name} as {roles.Text()}");
        return staff.Tokens.CreateAsync(
            name, roles, request.Days ?? StaffLimits.TokenDaysDefault,
            StaffGuard.CallerOf(context).Actor);
    }

    /// <summary>Validates the name in a request, and records it in the audit log.</summary>
    private static string Subject(NameRequest request, HttpContext context)
    {
        string name = StaffTables.ParseName(request.Name);
        StaffGuard.SetLogSubject(context, name);
        return name;
    }

    private static async Task<TextAnswer> ConfirmAsync(string text, Task change)
    {
        await change;
        return new TextAnswer(text);
    }
}
