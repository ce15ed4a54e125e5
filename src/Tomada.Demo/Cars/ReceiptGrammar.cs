using System.CommandLine;

namespace Tomada.Demo.Cars;

/// <summary>The commands of what is in a car's folder of receipts.</summary>
internal static class ReceiptGrammar
{
    /// <param name="with">Gives a command what it does.</param>
    /// <param name="kept">The car's receipts.</param>
    public static Command Make(
        Func<Command, Func<ParseResult, CancellationToken, Task<CarResult>>, Command> with,
        Func<CarReceipts> kept)
    {
        Argument<string> source = new("source")
        {
            Description = "A file, or the address of any company's node.",
        };
        Option<string?> policy = new("--policy")
        {
            Description = "Whose signatures count (C2SP tlog-policy); default the trusted one.",
        };
        Command trust = with(
            new Command("trust", "Keeps whose signatures make a receipt good, or compares it.")
            {
                source,
            },
            (parsed, stop) => kept().TrustAsync(parsed.GetRequiredValue(source), stop));
        Command verify = with(
            new Command("verify", "Checks each receipt offline.") { policy },
            (parsed, _) => Task.FromResult(kept().Verify(parsed.GetValue(policy))));
        return with(
            new Command("receipts", "Lists the receipts in the car's folder; verify checks them.")
            {
                trust, verify,
            },
            (_, _) => Task.FromResult(kept().List()));
    }
}
