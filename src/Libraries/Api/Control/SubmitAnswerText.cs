using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Api.Control;

/// <summary>Shows the result of a transaction to a person.</summary>
public static class SubmitAnswerText
{
    public static bool IsApplied(this SubmitAnswer answer) =>
        answer.Outcome == nameof(OutcomeCode.Applied);

    /// <summary>Returns the explanation without its codes, and with local times.</summary>
    public static string Message(this SubmitAnswer answer)
    {
        string codes = answer.Outcome is null ? $"{answer.End}: " : $"refused: {answer.Outcome}: ";
        bool hasCodes = answer.Explanation.StartsWith(codes, StringComparison.Ordinal);
        return LocalTimes.In(hasCodes ? answer.Explanation[codes.Length..] : answer.Explanation);
    }
}
