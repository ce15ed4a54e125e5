using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Roaming.Cards;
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
    private readonly Dictionary<LocationId, JsonObject?> _edited = [];

    public List<SiteEdit> Changes { get; } = [];

    private ILookup<string, EvseId> Holders => field ??= OwnSiteDetails.GroupById(
        state, self, database?.Read(db => OwnSiteDetails.ReadIds(db, self)) ?? []);

    /// <summary>Reads the rows of one station. Returns the values for the preview.</summary>
    public string ReadLocation(SheetRow[] rows, LocationId id) =>
        ReadShared(rows, StationColumns.Postcode, SiteField.Postcode, id)
        + ReadShared(rows, StationColumns.Owner, SiteField.Owner, id);

    /// <summary>Reads the rows of one EVSE. Returns the value for the preview.</summary>
    public string ReadEvse(ConnectorRow[] rows, LocationId id)
    {
        SheetCell cell =
            SheetCell.Shared([.. rows.Select(each => each.Row)], StationColumns.OfficialId);
        SheetCell[] named = [.. rows.Select(x => OfficialIdOf(x.Row)).Where(x => !x.IsEmpty)];
        if (cell.IsEmpty && named is [var first, ..])
        {
            cell = Array.Find(named, each => each.Key != first.Key) is { } other
                ? throw other.DiffersFrom(first.Line)
                : first;
        }

        string name = rows[0].Row[StationColumns.Evse].Value;
        if (cell.IsEmpty && !state.Evses.ContainsKey(rows[0].Evse) && ResemblesOfficialId(name))
        {
            report.Warn(
                rows[0].Row.Line,
                "The EVSE's ID is used only as its name. If roaming partners know it by this ID, "
                + "enter it like BR*ABC*E123 in the column Official EVSE ID.",
                "O ID do EVSE é usado só como nome. Se os parceiros de roaming o conhecem por esse "
                + "ID, informe-o como BR*ABC*E123 na coluna ID oficial do EVSE.");
        }

        return Read(cell, SiteField.OfficialId, id, rows[0].Evse);
    }

    /// <summary>
    /// Returns the cell with a row's official ID, which may be in the column EVSE. There it needs
    /// a star or the company's own prefix, because a name such as "garage1" is valid eMI3 too.
    /// </summary>
    public SheetCell OfficialIdOf(SheetRow row)
    {
        (SheetCell own, SheetCell evse) =
            (row[StationColumns.OfficialId], row[StationColumns.Evse]);
        bool isMarked =
            evse.Value.Contains('*', StringComparison.Ordinal) || HasOwnPrefix(evse.Value);
        return own.IsEmpty && isMarked && SiteField.OfficialId.Parse(evse.Value) is not null
            ? evse
            : own;
    }

    /// <summary>Returns the published EVSE that partners know by an ID, or null.</summary>
    public EvseId? Holder(SheetCell id) =>
        Holders[OwnSiteDetails.KeyOf(id.Value)].Cast<EvseId?>().FirstOrDefault();

    private static bool ResemblesOfficialId(string name) =>
        name.Contains('*', StringComparison.Ordinal)
        || SiteField.OfficialId.Parse(name.Replace('-', '*')) == name.Replace('-', '*');

    private bool HasOwnPrefix(string id) =>
        id.StartsWith($"{self.CountryCode}{self.PartyId}", StringComparison.OrdinalIgnoreCase);

    private string ReadShared(SheetRow[] rows, SheetColumn column, SiteField kind, LocationId id) =>
        report.Try(() => Read(SheetCell.Shared(rows, column), kind, id, null), "");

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
            Add(cell, new SiteEdit(id, kind, value, evse));
        }

        if (evse is not null && stored != value && !HasOwnPrefix(cell.Key))
        {
            report.Warn(
                cell.Line,
                $"The official ID begins with the code of another operator than {self}. Check that "
                + "this code is yours too.",
                $"O ID oficial começa com o código de uma operadora diferente de {self}. Confira "
                + "se esse código também é seu.");
        }

        return $" · {value}";
    }

    /// <summary>Tries an edit on a copy, because the details are saved after the EVSEs.</summary>
    private void Add(SheetCell cell, SiteEdit edit)
    {
        LocationId id = edit.Location;
        if (!_edited.TryGetValue(id, out JsonObject? copy))
        {
            copy = database?.Read(db => OwnSiteDetails.Read(db, id)) ?? [];
            copy[OwnSiteDetails.Mark] = true;
            _edited[id] = copy;
        }

        // Null marks a location that is reported already.
        if (copy is null)
        {
            return;
        }

        edit.Field.Write(copy, edit);
        if (copy.ToJsonString().Length > FeedLimits.DetailBytesMax)
        {
            _edited[id] = null;
            throw cell.Invalid(
                "This location has too many official EVSE IDs. Split it into two locations.",
                "Este local tem IDs oficiais de EVSE demais. Divida-o em dois locais.");
        }

        Changes.Add(edit);
    }

    private void Claim(SheetCell cell, string key, EvseId evse)
    {
        if (!_lineOf.TryAdd(key, cell.Line))
        {
            throw cell.Repeats(_lineOf[key]);
        }

        if (Holders[key].Where(each => each != evse).ToArray() is [var other, ..])
        {
            throw cell.Invalid(
                $"{other} already has this ID. Use another ID, or change that one first.",
                $"{other} já tem este ID. Use outro ID ou altere aquele antes.");
        }
    }
}
