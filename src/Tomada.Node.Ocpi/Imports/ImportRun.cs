using System.Diagnostics;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;

namespace Tomada.Node.Imports;

/// <summary>
/// Publishes an import in the background, so that closing the browser does not stop it. Every
/// record is its own transaction. A file marks the import as interrupted before the first one is
/// submitted, so a node that is killed reports the unfinished import when it starts. Thread-safe.
/// </summary>
internal sealed class ImportRun(string dataDirectory, CancellationToken stopping)
{
    public const string FileName = "last-import.json";

    private const string Running = "RUNNING";

    private readonly Lock _lock = new();
    private readonly string _path = Path.Combine(dataDirectory, FileName);
    private ImportRunAnswer? _current;

    public ImportRunAnswer Read()
    {
        lock (_lock)
        {
            return _current ??= Load() ?? new ImportRunAnswer("NONE", null, 0, 0, []);
        }
    }

    /// <exception cref="ControlProblemException">Another import is running, or the data directory
    /// is not writable. Nothing was published.</exception>
    public ImportRunAnswer Start(LedgerClient ledger, Body[] changes)
    {
        lock (_lock)
        {
            if (_current?.State == Running)
            {
                throw ControlProblem.Unprocessable(
                    "Another import is running. Wait until it has finished, and preview again.",
                    "Há outra importação em andamento. Aguarde o fim e gere a prévia novamente.");
            }

            ImportRunAnswer started =
                new(Running, ledger.Wall.GetUtcNow(), changes.Length, 0, []);
            if (Save(started with { State = "INTERRUPTED" }) is { } why)
            {
                throw ControlProblem.NotReady(
                    $"Nothing was imported, because {_path} cannot be written: {why}",
                    $"Nada foi importado, porque não foi possível gravar {_path}: {why}");
            }

            _current = started;
            _ = Task.Run(() => RunAsync(ledger, changes), CancellationToken.None);
            return started;
        }
    }

    private static string IdOf(Body body) => body switch
    {
        PutOcpiTariff each => each.Id.ToString(),
        PutLocation each => each.Location.ToString(),
        PutEvse each => each.Evse.ToString(),
        _ => throw new UnreachableException(body.Kind),
    };

    private async Task RunAsync(LedgerClient ledger, Body[] changes)
    {
        ParallelOptions options = new()
        {
            MaxDegreeOfParallelism = UploadLimits.ImportInFlightMax,
            CancellationToken = stopping,
        };
        try
        {
            // An EVSE needs its location and tariff on the ledger.
            foreach (bool isEvse in (bool[])[false, true])
            {
                await Parallel.ForEachAsync(
                    changes.Where(each => each is PutEvse == isEvse), options,
                    (body, stop) => PublishAsync(ledger, body, stop));
            }
        }
        finally
        {
            Finish();
        }
    }

    private async ValueTask PublishAsync(LedgerClient ledger, Body body, CancellationToken stop)
    {
        if (Read().Failures.Length >= UploadLimits.ImportFailuresMax)
        {
            return;
        }

        TransactionResult result = await ledger.SubmitAsync(body, stop);
        lock (_lock)
        {
            ImportRunAnswer run = _current!;
            _current = result.IsApplied
                ? run with { Published = run.Published + 1 }
                : run with { Failures = [.. run.Failures, new(IdOf(body), result.Explain())] };
        }
    }

    private void Finish()
    {
        lock (_lock)
        {
            ImportRunAnswer run = _current!;
            _current = run with { State = run.Published == run.Total ? "DONE" : "PARTIAL" };
            // If this is not saved, the file says INTERRUPTED, and staff import again.
            if (!stopping.IsCancellationRequested)
            {
                Save(_current);
            }
        }
    }

    /// <summary>Returns the reason if the file cannot be written.</summary>
    private string? Save(ImportRunAnswer run)
    {
        try
        {
            AtomicFile.Replace(
                _path,
                JsonSerializer.SerializeToUtf8Bytes(run, ControlJson.Default.ImportRunAnswer));
            return null;
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            return failure.Message;
        }
    }

    private ImportRunAnswer? Load()
    {
        try
        {
            return File.Exists(_path)
                ? JsonSerializer.Deserialize(
                    File.ReadAllBytes(_path), ControlJson.Default.ImportRunAnswer)
                : null;
        }
        catch (Exception failure) when (failure is JsonException || Files.IsFailure(failure))
        {
            return new ImportRunAnswer("INTERRUPTED", null, 0, 0, []);
        }
    }
}
