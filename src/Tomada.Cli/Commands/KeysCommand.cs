using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Keys;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada keys</c>: the company's three keys.</summary>
internal static class KeysCommand
{
    private const string ShowHelp =
        """
        Print the company's public keys.

        Prints the identity key, the voting key and the hash of the TLS key. The node does not
        need to be running.

        Example: tomada keys show --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command show = new("show", ShowHelp) { data };
        show.SetAction(parsed =>
        {
            using NodeKeys keys = NodeKeys.Load(parsed.GetRequiredValue(data).FullName);
            Console.WriteLine($"identity {keys.IdentityKey}");
            Console.WriteLine($"voting   {keys.VotingKey}");
            Console.WriteLine($"tls      {keys.TlsKeyHash}");
            return ExitCodes.Passed;
        });
        return new Command("keys", "Show or rotate the company's keys.")
        {
            show,
            NetworkChanges.RotateKey("keys", "rotate"),
        };
    }
}
