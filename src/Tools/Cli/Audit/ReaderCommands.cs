using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Cli.Audit;

/// <summary>The commands that create credentials for reading the whole ledger.</summary>
internal static class ReaderCommands
{
    private const string KeyPrefix = "tomada-auditor-key-";
    private const int KeyFileBytesMax = 4_096;

    private const string TokenHelp =
        """
        Create a token that opens the whole ledger.

        A member passes --data, and its running node signs the token. An admitted auditor passes
        --key and --network. Every node and follower of the network accepts the token until it
        expires, or until the key that signed it is no longer on the ledger.

        Examples:
          tomada audit token --data aratu --valid 90d --out reader.token
          tomada audit token --key auditor.key --network NETWORK_ID --out reader.token
        """;

    /// <summary>The option of every command that reads another node's public API.</summary>
    public static Option<FileInfo?> TokenFile() => new("--token-file")
    {
        Description = "A file with a reader token, for recent trips or a restricted audit.",
    };

    public static Command CreateKey()
    {
        Option<FileInfo> to = new("--out")
        {
            Description = "The file for the private key. It must not exist yet.",
            Required = true,
        };
        Command command = new("create-key", """
            Create an auditor's key for reading the whole ledger.

            The command prints the public key. Send it to the members, who admit you by vote.

            Example: tomada audit create-key --out auditor.key
            """)
        {
            to,
        };
        command.SetAction(parsed =>
        {
            FileInfo file = parsed.GetRequiredValue(to);
            if (file.Exists)
            {
                throw UserException.Configuration($"{file} already exists. Choose another file.");
            }

            byte[] seed = RandomNumberGenerator.GetBytes(Digest.Size);
            using Ed25519Key key = new(seed);
            WriteSecret(file, KeyPrefix + Convert.ToHexStringLower(seed));
            Console.WriteLine($"Wrote the private key to {file}. The members admit you with:");
            Console.WriteLine(
                $"  tomada company set-rules --add-auditor NAME={key.Public} --data DIR");
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Token()
    {
        Option<DirectoryInfo?> data = new("--data")
        {
            Description = "The data directory of a member's running node.",
        };
        Option<FileInfo?> key = new("--key") { Description = "An auditor's private key." };
        Option<Digest?> network = AuditOptions.Network();
        network.Description = "The network's ID, from /v1/network. It is needed with --key.";
        Option<string> valid = new("--valid")
        {
            Description = "How long the token is valid: 1m to 366d.",
            HelpName = "duration",
            DefaultValueFactory = _ => "1d",
        };
        Option<FileInfo?> to = new("--out")
        {
            Description = "Write the token to this file instead of standard output.",
        };
        Command command = new("token", TokenHelp) { data, key, network, valid, to };
        command.SetAction(async (parsed, stop) =>
        {
            long validMs = ParseValidity(parsed.GetRequiredValue(valid));
            ReaderTokenAnswer made =
                (parsed.GetValue(data), parsed.GetValue(key), parsed.GetValue(network)) switch
                {
                    ({ } folder, null, null) => await RequestAsync(folder, validMs, stop),
                    (null, { } file, { } id) => Sign(file, id, validMs),
                    _ => throw Typed.Error("use either --data DIR, or --key FILE and --network ID"),
                };
            if (parsed.GetValue(to) is { } target)
            {
                WriteSecret(target, made.Token);
                Console.WriteLine($"Wrote the token to {target}. It expires at {made.Expires}.");
            }
            else
            {
                Console.WriteLine(made.Token);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static long ParseValidity(string text) =>
        Typed.Duration("--valid", text) is var ms && ReaderLimits.Allows(ms)
            ? ms
            : throw Typed.Error($"--valid: '{text}' is not allowed; use 1m to 366d");

    private static async Task<ReaderTokenAnswer> RequestAsync(
        DirectoryInfo data, long validMs, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(data.FullName);
        return await control.CreateReaderTokenAsync(validMs, stop);
    }

    private static ReaderTokenAnswer Sign(FileInfo file, Digest network, long validMs)
    {
        string text = Encoding.UTF8.GetString(Files.ReadAll(file, KeyFileBytesMax)).Trim();
        if (!text.StartsWith(KeyPrefix, StringComparison.Ordinal)
            || !Digest.TryParse(text[KeyPrefix.Length..], out Digest seed))
        {
            throw UserException.Configuration(
                $"{file} is not an auditor's key. Pass the file that 'tomada audit create-key' "
                + "wrote.");
        }

        using Ed25519Key key = new(seed.ToArray());
        Timestamp expires = new(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() + validMs);
        return new(new ReaderToken(network, key.Public, expires).Sign(key.Sign), expires);
    }

    private static void WriteSecret(FileInfo file, string line)
    {
        try
        {
            AtomicFile.Replace(file.FullName, Encoding.UTF8.GetBytes(line + "\n"));
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw Files.CannotWrite(file, failure);
        }
    }
}
