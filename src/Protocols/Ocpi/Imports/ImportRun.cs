using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Import.Publishing;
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

    /// <exception cref="ControlProblemException">An import is running.</exception>
    public void RequireIdle()
    {
        if (Read().State == Running)
        {
            throw ControlProblem.Unprocessable(
                "Another import is running. Wait until it has finished, and preview again.",
                "Há outra importação em andamento. Aguarde o fim e gere a prévia novamente.");
        }
    }

    /// <summary>Starts work that publishes or counts a total of records.</summary>
    /// <exception cref="ControlProblemException">Another import is running, or the data directory
    /// is not writable. Nothing was published.</exception>
    public ImportRunAnswer Start(TimeProvider wall, int total, Func<CancellationToken, Task> work)
    {
        lock (_lock)
        {
            RequireIdle();
            ImportRunAnswer started = new(Running, wall.GetUtcNow(), total, 0, []);
            if (Save(started with { State = "INTERRUPTED" }) is { } why)
            {
                throw ControlProblem.NotReady(
                    $"Nothing was imported, because {_path} cannot be written: {why}",
                    $"Nada foi importado, porque não foi possível gravar {_path}: {why}");
            }

            _current = started;
            _ = Task.Run(() => RunAsync(work), CancellationToken.None);
            return started;
        }
    }

    /// <summary>Publishes records of the running import. Returns whether none has failed.</summary>
    public async Task<bool> PublishAsync(LedgerClient ledger, IReadOnlyList<Body> changes)
    {
        LedgerSubmitter submitter = new(HandlerLedger.Of(ledger));
        ParallelOptions options = new()
        {
            MaxDegreeOfParallelism = UploadLimits.ImportInFlightMax,
            CancellationToken = stopping,
        };
        // An EVSE needs its location and tariff on the ledger.
        foreach (bool isEvse in (bool[])[false, true])
        {
            await Parallel.ForEachAsync(
                changes.Where(each => each is PutEvse == isEvse), options,
                (body, stop) => SubmitAsync(submitter, ledger.Wall, body, stop));
        }

        return Read().Failures.Length == 0;
    }

    /// <summary>Counts records that the running import has stored.</summary>
    public void Count(int records)
    {
        lock (_lock)
        {
            _current = _current! with { Published = _current.Published + records };
        }
    }

    private async Task RunAsync(Func<CancellationToken, Task> work)
    {
        try
        {
            await work(stopping);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            Fail("import", failure.Message);
        }
        finally
        {
            Finish();
        }
    }

    private async ValueTask SubmitAsync(
        LedgerSubmitter submitter, TimeProvider wall, Body body, CancellationToken stop)
    {
        int attempts = 0;
        while (Read().Failures.Length < UploadLimits.ImportFailuresMax)
        {
            SubmitResult result =
                await submitter.SubmitAsync(PublishedRecords.KeyOf(body), body, stop);
            if (result.Outcome is { IsApplied: true })
            {
                Count(1);
                return;
            }

            attempts += result.WasSent ? 1 : 0;
            bool isRejected = result.End.Outcome is not null || result.End.HasFailed;
            if (isRejected || attempts == UploadLimits.ImportAttemptsMax)
            {
                Fail(PublishedRecords.IdOf(body), result.End.Why ?? "");
                return;
            }

            await Task.Delay(result.RetryIn, wall, stop);
        }
    }

    private void Fail(string record, string why)
    {
        lock (_lock)
        {
            _current = _current! with { Failures = [.. _current.Failures, new(record, why)] };
        }
    }

    private void Finish()
    {
        lock (_lock)
        {
            ImportRunAnswer run = _current!;
            bool isDone = run.Published == run.Total && run.Failures.Length == 0;
            _current = run with { State = isDone ? "DONE" : "PARTIAL" };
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
