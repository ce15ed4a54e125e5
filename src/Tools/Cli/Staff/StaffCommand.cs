using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Staff;

/// <summary>Defines <c>tomada staff</c>.</summary>
internal static class StaffCommand
{
    private const string Help =
        $"""
        Manage staff accounts, and read the audit log.

        Staff sign in to the staff app with a passkey or through OpenID Connect.

        {StaffOptions.RolesHelp}

        Example: tomada staff invite ana@aratu.example --role operate --data aratu
        """;

    private const string InviteHelp =
        """
        Invite a person, and create the account if it is new.

        It prints a link that works once. With the link, the person creates a passkey or signs in
        through OpenID Connect. Invite an existing account to let it add another passkey.

        Example: tomada staff invite ana@aratu.example --role operate --data aratu
        """;

    private const string ListHelp =
        """
        List the staff accounts.

        Example: tomada staff list --data aratu
        """;

    private const string SetRolesHelp =
        """
        Replace the roles of an account.

        The change also applies to the account's current sign-ins. The last administrator cannot
        lose that role.

        Example: tomada staff set-roles ana@aratu.example --role money --data aratu
        """;

    private const string RemoveHelp =
        """
        Remove an account and end its sign-ins.

        Its entries stay in the audit log. API tokens and accounts that it created stay valid.
        You cannot remove the last administrator.

        Example: tomada staff remove ana@aratu.example --data aratu
        """;

    private const string SignInsHelp =
        """
        List the browsers that are signed in.

        Example: tomada staff sign-ins --data aratu
        """;

    private const string SignOutHelp =
        """
        End one sign-in, or all sign-ins of an account.

        The person can sign in again. To prevent that, remove or reset the account.

        Example: tomada staff sign-out ana@aratu.example --data aratu
        """;

    private const string ConfirmHelp =
        """
        Enable the accounts and API tokens of a restored backup.

        A restore disables them, because some may have been revoked after the backup. Remove those
        first.

        Example: tomada staff confirm --data aratu
        """;

    private const string AccountName = "The account's name or email address.";

    public static Command Create() => new("staff", Help)
    {
        Invite(),
        new Command("list", ListHelp).Listing(
            (staff, stop) => staff.AccountsAsync(stop), ControlJson.Default.StaffAccountAnswerArray,
            ["name", "roles", "signs in with", "last sign-in"], RowOf,
            "There are no staff accounts. Create one with 'tomada staff invite'."),
        SetRoles(),
        Remove(),
        new Command("sign-ins", SignInsHelp).Listing(
            (staff, stop) => staff.SignInsAsync(stop), ControlJson.Default.StaffSignInAnswerArray,
            ["id", "actor", "method", "address", "expires"],
            each => [each.Id, each.Actor, each.Method, each.Address, Display.Time(each.Until)],
            "Nobody is signed in."),
        SignOut(),
        new Command("confirm", ConfirmHelp).Calling(async (staff, _, stop) => Console.WriteLine(
            await staff.ConfirmAsync(stop) is [_, ..] actors
                ? string.Join('\n', actors.Select(each => $"Enabled {each}."))
                : "No account or API token is disabled.")),
        AuditLogCommand.Create(),
    };

    private static Command Invite()
    {
        Argument<string> name = StaffOptions.Name(AccountName);
        Option<string[]> roles =
            StaffOptions.Roles("An existing account keeps its other roles. Default: look.");
        Option<bool> reset = new("--reset")
        {
            Description = "Delete the account's passkeys, its OpenID Connect link and its "
                + "sign-ins. Use it when a device is lost.",
        };
        return new Command("invite", InviteHelp) { name, roles, reset }.Calling(
            async (staff, parsed, stop) =>
            {
                LinkAnswer link = await staff.InviteAsync(
                    new(parsed.GetRequiredValue(name), parsed.GetValue(roles),
                        parsed.GetValue(reset)),
                    stop);
                Console.WriteLine(link.Address);
                Console.Error.WriteLine(
                    $"The invitation works once, until {Display.Time(link.Until)}. "
                    + $"Roles: {string.Join(", ", link.Roles)}.");
            });
    }

    private static Command SetRoles()
    {
        Argument<string> name = StaffOptions.Name(AccountName);
        Option<string[]> roles = StaffOptions.Roles("Roles that you omit are removed.");
        roles.Required = true;
        return new Command("set-roles", SetRolesHelp) { name, roles }.Calling(
            async (staff, parsed, stop) =>
            {
                string account = parsed.GetRequiredValue(name);
                string granted =
                    await staff.SetRolesAsync(new(account, parsed.GetRequiredValue(roles)), stop);
                Console.WriteLine($"{account} now has these roles: {granted}.");
            });
    }

    private static Command Remove()
    {
        Argument<string> name = StaffOptions.Name(AccountName);
        return new Command("remove", RemoveHelp) { name }.Calling(async (staff, parsed, stop) =>
        {
            await staff.RemoveAsync(parsed.GetRequiredValue(name), stop);
            Console.WriteLine($"Removed {parsed.GetRequiredValue(name)}.");
        });
    }

    private static Command SignOut()
    {
        Argument<string> name =
            StaffOptions.Name("The account's name, or an ID from 'tomada staff sign-ins'.");
        return new Command("sign-out", SignOutHelp) { name }.Calling(
            async (staff, parsed, stop) => Console.WriteLine(
                $"Ended {await staff.SignOutAsync(parsed.GetRequiredValue(name), stop)}."));
    }

    private static string[] RowOf(StaffAccountAnswer account)
    {
        string?[] methods =
        [
            account.Passkeys > 0 ? Display.Count(account.Passkeys, "passkey") : null,
            account.Oidc ? "OIDC" : null,
            account.InvitedUntil is null ? null : "invitation",
        ];
        string usable = string.Join(", ", methods.OfType<string>().DefaultIfEmpty("nothing yet"));
        return
        [
            account.Name,
            string.Join(',', account.Roles),
            account.Confirmed ? usable : "disabled by a restore",
            StaffOptions.TimeOrNever(account.LastSignIn),
        ];
    }
}
