using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Roaming;

namespace Tomada.Cli.Publish;

/// <summary>
/// Asks before an unusual price is published. A misplaced decimal point makes a price ten times too
/// high or too low, and reservations made in the meantime keep it.
/// </summary>
internal static class PriceDoubt
{
    /// <summary>
    /// The timeout of the question. A script can run on a terminal that nobody watches, as with
    /// 'docker run -t', and must not hang there.
    /// </summary>
    public static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Describes a price that is at least ten times higher or lower than usual; null if there is
    /// none, or nothing to compare with.
    /// </summary>
    /// <param name="published">The tariffs to publish.</param>
    /// <param name="network">All tariffs on the ledger, including those being replaced.</param>
    public static string? Of(IEnumerable<Body> published, IEnumerable<Body> network) =>
        PriceUnits.FarFromUsual(published, network) is var (price, usual)
            ? $"{PriceWords.Of(price)} is far from the usual price in this network, "
                + PriceWords.Of(usual)
            : null;

    /// <summary>
    /// Returns whether to publish. It asks on a terminal, and otherwise prints a warning.
    /// </summary>
    public static async Task<bool> IsSettledAsync(
        IReadOnlyCollection<Body> published, ControlClient control, bool isSure,
        CancellationToken stop)
    {
        if (isSure || Of(published, await control.PricesAsync(stop)) is not { } doubt)
        {
            return true;
        }

        if (Console.IsInputRedirected || Console.IsOutputRedirected)
        {
            await Console.Error.WriteLineAsync($"warning: {doubt}; publishing it anyway");
            return true;
        }

        Console.Write($"{doubt}.\nPublish it anyway? "
            + $"Without an answer it is published in {AnswerWithin.TotalSeconds} seconds. [y/N] ");
        return await IsYesAsync(Task.Run(Console.ReadLine, stop), TimeProvider.System, stop);
    }

    /// <summary>
    /// Returns true for yes, after the timeout, and at the end of the input.
    /// </summary>
    public static async Task<bool> IsYesAsync(
        Task<string?> answer, TimeProvider wall, CancellationToken stop)
    {
        string? typed;
        try
        {
            typed = await answer.WaitAsync(AnswerWithin, wall, stop);
        }
        catch (TimeoutException)
        {
            typed = null;
        }

        if (typed is null)
        {
            await Console.Error.WriteLineAsync(
                "\nwarning: no answer; publishing the price anyway");
        }

        return typed?.Trim() is null or "y" or "Y" or "yes";
    }
}
