using System.CommandLine;

namespace Tomada.Demo.Cars;

/// <summary>The <c>receipts</c> commands of the car shell.</summary>
internal static class ReceiptGrammar
{
    /// <param name="with">Sets a command's action.</param>
    /// <param name="kept">The car's receipts.</param>
    public static Command Make(
        Func<Command, Func<ParseResult, CancellationToken, Task<CarResult>>, Command> with,
        Func<CarReceipts> kept)
    {
        Argument<string> source = new("source")
        {
            Description = "A policy file, or the URL of any company's node.",
        };
        Option<string?> policy = new("--policy")
        {
            Description = "A trust policy file (C2SP tlog-policy). Default: the saved policy.",
        };
        Command trust = with(
            new Command("trust", "Save the trust policy, or compare it with the saved one.")
            {
                source,
            },
            (parsed, stop) => kept().TrustAsync(parsed.GetRequiredValue(source), stop));
        Command verify = with(
            new Command("verify", "Verify every receipt offline.") { policy },
            (parsed, _) => Task.FromResult(kept().Verify(parsed.GetValue(policy))));
        return with(
            new Command("receipts", "List saved receipts. See also 'receipts verify'.")
            {
                trust, verify,
            },
            (_, _) => Task.FromResult(kept().List()));
    }
}
