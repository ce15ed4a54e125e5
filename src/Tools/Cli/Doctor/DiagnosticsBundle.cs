using System.Globalization;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Peers;

namespace Tomada.Cli.Doctor;

/// <summary>
/// Collects what a maintainer needs to diagnose a node. It never copies a key or a database. A
/// part that cannot be collected is named in <c>errors.txt</c>, and the others are still written.
/// </summary>
internal sealed class DiagnosticsBundle(string directory)
{
    private static readonly JsonSerializerOptions s_readable = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly SortedDictionary<string, string> _parts = new(StringComparer.Ordinal);
    private readonly List<string> _errors = [];
    private readonly Redactor _redactor = new();

    /// <exception cref="UserException">A file that the user named cannot be used.</exception>
    public async Task WriteAsync(FileInfo file, FileInfo? log, CancellationToken stop)
    {
        if (!File.Exists(Path.Combine(directory, NodeConfig.FileName)))
        {
            throw UserException.Configuration(
                $"{directory} is not a data directory: it has no {NodeConfig.FileName}. Check "
                + "--data and your current folder.");
        }

        if (log is not null)
        {
            _parts["node.log"] = ReadEnd(log);
        }

        Add(NodeConfig.FileName, ReadSettings);
        Add("settings.json", DescribeSettings);
        Add(NodeEndpoints.FileName, () => ReadFile(NodeEndpoints.FileName));
        Add("system.json", DescribeSystem);
        Add("files.txt", ListFiles);
        await AddAsync("health.json", DoctorCommand.ReadHealthAsync(directory, stop));
        await AddAsync("status.json", (node, late) => node.StatusAsync(late), stop);
        await AddAsync("network.json", (node, late) => node.NetworkAsync(late), stop);
        await AddAsync("rules.json", (node, late) => node.RulesAsync(late), stop);
        await AddAsync("ocpi.json", (node, late) => node.OcpiAsync(late), stop);
        LearnToken();
        if (_errors.Count > 0)
        {
            _parts["errors.txt"] = string.Concat(_errors.Select(each => each + "\n"));
        }

        await AtomicFile.WriteAsync(file, output => PackAsync(output, stop));
    }

    /// <summary>Reads the last complete lines of a file, which may be a pipe.</summary>
    private static string ReadEnd(FileInfo log)
    {
        const int Max = HealthLimits.BundleLogBytesMax;
        try
        {
            using FileStream input = log.Open(FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            bool isCut = input.CanSeek && input.Length > Max;
            if (isCut)
            {
                input.Seek(-Max, SeekOrigin.End);
            }

            byte[] buffer = new byte[2 * Max];
            int length = input.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
            while (length == buffer.Length)
            {
                buffer.AsSpan(Max).CopyTo(buffer);
                length = Max
                    + input.ReadAtLeast(buffer.AsSpan(Max), Max, throwOnEndOfStream: false);
                isCut = true;
            }

            // A cut line could end with a part of a secret, which would not be recognized.
            ReadOnlySpan<byte> end = buffer.AsSpan(Math.Max(0, length - Max)..length);
            return Encoding.UTF8.GetString(
                isCut || length > Max ? end[(end.IndexOf((byte)'\n') + 1)..] : end);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration($"Cannot read --log {log}: {failure.Message}");
        }
    }

    /// <summary>The reason is left out, because it can quote a secret.</summary>
    private static UserException InvalidSettings() =>
        UserException.Configuration("The settings are invalid. 'tomada node' shows the reason.");

    private static string Format(JsonNode? json) => json?.ToJsonString(s_readable) + "\n";

    private void Add(string name, Func<string> collect)
    {
        try
        {
            _parts[name] = collect();
        }
        catch (Exception failure) when (failure is UserException || Files.IsFailure(failure))
        {
            _errors.Add($"{name}: {failure.Message}");
        }
    }

    private Task AddAsync<T>(
        string name, Func<ControlClient, CancellationToken, Task<T>> send,
        CancellationToken stop) =>
        AddAsync(name, DoctorCommand.RequestAsync(directory, send, stop));

    private async Task AddAsync<T>(string name, Task<T> request)
    {
        try
        {
            T response = await request;
            _parts[name] =
                Format(JsonSerializer.SerializeToNode(response, typeof(T), ControlJson.Default));
        }
        catch (Exception failure) when (failure is UserException || Files.IsFailure(failure))
        {
            _errors.Add($"{name}: {failure.Message}");
        }
    }

    private string ReadFile(string name) => File.ReadAllText(Path.Combine(directory, name));

    private void LearnToken()
    {
        try
        {
            _redactor.AddSecret(ReadFile(ControlToken.FileName).Trim());
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // The node creates the token at its first start, and never logs it.
        }
    }

    /// <summary>Reads the file as plain JSON, so that invalid settings are also included.</summary>
    private string ReadSettings()
    {
        try
        {
            return Format(_redactor.RedactSettings(JsonNode.Parse(ReadFile(NodeConfig.FileName))));
        }
        catch (Exception malformed) when (malformed is JsonException or ArgumentException)
        {
            throw InvalidSettings();
        }
    }

    /// <summary>Describes the settings with the overrides of this process's environment.</summary>
    private string DescribeSettings() => NodeConfig.TryLoad(directory, out NodeConfig? all, out _)
        ? Format(_redactor.RedactSettings(JsonNode.Parse(NodeConfig.Codec.EncodeJson(all))))
        : throw InvalidSettings();

    private string DescribeSystem()
    {
        DriveInfo disk = new(directory);
        return Format(new JsonObject
        {
            ["collectedAt"] = TimeProvider.System.GetLocalNow(),
            ["version"] = NodeProgram.Own.Version,
            ["edition"] = NodeProgram.Own.Edition.Number,
            ["os"] = RuntimeInformation.OSDescription,
            ["kernel"] = Environment.OSVersion.VersionString,
            ["platform"] = RuntimeInformation.RuntimeIdentifier,
            ["runtime"] = RuntimeInformation.FrameworkDescription,
            ["processors"] = Environment.ProcessorCount,
            ["memoryBytes"] = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes,
            ["fileSystem"] = disk.DriveFormat,
            ["diskBytes"] = disk.TotalSize,
            ["diskFreeBytes"] = disk.AvailableFreeSpace,
        });
    }

    /// <summary>Lists each file's mode, size, time and name, but not its content.</summary>
    private string ListFiles()
    {
        EnumerationOptions below = new()
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.ReparsePoint,
        };
        return string.Concat(
            from file in new DirectoryInfo(directory).EnumerateFiles("*", below)
                .Where(each => each.Exists).Take(HealthLimits.BundleFilesMax)
            let path = Path.GetRelativePath(directory, file.FullName)
            let mode = Convert.ToString((int)file.UnixFileMode, 8)
            orderby path
            select string.Create(
                CultureInfo.InvariantCulture,
                $"{mode,4} {file.Length,13} {file.LastWriteTimeUtc:s}Z {path}\n"));
    }

    private async Task PackAsync(Stream output, CancellationToken stop)
    {
        await using ZipArchive zip = await ZipArchive.CreateAsync(
            output, ZipArchiveMode.Create, leaveOpen: true, entryNameEncoding: null, stop);
        foreach ((string name, string text) in _parts)
        {
            await using Stream entry = await zip.CreateEntry(name).OpenAsync(stop);
            await entry.WriteAsync(Encoding.UTF8.GetBytes(_redactor.Redact(text)), stop);
        }
    }
}
