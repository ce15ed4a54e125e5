using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Publish;

/// <summary>A file with the content of a transaction, and how that transaction ended.</summary>
internal static class Content
{
    public static Argument<string> Argument() =>
        new("file") { Description = "A JSON file with the content, or - for standard input." };

    /// <summary>Reads a file, or standard input.</summary>
    /// <exception cref="UserException">It cannot be read.</exception>
    public static T Read<T>(string file, Func<byte[], T> read)
    {
        try
        {
            return read(file == "-" ? ReadInput() : File.ReadAllBytes(file));
        }
        catch (Exception unreadable) when (unreadable
            is IOException or UnauthorizedAccessException or JsonException
            or ArgumentException)
        {
            throw new UserException(ExitCodes.Usage, $"{file}: {unreadable.Message}");
        }
    }

    /// <exception cref="UserException">A field is wrong.</exception>
    public static T Read<T>(byte[] content, string file, Codec<T> codec) =>
        SavedJson.TryRead(content, codec, out T? value, out string? why)
            ? value
            : throw new UserException(ExitCodes.Usage, $"{file}: {why}");

    /// <summary>
    /// Rejects a mistyped time zone or currency before it is submitted. Editions 1 and 2 would
    /// store it, and later ones cannot suggest the right name.
    /// </summary>
    /// <exception cref="UserException">The zone or the currency is unknown.</exception>
    public static void RequireKnownNames(Body body, string file)
    {
        if (body is PutLocation { TimeZone: var zone } && !LocalClock.IsZone(zone))
        {
            throw new UserException(
                ExitCodes.Usage, $"{file}: timeZone: {TimeZones.WhyNot(zone)}");
        }

        if (PriceUnits.Of(body) is [{ Currency.Code: var code }, ..] && !Currencies.Has(code))
        {
            throw new UserException(
                ExitCodes.Usage, $"{file}: currency: {Currencies.WhyNot(code)}");
        }
    }

    /// <summary>Asks the node for the network's edition.</summary>
    public static async Task<Edition> EditionAsync(ControlClient control, CancellationToken stop) =>
        new((await control.NetworkAsync(stop)).Upgrade?.Edition ?? Edition.First.Number);

    /// <summary>Says how a transaction ended; the exit code.</summary>
    public static int Tell(SubmitAnswer answer)
    {
        Console.WriteLine($"{answer.Id} {answer.Explanation}");
        return answer.Outcome == nameof(OutcomeCode.Applied)
            ? ExitCodes.Passed
            : ExitCodes.Failed;
    }

    /// <summary>Whose data directory it is.</summary>
    public static CompanyId CompanyOf(string folder) =>
        NodeConfig.TryLoad(folder, out NodeConfig? config, out string? why)
            ? config.Company
            : throw UserException.Configuration(why);

    private static byte[] ReadInput()
    {
        using Stream input = Console.OpenStandardInput();
        using MemoryStream all = new();
        input.CopyTo(all);
        return all.ToArray();
    }
}
