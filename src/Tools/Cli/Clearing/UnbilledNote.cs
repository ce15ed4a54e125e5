using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Clearing;

/// <summary>Warns finance of the held sessions that a period does not include.</summary>
internal static class UnbilledNote
{
    public const string Incomplete =
        "Sales may be missing, because this node lost data. See 'tomada restore status'.";

    /// <summary>Returns a paragraph to append to a command's output, or an empty text.</summary>
    public static async Task<string> ReadAsync(ControlClient control, CancellationToken stop)
    {
        try
        {
            CpoSessionPageAnswer page =
                await control.CpoSessionsAsync([("review", "true"), ("limit", "1")], stop);
            return page.Review is { Unbilled: > 0 } sum
                ? $"\n\nNot included: {sum.Describe()} See 'tomada session list --review'."
                    + (page.Complete ? "" : $" {Incomplete}")
                : "";
        }
        catch (UserException failure)
        {
            // The command's own work is done, so it must not fail now.
            return $"\n\nCannot check for held sessions: {failure.Message}";
        }
    }
}
