using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Control;

namespace Tomada.Cli.Publish;

/// <summary>
/// A point in the wrong place makes a price ten times too high or too low, and whoever reserves by
/// it is owed that price. So its owner is asked first.
/// </summary>
internal static class PriceDoubt
{
    /// <summary>
    /// How long a person has to answer. The first release asked nothing, and a program that was
    /// written for it may run at a terminal where nobody is, as 'docker run -t' makes one.
    /// </summary>
    public static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(30);

    /// <summary>
    /// What costs at least ten times as much as is usual in the network, or a tenth at most; null
    /// when nothing does, or when nobody has a price to compare with.
    /// </summary>
    /// <param name="published">The price lists that shall be published.</param>
    /// <param name="network">Everybody's, with those that they replace.</param>
    public static string? Of(IEnumerable<Body> published, IEnumerable<Body> network) =>
        PriceUnits.FarFromUsual(published, network) is var (price, usual)
            ? $"{PriceWords.Of(price)} is far from what is usual in this network, "
                + PriceWords.Of(usual)
            : null;

    /// <summary>
    /// Whether to go on. A person at a terminal is asked; a script is told and goes on, as it
    /// always did.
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
            await Console.Error.WriteLineAsync($"note: {doubt}; it is published as it is written");
            return true;
        }

        Console.Write($"{doubt}. Publish it all the same? [y/N] "
            + $"(without an answer it is published in {AnswerWithin.TotalSeconds} s) ");
        return await IsYesAsync(Task.Run(Console.ReadLine, stop), TimeProvider.System, stop);
    }

    /// <summary>
    /// Whether the answer is yes, or none comes: where nobody is, the input ends or nothing does.
    /// </summary>
    public static async Task<bool> IsYesAsync(
        Task<string?> answer, TimeProvider wall, CancellationToken stop)
    {
        string? said;
        try
        {
            said = await answer.WaitAsync(AnswerWithin, wall, stop);
        }
        catch (TimeoutException)
        {
            said = null;
        }

        if (said is null)
        {
            await Console.Error.WriteLineAsync(
                "\nnote: nobody answered; it is published as it is written");
        }

        return said?.Trim() is null or "y" or "Y" or "yes";
    }
}
