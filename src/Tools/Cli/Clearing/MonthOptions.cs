using System.CommandLine;

namespace Tomada.Cli.Clearing;

/// <summary>The options of the commands that export a month's lines.</summary>
internal static class MonthOptions
{
    public static Option<string?> Month() => new("--month")
    {
        HelpName = "month",
        Description = "A month such as 2026-12. Default: the last one that has ended.",
    };

    public static Option<bool> Close() => new("--close")
    {
        Description = "Close the month first, so that its lines never change. You cannot undo it.",
    };

    public static Option<bool> Draft() => new("--draft")
    {
        Description = "Export a month that has ended, even if it is not closed.",
    };

    /// <summary>Someone who asks for a draft must not close the month by mistake.</summary>
    public static void RejectBoth(Command command, Option<bool> close, Option<bool> draft) =>
        command.Validators.Add(given =>
        {
            if (given.GetValue(close) && given.GetValue(draft))
            {
                given.AddError("Give only one of --close and --draft.");
            }
        });
}
