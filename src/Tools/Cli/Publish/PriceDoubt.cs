using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Primitives;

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

    /// <summary>Warns of time without a price, and asks about an unusual price.</summary>
    /// <exception cref="UserException">Nobody has confirmed an unusual price.</exception>
    public static async Task CheckAsync(
        IReadOnlyCollection<Body> published, ControlClient control, bool isSure,
        CancellationToken stop)
    {
        if (!isSure && Of(published, await control.PricesAsync(stop)) is { } doubt
            && !await AskAsync(doubt, stop))
        {
            throw UserException.Failed(
                $"{doubt}; nothing was published. Correct the price, or confirm it with --yes");
        }

        string? zone = published.Concat(await control.PublishedAsync(stop)).OfType<PutLocation>()
            .FirstOrDefault()?.TimeZone;
        Timestamp now = Timestamp.Parse((await control.StatusAsync(stop)).LedgerNow);
        foreach (PriceGapAnswer gap in PriceChecks.ListGaps(published, zone, now))
        {
            Console.Error.WriteLine(
                $"warning: tariff {gap.Tariff} has no price from {Display.Zoned(gap.From)}. Time "
                + "without a price is not sold or reserved. Add a price for it, which can be 0.");
        }
    }

    /// <summary>Returns true only for an explicit yes before the timeout.</summary>
    public static async Task<bool> IsYesAsync(
        Task<string?> answer, TimeProvider wall, CancellationToken stop)
    {
        try
        {
            return Question.IsYes(await answer.WaitAsync(AnswerWithin, wall, stop));
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    private static async Task<bool> AskAsync(string doubt, CancellationToken stop)
    {
        if (!Question.HasTerminal)
        {
            return false;
        }

        Console.Write($"{doubt}.\nPublish it anyway? [y/N] ");
        return await IsYesAsync(Task.Run(Console.ReadLine, stop), TimeProvider.System, stop);
    }
}
