using System.Security.Cryptography;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Import;
using Tomada.Import.Ocpi;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Imports;

/// <summary>Uploaded OCPI files, converted by the same rules as <c>tomada import</c>.</summary>
internal sealed class ImportPreview
{
    private const int IdLength = 16;

    private const string IgnoredDetails =
        "location: invalid postal_code, owner or evse_id, or duplicate evse_id, ignored";

    /// <summary>How the reasons start that leave a connector with the default tariff.</summary>
    private static readonly string[] s_unpriced =
    [
        "connector: refers to a missing tariff", "connector: tariff of type ",
        "connector: no price, ",
    ];

    private readonly OcpiImport _import;
    private readonly StationList _list;
    private readonly bool _hasDefaultTariff;
    private readonly PriceGapAnswer[] _gaps;

    /// <param name="files">The content of each file.</param>
    /// <param name="adopts">Whether records of other companies become this company's.</param>
    /// <param name="tariff">The tariff of EVSEs that have none; null skips them.</param>
    /// <param name="ledger">The company's ledger.</param>
    /// <exception cref="UserException">A file is not a feed.</exception>
    public ImportPreview(
        ReadOnlyMemory<byte>[] files, bool adopts, TariffId? tariff, LedgerClient ledger)
    {
        _import = new OcpiImport(ledger.Self);
        _hasDefaultTariff = tariff is not null;
        int left = UploadLimits.ImportBytesMax;
        foreach ((int i, ReadOnlyMemory<byte> file) in files.Index())
        {
            string name = files.Length == 1 ? "The file" : $"File {i + 1}";
            ReadOnlyMemory<byte> plain = OcpiFeed.Unzip(file, name, left);
            left -= plain.Length;
            if (plain.Span is [0x1F, 0x8B, ..])
            {
                throw UserException.Failed($"{name} is compressed twice. Decompress it first.");
            }

            OcpiFeed feed = OcpiFeed.Parse(plain, name);
            _import.Add(feed with { Time = feed.Time ?? ledger.WallNow().ToString() });
        }

        _list = StationList.Of(_import, ledger.Self, adopts);
        Stations = FolderStations.Of(_list, ledger.Self, tariff, ledger.Now());
        _gaps = PriceChecks.ListGaps(Stations.First, timeZone: null, ledger.Now());
    }

    public string Id { get; } = RandomNumberGenerator.GetHexString(IdLength, lowercase: true);

    public FolderStations Stations { get; }

    /// <summary>Compares the values that the ledger does not store.</summary>
    public ImportDetails CompareDetails(LedgerState state, Database? ocpi)
    {
        HashSet<EvseId> taken =
        [
            .. from each in Stations.Evses
               let known = state.Evses.GetValueOrDefault(each.Id)
               where known is null || known.Published.Location == each.Location
               select each.Id,
        ];
        ImportDetails details = new(state, Stations.Company, ocpi);
        _list.Sites.ForEach(x => details.Add(x, [.. x.Evses.Where(y => taken.Contains(y.Id))]));
        return details;
    }

    public ImportPreviewAnswer Describe(LedgerState state, Database? ocpi)
    {
        ImportDetails details = CompareDetails(state, ocpi);
        ImportPlan plan = new(Stations, state, details);
        ImportReport report = _import.Report;
        Dictionary<string, string> first = report.LeftOut.DistinctBy(each => each.Rule)
            .ToDictionary(each => each.Rule, each => each.First);
        // An import offers nothing for reservations, so notes about offers do not apply.
        ILookup<bool, ImportNoteAnswer> notes = Stations.LeftOut
            .Where(each => !each.Key.StartsWith("offer:", StringComparison.Ordinal))
            .Select(each => new ImportNoteAnswer(
                each.Key, each.Value, first.GetValueOrDefault(each.Key)))
            .Append(new("EVSE: already published at another location", plan.Moved, null))
            .Where(each => each.Count > 0)
            .ToLookup(IsSkipped);
        return new ImportPreviewAnswer(
            Id, [.. _list.OtherCompanies.Select(each => each.Value)],
            plan.Count<PutLocation>(), plan.Count<PutEvse>(), plan.Count<PutOcpiTariff>(),
            plan.Repriced,
            Stations.LeftOut.GetValueOrDefault(FolderStations.NoTariff), plan.Rows(),
            [.. notes[true]],
            [
                .. notes[false],
                .. details.Ignored == 0
                    ? []
                    : new ImportNoteAnswer[] { new(IgnoredDetails, details.Ignored, null) },
                .. report.Warnings.Concat(report.Corrections.Except(report.LeftOut))
                    .Select(each => new ImportNoteAnswer(each.Rule, each.Count, each.First)),
            ],
            PriceChecks.FindUnusual(Stations.First, PublishedRecords.PricesOf(state)),
            _gaps);
    }

    private bool IsSkipped(ImportNoteAnswer note) => !_hasDefaultTariff
        || !s_unpriced.Any(each => note.Reason.StartsWith(each, StringComparison.Ordinal));
}
