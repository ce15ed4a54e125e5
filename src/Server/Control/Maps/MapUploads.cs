using System.Threading.Channels;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Handlers.Plans;
using Tomada.Routing;

namespace Tomada.Node.Control.Maps;

/// <summary>
/// Receives map files and imports roads, one change at a time. A file stays in <c>map.tmp</c> until
/// it is complete and checked, so a failure leaves the previous map in use. Thread-safe.
/// </summary>
internal sealed partial class MapUploads(
    string dataDirectory, CurrentRoads roads, TimeProvider clock, ILogger logger)
{
    public const string FolderName = "map.tmp";

    private const int BufferBytes = 64 << 10;

    private const int SignatureBytes = 256;

    private static readonly MapUploadAnswer s_interrupted = new("INTERRUPTED");

    private readonly string _folder = Path.GetFullPath(Path.Combine(dataDirectory, FolderName));
    private readonly Channel<RoadImport> _imports = Channel.CreateBounded<RoadImport>(1);
    private volatile MapUploadAnswer? _latest;
    private int _isBusy;

    public MapUploadAnswer? Latest => _latest;

    /// <summary>Whether the data directory has a road graph of its own.</summary>
    public bool HasRoads => File.Exists(Path.Combine(dataDirectory, RoadGraphFile.Name));

    /// <summary>Discards what a stopped node left, and starts the worker for imports.</summary>
    public void Start(Supervisor tasks)
    {
        Finish(Directory.Exists(_folder) ? s_interrupted : null);
        tasks.Add(Worker.Reader("road import", _imports.Reader, ImportAsync));
    }

    /// <summary>Changes the background while no upload runs.</summary>
    public Task ChangeAsync(Action change) => RunAsync(() =>
    {
        change();
        Finish(null);
        return Task.CompletedTask;
    });

    /// <summary>Receives a PMTiles file, and makes it the background.</summary>
    public Task ReceiveArchiveAsync(HttpContext context, MapBackground background) =>
        RunAsync(async () =>
        {
            string file = await ReceiveAsync(context, MapUploadLimits.ArchiveBytesMax);
            if (MapArchive.Read(file, out string? why, checksLength: true) is null)
            {
                throw ControlProblem.BadRequest(
                    $"The file is not used, because {why}. Upload a complete Protomaps basemap.",
                    "O arquivo não foi usado. Envie um arquivo PMTiles completo, com um mapa-base "
                    + $"vetorial do Protomaps. Detalhe técnico: {why}.");
            }

            background.Install(file);
            Finish(new("DONE"));
        });

    /// <summary>Receives an extract. Its import continues after the request has ended.</summary>
    public Task ReceiveExtractAsync(HttpContext context, string? country) => RunAsync(async () =>
    {
        string file = await ReceiveAsync(context, MapUploadLimits.ExtractBytesMax);
        string name = RoadImport.NameOf(ReadSignature(file)) ?? throw ControlProblem.BadRequest(
            "The file is not an OpenStreetMap extract. Upload a .osm.pbf, .osm.gz or .osm file.",
            "O arquivo não é um recorte do OpenStreetMap. Envie um arquivo .osm.pbf, .osm.gz ou "
            + ".osm.");
        string extract = Path.Combine(Path.GetDirectoryName(file)!, name);
        AtomicFile.Move(file, extract);
        _latest = new("READING");
        await _imports.Writer.WriteAsync(new(extract, country), CancellationToken.None);
    });

    private static byte[] ReadSignature(string path)
    {
        using BinaryReader file = new(File.OpenRead(path));
        return file.ReadBytes(SignatureBytes);
    }

    /// <summary>Runs a change. Unless it throws, it must lead to <see cref="Finish"/>.</summary>
    private async Task RunAsync(Func<Task> change)
    {
        if (Interlocked.Exchange(ref _isBusy, 1) == 1)
        {
            throw ControlProblem.Unprocessable(
                "Another map upload or import is running. Wait until it has finished.",
                "Há outro envio ou importação de mapa em andamento. Aguarde o fim.");
        }

        try
        {
            await change();
        }
        catch (ControlProblemException rejected)
        {
            Finish(rejected.Status == StatusCodes.Status408RequestTimeout ? s_interrupted : null);
            throw;
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            Finish(null);
            throw ControlProblem.Unprocessable(
                $"Cannot save the map. {failure.Message}",
                "Não foi possível salvar o mapa. Verifique o espaço livre no disco do nó. "
                + $"Detalhe técnico: {failure.Message}");
        }
        catch
        {
            Finish(s_interrupted);
            throw;
        }
    }

    /// <summary>Streams the request's body to a synced file, and returns its path.</summary>
    private async Task<string> ReceiveAsync(HttpContext context, long bytesMax)
    {
        // The import process of a killed node may still be writing to its own folder.
        string path = Path.Combine(_folder, $"{Guid.NewGuid():N}", "upload");
        PrivateFiles.CreateDirectory(Path.GetDirectoryName(path)!);
        await using FileStream file = PrivateFiles.CreateLarge(path, MapUploadLimits.FreeBytesMin);
        byte[] buffer = new byte[BufferBytes];
        long synced = 0;
        _latest = new("UPLOADING");
        while (await ReadAsync(context, buffer, bytesMax) is > 0 and int count)
        {
            await file.WriteAsync(buffer.AsMemory(0, count), CancellationToken.None);
            _latest = new("UPLOADING", (int?)(100 * file.Position / context.Request.ContentLength));
            if (file.Position - synced >= DiskSync.EveryBytes)
            {
                await Task.Run(() => DiskSync.File(file), CancellationToken.None);
                synced = file.Position;
            }
        }

        await Task.Run(() => DiskSync.File(file), CancellationToken.None);
        return path;
    }

    private async Task<int> ReadAsync(HttpContext context, byte[] buffer, long bytesMax)
    {
        using CancellationTokenSource silence = new(MapUploadLimits.SilenceMax, clock);
        try
        {
            return await context.Request.Body.ReadAsync(buffer, silence.Token);
        }
        catch (BadHttpRequestException large)
            when (large.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            throw new ControlProblemException(
                large.StatusCode,
                $"The file is larger than {bytesMax >> 30} GiB. Upload a smaller one.",
                $"O arquivo tem mais de {bytesMax >> 30} GiB. Envie um arquivo menor.");
        }
        catch (Exception ended) when (ended is IOException or OperationCanceledException)
        {
            throw new ControlProblemException(
                StatusCodes.Status408RequestTimeout,
                "The upload stopped before the end of the file. Upload it again.",
                "O envio parou antes do fim do arquivo. Envie o arquivo novamente.");
        }
    }

    private async Task ImportAsync(RoadImport import, CancellationToken stop)
    {
        using CancellationTokenSource timeout = new(MapUploadLimits.ImportTimeMax, clock);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        MapUploadAnswer result;
        try
        {
            result = await import.RunAsync(
                dataDirectory, roads, progress => _latest = progress, either.Token);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // No failure of an import may stop the node.
            string why = timeout.IsCancellationRequested
                ? $"The import took more than {MapUploadLimits.ImportTimeMax.TotalHours} hours. "
                    + "Run 'tomada import osm' on another machine, and copy the graph to the node."
                : failure.Message;
            result = new("FAILED", Failure: why);
        }

        string detail = result.Failure ?? $"{result.RoadKm} km of roads.";
        LogImported(logger, result.State, detail);
        Finish(result);
    }

    private void Finish(MapUploadAnswer? result)
    {
        try
        {
            PrivateFiles.DeleteDirectory(_folder);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            LogNotDeleted(logger, _folder, failure.Message);
        }

        _latest = result;
        Volatile.Write(ref _isBusy, 0);
    }

    [LoggerMessage(LogLevel.Information, "The import of roads ended with {State}: {Detail}")]
    private static partial void LogImported(ILogger logger, string state, string detail);

    [LoggerMessage(LogLevel.Warning, "Cannot delete {Folder}: {Why} Delete it to free its space")]
    private static partial void LogNotDeleted(ILogger logger, string folder, string why);
}
