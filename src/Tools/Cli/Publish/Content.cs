using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Replication;

namespace Tomada.Cli.Publish;

/// <summary>Reads a transaction from a file, and reports its result.</summary>
internal static class Content
{
    public static Argument<string> Argument() =>
        new("file") { Description = "A JSON file, or - for standard input." };

    /// <summary>Reads a file, or standard input.</summary>
    /// <exception cref="UserException">It cannot be read.</exception>
    public static T Read<T>(string file, Func<byte[], T> read)
    {
        try
        {
            return read(file == "-" ? ReadInput() : File.ReadAllBytes(file));
        }
        catch (Exception missing)
            when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            throw UserException.Usage($"{file}: no such file; check the path");
        }
        catch (Exception unreadable) when (unreadable
            is IOException or UnauthorizedAccessException or JsonException
            or ArgumentException)
        {
            throw UserException.Usage($"{file}: {unreadable.Message}");
        }
    }

    /// <exception cref="UserException">A field is wrong.</exception>
    public static T Read<T>(byte[] content, string file, Codec<T> codec) =>
        SavedJson.TryRead(content, codec, out T? value, out string? why)
            ? value
            : throw UserException.Usage($"{file}: {why}");

    /// <summary>
    /// Rejects a mistyped time zone or currency before it is submitted. The ledger cannot
    /// suggest the right name.
    /// </summary>
    /// <exception cref="UserException">The zone or the currency is unknown.</exception>
    public static void RequireKnownNames(Body body, string file)
    {
        if (body is PutLocation { TimeZone: var zone } && !LocalClock.IsZone(zone))
        {
            throw UserException.Usage(
                $"{file}: timeZone: {TimeZones.WhyNot(zone)}");
        }

        if (PriceUnits.Of(body) is [{ Currency.Code: var code }, ..] && !Currencies.Has(code))
        {
            throw UserException.Usage(
                $"{file}: currency: {Currencies.WhyNot(code)}");
        }
    }

    /// <summary>Submits a transaction, prints its result, and returns the exit code.</summary>
    public static async Task<int> SubmitAsync(
        ControlClient control, Body body, Func<Task<string>> describe, CancellationToken stop) =>
        await ReportAsync(await control.SubmitAsync(body, stop), body, describe);

    /// <summary>Prints the result with the details of a success, and returns the exit code.
    /// </summary>
    public static async Task<int> ReportAsync(
        SubmitAnswer answer, Body body, Func<Task<string>> describe)
    {
        string success = $"The {body.Kind} transaction was applied.";
        try
        {
            success = answer.IsApplied() ? await describe() : success;
        }
        catch (UserException)
        {
            // The transaction counts even if the node cannot be asked for the details afterwards.
        }

        return Report(answer, success);
    }

    /// <summary>Prints the result of a transaction, and returns the exit code.</summary>
    public static int Report(SubmitAnswer answer, string success)
    {
        Screen.Write(answer switch
        {
            _ when answer.IsApplied() =>
                $"{success}\nRecorded in block {answer.Height}, log entry {answer.Index}.",
            { Outcome: not null } => $"Rejected: {answer.Message()}",
            { End: nameof(TransactionEnd.Undecided) } => $"No result yet: {answer.Message()}",
            _ => $"Not applied: {answer.Message()}",
        });
        Screen.Write($"Transaction: {answer.Id}");
        return answer.IsApplied() ? ExitCodes.Passed : ExitCodes.Failed;
    }

    /// <summary>Returns the company that owns a data directory.</summary>
    public static CompanyId CompanyOf(string folder) => NodeConfig.Load(folder).Company;

    private static byte[] ReadInput()
    {
        using Stream input = Console.OpenStandardInput();
        using MemoryStream all = new();
        input.CopyTo(all);
        return all.ToArray();
    }
}
