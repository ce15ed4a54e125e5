using System.Globalization;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Imports;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Control.Setup;

/// <summary>
/// The routes that import OCPI files. They take no URL, so that staff cannot make the node send
/// requests to other hosts.
/// </summary>
internal sealed class ImportEndpoints(LedgerClient client, OcpiService ocpi)
{
    private static readonly ControlParameter s_sizes = new(
        "sizes", typeof(string),
        "If the body is several files in a row, their sizes in bytes, separated by commas.");

    private static readonly ControlParameter s_adopt = new(
        "adopt", typeof(bool), "Whether records of other parties are imported as this company's.");

    private static readonly ControlParameter s_tariff = new(
        "tariff", typeof(string),
        "A published tariff for EVSEs that have none in the files. Without it, they are skipped.");

    private static readonly ControlRoute s_progress = new(
        "/import", "getImport", StaffRole.Look, "Get the progress or result of the latest import.");

    private LedgerClient Client => client;

    private Database? Details => ocpi.Bridge?.Context.Database;

    public static void Map(ControlRoutes routes, Func<ImportEndpoints> self, ImportRun run)
    {
        // A large feed needs much memory, so the node reads and keeps only one at a time.
        ImportPreview? latest = null;
        routes.Upload(
            new("/import/preview", "previewImport", StaffRole.Operate,
                "Compare OCPI locations and tariffs with the ledger, without publishing them.",
                s_sizes, s_adopt, s_tariff),
            typeof(Stream), UploadLimits.ImportBytesMax, PreviewAsync, Busy, "tomada import");
        routes.Post(
            new("/import", "startImport", StaffRole.Operate,
                "Publish the latest preview in the background."),
            (StartImportRequest request, HttpContext context) =>
            {
                if (Volatile.Read(ref latest) is not { } preview || preview.Id != request.Preview)
                {
                    throw OutdatedPreview();
                }

                routes.RequireQuorum(context);
                ImportRunAnswer started = self().Start(run, preview);
                Interlocked.CompareExchange(ref latest, null, preview);
                StaffGuard.SetLogSubject(context, Display.Count(started.Total, "record"));
                return started;
            });
        routes.Get(s_progress, _ => run.Read());

        async Task<ImportPreviewAnswer> PreviewAsync(HttpContext context)
        {
            LedgerClient ledger = self().Client;
            ImportPreview preview = await ReadAsync(context, ledger);
            Volatile.Write(ref latest, preview);
            return preview.Describe(ledger.State, self().Details);
        }
    }

    private ImportRunAnswer Start(ImportRun run, ImportPreview preview)
    {
        ImportDetails details = preview.CompareDetails(client.State, Details);
        Body[] changes = [.. new ImportPlan(preview.Stations, client.State, details).Changes];
        return run.Start(client.Wall, changes.Length, async _ =>
        {
            await run.PublishAsync(client, changes);

            // The new EVSEs have default IDs, which an official ID must not repeat.
            LedgerState state = client.State;
            List<SiteEdit> edits = preview.CompareDetails(state, Details).Changes
                .FindAll(each => state.Locations.ContainsKey(each.Location));
            if (edits.Count > 0)
            {
                await ocpi.Open().Context.Database.WriteAsync(
                    db => OwnSiteDetails.Save(db, state, client.Self, edits));
            }
        });
    }

    private static ControlProblemException OutdatedPreview() => ControlProblem.Unprocessable(
        "Nothing was imported, because this preview is no longer the latest. Preview the files "
        + "again.",
        "Nada foi importado, porque esta prévia não é mais a última. Gere a prévia novamente.");

    private static ControlProblemException Busy() => ControlProblem.Unprocessable(
        "The node is reading another import. Try again in a minute.",
        "O nó está lendo outra importação. Tente novamente em um minuto.");

    private static async Task<ImportPreview> ReadAsync(HttpContext context, LedgerClient ledger)
    {
        try
        {
            using MemoryStream body = new();
            await context.Request.Body.CopyToAsync(body, context.RequestAborted);
            ReadOnlyMemory<byte>[] files =
                Split(body.GetBuffer().AsMemory(0, (int)body.Length), s_sizes.Text(context));
            bool adopts = s_adopt.Flag(context);
            TariffId? tariff = ParseTariff(s_tariff.Text(context), ledger);
            return await Task.Factory.StartNew(
                () => new ImportPreview(files, adopts, tariff, ledger), context.RequestAborted,
                TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        catch (UserException invalid)
        {
            throw ControlProblem.BadRequest(
                invalid.Message,
                "Não foi possível ler o arquivo. Escolha um feed OCPI completo, em JSON. "
                + $"Detalhe técnico: {invalid.Message}");
        }
    }

    private static TariffId? ParseTariff(string? text, LedgerClient ledger)
    {
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        return ledger.State.TariffHashes.Select(each => (TariffId?)each.Key)
            .FirstOrDefault(each => each?.Company == ledger.Self && each.ToString() == text)
            ?? throw ControlProblem.Invalid(
                s_tariff.Name, text, "a tariff of this company", "uma tarifa desta empresa");
    }

    private static ReadOnlyMemory<byte>[] Split(ReadOnlyMemory<byte> body, string? sizes)
    {
        if (sizes is null)
        {
            return [body];
        }

        int[] lengths =
        [
            .. sizes.Split(',').Select(each => int.TryParse(
                each, NumberStyles.None, CultureInfo.InvariantCulture, out int size) ? size : -1),
        ];
        if (lengths.Length > UploadLimits.ImportFilesMax || lengths.Contains(-1)
            || lengths.Sum(each => (long)each) != body.Length)
        {
            throw ControlProblem.Invalid(
                s_sizes.Name, sizes,
                $"at most {UploadLimits.ImportFilesMax} sizes that add up to {body.Length}");
        }

        return [.. lengths.Select((size, i) => body.Slice(lengths.Take(i).Sum(), size))];
    }
}
