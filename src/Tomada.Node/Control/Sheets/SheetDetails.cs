using Tomada.Ledger;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Control.Sheets;

/// <summary>Compares a spreadsheet's postcodes, owners and official EVSE IDs with the stored ones.
/// The database is null while OCPI is off.</summary>
internal sealed class SheetDetails(
    LedgerState state, CompanyId self, SheetReport report, Database? database)
{
    private readonly Dictionary<(LocationId, SheetColumn, EvseId?), SheetCell> _read = [];
    private readonly Dictionary<string, int> _lineOf = [];
    private ILookup<string, EvseId>? _holders;

    public List<SiteEdit> Changes { get; } = [];

    /// <summary>Reads the rows of one station. Returns the values for the preview.</summary>
    public string ReadLocation(SheetRow[] rows, LocationId id) =>
        Read(SheetCell.Shared(rows, StationColumns.Postcode), SiteField.Postcode, id, null)
        + Read(SheetCell.Shared(rows, StationColumns.Owner), SiteField.Owner, id, null);

    /// <summary>Reads the rows of one EVSE. Returns the value for the preview.</summary>
    public string ReadEvse(ConnectorRow[] rows, LocationId id) => Read(
        SheetCell.Shared([.. rows.Select(each => each.Row)], StationColumns.OfficialId),
        SiteField.OfficialId, id, rows[0].Evse);

    private string Read(SheetCell cell, SiteField kind, LocationId id, EvseId? evse)
    {
        if (cell.IsEmpty)
        {
            return "";
        }

        string value = kind.Parse(cell.Value.Trim())
            ?? throw cell.Invalid($"Use {kind.Allowed}.", $"Use {kind.AllowedInPortuguese}.");
        if (!_read.TryAdd((id, cell.Column, evse), cell))
        {
            SheetCell first = _read[(id, cell.Column, evse)];
            return first.Key == cell.Key ? $" · {first.Value}" : throw cell.DiffersFrom(first.Line);
        }

        if (evse is { } named)
        {
            Claim(cell, OwnSiteDetails.KeyOf(value), named);
        }

        string? stored = database?.Read(db => kind.Read(OwnSiteDetails.Read(db, id), evse));
        if (report.Count("DETAILS", stored is null, stored != value))
        {
            Changes.Add(new SiteEdit(id, kind, value, evse));
        }

        return $" · {value}";
    }

    private void Claim(SheetCell cell, string key, EvseId evse)
    {
        if (!_lineOf.TryAdd(key, cell.Line))
        {
            throw cell.Repeats(_lineOf[key]);
        }

        _holders ??= OwnSiteDetails.GroupById(
            state, self, database?.Read(db => OwnSiteDetails.ReadIds(db, self)) ?? []);
        if (_holders[key].Where(each => each != evse).ToArray() is [var other, ..])
        {
            throw cell.Invalid(
                $"{other} already has this ID. Use another ID, or change that one first.",
                $"{other} já tem este ID. Use outro ID ou altere aquele antes.");
        }
    }
}
