using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Import.Ocpi;

/// <summary>
/// The records of a feed: a bare array, an envelope whose "data" is one or a single record, a
/// single record, or one after the other. From a file, gzip or not, or a page of a server.
/// </summary>
/// <param name="Records">As they came; a record may be anything.</param>
/// <param name="Time">When the envelope says that it was made; null when it does not.</param>
public sealed partial record OcpiFeed(IReadOnlyList<JsonNode?> Records, string? Time)
{
    /// <summary>Largest file, and largest page of a server.</summary>
    public const int BytesMax = 256 << 20;

    /// <summary>Most pages of a server; a feed of more is refused.</summary>
    public const int PagesMax = 10_000;

    /// <summary>How long a server may take for a page.</summary>
    public static readonly TimeSpan FetchMax = TimeSpan.FromMinutes(2);

    private static readonly JsonReaderOptions s_reading = new()
    {
        AllowMultipleValues = true,
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };

    /// <exception cref="UserException">It cannot be had, or is no feed.</exception>
    public static Task<OcpiFeed> ReadAsync(
        string source, CancellationToken stop, AuthenticationHeaderValue? token = null) =>
        Uri.TryCreate(source, UriKind.Absolute, out Uri? address)
        && address.Scheme is "http" or "https"
            ? FetchAsync(address, token, stop)
            : Task.FromResult(Parse(ReadBytes(source, BytesMax), source));

    /// <summary>
    /// Reads a file that a command needs; it may be one that the import wrote, which has more
    /// blanks than the feed had.
    /// </summary>
    /// <exception cref="UserException">It cannot be had, or is no feed.</exception>
    public static OcpiFeed ReadFile(string path)
    {
        try
        {
            OcpiFeed feed = Parse(ReadBytes(path, 2L * BytesMax), path);

            // Sites that somebody wrote by hand rarely say when they changed: the file does.
            return feed with
            {
                Time = feed.Time ?? File.GetLastWriteTimeUtc(path)
                    .ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
            };
        }
        catch (UserException refused)
        {
            throw UserException.Configuration(refused.Message);
        }
    }

    /// <exception cref="UserException">It is no feed.</exception>
    public static OcpiFeed Parse(ReadOnlyMemory<byte> bytes, string source)
    {
        ReadOnlyMemory<byte> plain =
            bytes.Span is [0x1F, 0x8B, ..] ? Unpack(bytes.Span, source) : bytes;
        try
        {
            ReadOnlyMemory<byte> text = SavedJson.ToUtf8(plain);
            List<JsonNode?> roots = [];
            Utf8JsonReader reader = new(text.Span, s_reading);
            while (reader.Read())
            {
                roots.Add(JsonNode.Parse(ref reader));
            }

            return (roots is [var only] ? Of(only, source)
                    : roots.Count > 1 ? new(roots, null) : null)
                ?? throw UserException.Failed(
                    $"{source} is neither a list nor an OCPI envelope with 'data'");
        }
        catch (Exception malformed) when (malformed
            is JsonException or ArgumentException or InvalidOperationException)
        {
            throw UserException.Failed($"{source} is not JSON: {malformed.Message}");
        }
    }

    private static byte[] Unpack(ReadOnlySpan<byte> packed, string source)
    {
        try
        {
            using GZipStream gzip = new(new MemoryStream([.. packed]), CompressionMode.Decompress);
            using MemoryStream text = new();
            byte[] part = new byte[81_920];
            for (int read = gzip.Read(part); read > 0; read = gzip.Read(part))
            {
                if (text.Length + read > BytesMax)
                {
                    throw UserException.Failed(TooLarge(source));
                }

                text.Write(part, 0, read);
            }

            return text.ToArray();
        }
        catch (InvalidDataException damaged)
        {
            throw UserException.Failed($"{source} cannot be unpacked: {damaged.Message}");
        }
    }

    private static OcpiFeed? Of(JsonNode? root, string source)
    {
        if (root is JsonArray bare)
        {
            return new OcpiFeed([.. bare], null);
        }

        if (root is not JsonObject envelope)
        {
            return null;
        }

        if (envelope.Text("status_code") is { } status && !IsSuccess().IsMatch(status))
        {
            throw UserException.Failed(
                $"{source} answers with OCPI status {status}: {envelope.Text("status_message")}");
        }

        string? time = envelope.Text("timestamp");
        return envelope["data"] switch
        {
            JsonArray many => new OcpiFeed([.. many], time),
            JsonObject one => new OcpiFeed([one], time),
            null when envelope.ContainsKey("id") || envelope.ContainsKey("ID")
                || OcpiImport.IsTariff(envelope) =>
                new OcpiFeed([envelope], null),
            _ => null,
        };
    }

    private static byte[] ReadBytes(string path, long bytesMax)
    {
        try
        {
            FileInfo file = new(path);
            return file.Exists && file.Length > bytesMax
                ? throw UserException.Failed(TooLarge(path, bytesMax))
                : File.ReadAllBytes(path);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw UserException.Failed(unreadable.Message);
        }
    }

    /// <summary>Reads every page: each but the last names the next one (OCPI, 4.1.3).</summary>
    private static async Task<OcpiFeed> FetchAsync(
        Uri address, AuthenticationHeaderValue? token, CancellationToken stop)
    {
        using HttpClient http = new()
        {
            Timeout = FetchMax,
            MaxResponseContentBufferSize = BytesMax,
        };
        List<JsonNode?> records = [];
        string? time = null;
        HashSet<Uri> pages = [];
        for (Uri? page = address; page is not null;)
        {
            if (!pages.Add(page) || pages.Count > PagesMax)
            {
                throw UserException.Failed(
                    $"{address}: its pages do not end; after {pages.Count} comes {page}");
            }

            // Another server that the first one names has no right to the token.
            using HttpRequestMessage request = new(HttpMethod.Get, page);
            request.Headers.Authorization =
                page.GetLeftPart(UriPartial.Authority) == address.GetLeftPart(UriPartial.Authority)
                    ? token
                    : null;
            (byte[] bytes, Uri? next) = await FetchPageAsync(http, request, stop);
            OcpiFeed feed = Parse(bytes, page.ToString());
            records.AddRange(feed.Records);
            time ??= feed.Time;
            page = next;
        }

        return new OcpiFeed(records, time);
    }

    private static async Task<(byte[] Bytes, Uri? Next)> FetchPageAsync(
        HttpClient http, HttpRequestMessage request, CancellationToken stop)
    {
        Uri address = request.RequestUri!;
        try
        {
            using HttpResponseMessage answer = await http.SendAsync(request, stop);
            return answer.IsSuccessStatusCode
                ? (await answer.Content.ReadAsByteArrayAsync(stop), NextOf(answer, address))
                : throw UserException.Unreachable(
                    $"{address} answers with HTTP {(int)answer.StatusCode}"
                    + (answer.StatusCode == HttpStatusCode.Unauthorized
                        ? ": it wants a token that it knows; --token-file says one"
                        : ""));
        }
        catch (HttpRequestException large)
            when (large.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw UserException.Failed(TooLarge(address.ToString()));
        }
        catch (HttpRequestException unreachable)
        {
            throw UserException.Unreachable($"{address}: {unreachable.Message}");
        }
        catch (TaskCanceledException) when (!stop.IsCancellationRequested)
        {
            throw UserException.Unreachable(
                $"{address} did not answer within {FetchMax.TotalSeconds:0} s");
        }
    }

    private static Uri? NextOf(HttpResponseMessage answer, Uri address)
    {
        if (!answer.Headers.TryGetValues("Link", out IEnumerable<string>? links)
            || NextPage().Match(string.Join(", ", links)) is not { Success: true } named)
        {
            return null;
        }

        string text = named.Groups["page"].Value;
        return Uri.TryCreate(address, text, out Uri? next) && next.Scheme is "http" or "https"
            ? next
            : throw UserException.Failed(
                $"{address} names a next page that is no address: {text}");
    }

    /// <summary>RFC 8288; other links may stand before and after it.</summary>
    [GeneratedRegex("""<(?<page>[^>]*)>[^<]*;\s*rel\s*=\s*"?next\b""", RegexOptions.IgnoreCase)]
    private static partial Regex NextPage();

    /// <summary>Whether a status code of OCPI tells of success.</summary>
    [GeneratedRegex("^1[0-9]{3}$")]
    private static partial Regex IsSuccess();

    private static string TooLarge(string source, long bytesMax = BytesMax) =>
        $"{source} is larger than {bytesMax >> 20} MiB; import it in parts";
}
