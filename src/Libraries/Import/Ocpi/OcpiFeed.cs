using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Import.Ocpi;

/// <summary>A problem with a feed as a whole that does not stop the import.</summary>
/// <param name="Rule">The kind of problem, worded the same every time.</param>
/// <param name="Detail">The value that caused it.</param>
public sealed record FeedWarning(string Rule, string Detail);

/// <summary>
/// The records of a feed. The input is a JSON array, an OCPI envelope, a single record or a
/// sequence of records, and may be compressed with gzip.
/// </summary>
/// <param name="Records">The records as received; they can be any JSON value.</param>
/// <param name="Time">The envelope's timestamp, if it has one.</param>
public sealed partial record OcpiFeed(IReadOnlyList<JsonNode?> Records, string? Time)
{
    /// <summary>The size limit of a file or a page.</summary>
    public const int BytesMax = 256 << 20;

    private static readonly JsonReaderOptions s_reading = new()
    {
        AllowMultipleValues = true,
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };

    private static readonly RecordShape s_envelope =
        new("feed", "data status_code status_message timestamp", "");

    public IReadOnlyList<FeedWarning> Warnings { get; init; } = [];

    /// <summary>Reads a file, or all pages of an HTTP URL.</summary>
    /// <exception cref="UserException">It cannot be read, or is not a feed.</exception>
    public static Task<OcpiFeed> ReadAsync(
        string source, CancellationToken stop, OcpiClientOptions? options = null) =>
        AddressOf(source) is { } address
            ? FeedDownload.ReadAsync(address, options ?? new OcpiClientOptions(), stop)
            : Task.FromResult(Parse(ReadBytes(source, BytesMax), source));

    /// <summary>
    /// Reads a file for another command. Its limit is twice <see cref="BytesMax"/>, because an
    /// import writes indented JSON.
    /// </summary>
    /// <exception cref="UserException">It cannot be read, or is not a feed.</exception>
    public static OcpiFeed ReadFile(string path)
    {
        try
        {
            OcpiFeed feed = Parse(ReadBytes(path, 2L * BytesMax), path);

            // Handwritten locations rarely have last_updated, so use the file's time.
            return feed with
            {
                Time = feed.Time ?? File.GetLastWriteTimeUtc(path)
                    .ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
            };
        }
        catch (UserException rejected)
        {
            throw UserException.Configuration(rejected.Message);
        }
    }

    /// <exception cref="UserException">It is not a feed.</exception>
    public static OcpiFeed Parse(ReadOnlyMemory<byte> bytes, string source)
    {
        ReadOnlyMemory<byte> plain = Unzip(bytes, source, BytesMax);
        try
        {
            List<JsonNode?> roots = [];
            Utf8JsonReader reader = new(SavedJson.ToUtf8(plain).Span, s_reading);
            while (reader.Read())
            {
                roots.Add(JsonNode.Parse(ref reader));
            }

            OcpiFeed? feed = roots switch
            {
                [] => null,
                [JsonArray array] => new OcpiFeed([.. array], null),
                [JsonObject envelope] => Unwrap(envelope, source),
                [_] => null,
                _ => new OcpiFeed(roots, null),
            };
            return feed ?? throw UserException.Failed(
                $"{source} is not a feed. Expected a JSON array of records, or an OCPI response "
                + "with 'data'.");
        }
        catch (Exception malformed) when (malformed
            is JsonException or ArgumentException or InvalidOperationException)
        {
            throw UserException.Failed($"{source} is not JSON: {SavedJson.Describe(malformed)}");
        }
    }

    /// <summary>Decompresses gzip, and returns any other content as it is.</summary>
    /// <exception cref="UserException">It is damaged, or expands beyond the limit.</exception>
    public static ReadOnlyMemory<byte> Unzip(
        ReadOnlyMemory<byte> bytes, string source, int bytesMax) =>
        bytes.Span is [0x1F, 0x8B, ..] ? Decompress(bytes.Span, source, bytesMax) : bytes;

    /// <summary>Returns the source as an HTTP URL; null if it is a file.</summary>
    internal static Uri? AddressOf(string source) =>
        Uri.TryCreate(source, UriKind.Absolute, out Uri? address)
        && address.Scheme is "http" or "https" ? address : null;

    internal static UserException TooLarge(string source, long bytesMax = BytesMax) =>
        UserException.Failed($"{source} is larger than {bytesMax >> 20} MiB. Split it into parts.");

    private static byte[] Decompress(ReadOnlySpan<byte> compressed, string source, int bytesMax)
    {
        try
        {
            using GZipStream gzip =
                new(new MemoryStream([.. compressed]), CompressionMode.Decompress);
            using MemoryStream text = new();
            byte[] part = new byte[81_920];
            for (int read = gzip.Read(part); read > 0; read = gzip.Read(part))
            {
                if (text.Length + read > bytesMax)
                {
                    throw TooLarge(source, bytesMax);
                }

                text.Write(part, 0, read);
            }

            return text.ToArray();
        }
        catch (InvalidDataException damaged)
        {
            throw UserException.Failed(
                $"cannot decompress {source}: {damaged.Message} Download it again.");
        }
    }

    private static OcpiFeed? Unwrap(JsonObject envelope, string source)
    {
        bool isRecord = envelope.ContainsKey("id") || envelope.ContainsKey("ID")
            || OcpiImport.IsTariff(envelope);
        if (isRecord && envelope["data"] is null && envelope["status_code"] is null)
        {
            return new OcpiFeed([envelope], null);
        }

        // Some servers write statusCode or Data. Their errors must not pass as an empty feed.
        s_envelope.Tidy(envelope, new RecordLog(new ImportReport("feeds"), source));
        FeedWarning[] warnings = CheckStatus(envelope, source);
        JsonNode?[]? records = envelope["data"] switch
        {
            JsonArray many => [.. many],
            JsonObject one => [one],
            null when isRecord => [envelope],
            _ => null,
        };
        return records is null
            ? null
            : new OcpiFeed(records, envelope.Text("timestamp")) { Warnings = warnings };
    }

    /// <summary>Rejects a response unless its status clearly means success.</summary>
    private static FeedWarning[] CheckStatus(JsonObject envelope, string source)
    {
        string status = envelope["status_code"]?.ToString().Trim() ?? "";
        if (status.Length == 0 || OcpiSuccess().IsMatch(status))
        {
            return [];
        }

        if (OtherSuccess().IsMatch(status))
        {
            return [new FeedWarning("feed: nonstandard status_code read as success", status)];
        }

        throw UserException.Failed(
            $"{source} reports OCPI status {status}: "
            + $"{envelope.Text("status_message")?.TrimEnd('.') ?? "no message"}. "
            + "Check the request with the feed's operator.");
    }

    private static byte[] ReadBytes(string path, long bytesMax)
    {
        try
        {
            FileInfo file = new(path);
            if (!file.Exists)
            {
                throw UserException.Failed($"the file {path} does not exist. Check the path.");
            }

            return file.Length > bytesMax
                ? throw TooLarge(path, bytesMax)
                : File.ReadAllBytes(path);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw UserException.Failed($"cannot read {path}: {unreadable.Message}");
        }
    }

    [GeneratedRegex(@"^1[0-9]{3}(\.0+)?$")]
    private static partial Regex OcpiSuccess();

    /// <summary>Matches a word for success, HTTP's 200, or a code followed by such a word.
    /// </summary>
    [GeneratedRegex(
        @"^(200|true|((1000|200)\W+)?(generic[ _]?)?(ok|success|successful|succeeded))$",
        RegexOptions.IgnoreCase)]
    private static partial Regex OtherSuccess();
}
