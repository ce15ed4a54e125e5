using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The sum of some sessions that need review.</summary>
/// <param name="Cause">Their main cause. Absent in the sum of all.</param>
/// <param name="Count">Their number.</param>
/// <param name="Unbilled">How many of them are not billed. The others have only a notice.</param>
/// <param name="Amounts">The proposed amounts of the unbilled ones, for each currency.</param>
/// <param name="Deadline">The next deadline of an unbilled one.</param>
public sealed record ReviewSumAnswer(
    string? Cause, int Count, int Unbilled, Money[] Amounts, Timestamp? Deadline)
{
    /// <summary>Adds amounts by currency. A held amount may be absurd, so a sum saturates.
    /// </summary>
    public static Money[] Add(IEnumerable<Money?> amounts) =>
    [
        .. amounts.OfType<Money>()
            .AggregateBy(
                each => each.Currency, 0L,
                (sum, each) => Math.Min(sum + each.Amount, Money.AmountMax))
            .Select(each => new Money(each.Value, each.Key))
            .OrderBy(each => each.Currency.Code, StringComparer.Ordinal),
    ];

    /// <summary>Returns the sum as English sentences.</summary>
    public string Describe()
    {
        string text = $"{Display.Count(Count, "session needs", "sessions need")} review";
        if (Unbilled == 0)
        {
            return $"{text}.";
        }

        string verb = Unbilled == 1 ? "is" : "are";
        return (Unbilled == Count ? $"{text} and" : $"{text}. {Unbilled}") + $" {verb} not billed"
            + (Amounts.Length == 0 ? "." : $", worth about {string.Join(" and ", Amounts)}.")
            + (Deadline is { } next ? $" The next deadline is {Display.Time(next)}." : "");
    }
}
