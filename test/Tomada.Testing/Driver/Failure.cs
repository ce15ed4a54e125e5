namespace Tomada.Testing.Driver;

/// <summary>The first thing that went wrong in a history.</summary>
/// <param name="Steps">How many steps had begun.</param>
/// <param name="Error">What a rule or a check threw.</param>
internal sealed record Failure(int Steps, Exception Error)
{
    /// <summary>Identifies the fault without the values that change during shrinking.</summary>
    public string Kind => Error is CheckFailedException failed
        ? failed.Check
        : $"{Error.GetType().Name} {Error.StackTrace?.Split('\n')
            .FirstOrDefault(line => line.Contains("Tomada.Ledger", StringComparison.Ordinal))}";
}

/// <summary>A check of the driver does not hold.</summary>
internal sealed class CheckFailedException(string check, string? detail)
    : Exception($"Expected that {check}. {detail}")
{
    public string Check => check;

    public static void Require(bool holds, string check, object? detail = null)
    {
        if (!holds)
        {
            throw new CheckFailedException(check, detail?.ToString());
        }
    }
}
