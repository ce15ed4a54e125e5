using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Cli.Staff;

/// <summary>Defines <c>tomada token</c>.</summary>
internal static class TokenCommand
{
    private const string Help =
        $"""
        Manage the API tokens of your programs.

        A program sends its token to the control API as 'Authorization: Bearer TOKEN'. The audit log
        names the token for each change.

        {StaffOptions.RolesHelp}

        Example: tomada token create monitor --data aratu
        """;

    private const string CreateHelp =
        """
        Create an API token and print it.

        The node stores only a hash of the token, so it cannot show the token again.

        Example: tomada token create billing --role money --data aratu
        """;

    private const string ListHelp =
        """
        List the API tokens.

        Example: tomada token list --data aratu
        """;

    private const string RevokeHelp =
        """
        Revoke an API token.

        Example: tomada token revoke billing --data aratu
        """;

    public static Command Create() => new("token", Help)
    {
        CreateToken(),
        new Command("list", ListHelp).Listing(
            (staff, stop) => staff.TokensAsync(stop), ControlJson.Default.ApiTokenAnswerArray,
            ["name", "roles", "created", "by", "expires"],
            each =>
            [
                each.Name, string.Join(',', each.Roles), Display.Time(each.Created), each.CreatedBy,
                each.Confirmed ? StaffOptions.TimeOrNever(each.Until) : "disabled by a restore",
            ],
            "There are no API tokens. Create one with 'tomada token create'."),
        Revoke(),
    };

    private static Command CreateToken()
    {
        Argument<string> name = StaffOptions.Name("The token's name, such as monitor.");
        Option<string[]> roles = StaffOptions.Roles("Default: look.");
        Option<int?> days = new("--days")
        {
            Description = $"The days until the token expires, from 1 to {StaffLimits.TokenDaysMax}."
                + $" Default: {StaffLimits.TokenDaysDefault}.",
        };
        return new Command("create", CreateHelp) { name, roles, days }.Calling(
            async (staff, parsed, stop) =>
            {
                (ApiTokenAnswer token, string secret) = await staff.CreateTokenAsync(
                    new(parsed.GetRequiredValue(name), parsed.GetValue(roles),
                        parsed.GetValue(days)),
                    stop);
                Console.WriteLine(secret);
                Console.Error.WriteLine(
                    $"This token is shown only once. Roles: {string.Join(", ", token.Roles)}. "
                    + $"Expires: {StaffOptions.TimeOrNever(token.Until)}.");
            });
    }

    private static Command Revoke()
    {
        Argument<string> name = StaffOptions.Name("The token's name.");
        return new Command("revoke", RevokeHelp) { name }.Calling(async (staff, parsed, stop) =>
        {
            await staff.RevokeTokenAsync(parsed.GetRequiredValue(name), stop);
            Console.WriteLine($"Revoked {parsed.GetRequiredValue(name)}.");
        });
    }
}
