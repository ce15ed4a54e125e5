using Tomada.Api.Control;
using Tomada.Node.Control.Setup;
using Tomada.Node.DriverApp;
using Tomada.Node.Evses;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;

namespace Tomada.Node.Control.Sheets;

/// <summary>Compares a spreadsheet with the company's drivers. It changes nothing.</summary>
internal sealed class DriverSheet
{
    private readonly SheetReport _report;
    private readonly bool _maySetPlans;
    private readonly Func<string, bool> _hasHistory;
    private readonly Dictionary<string, DriverAnswer> _known;
    private readonly ILookup<string, DriverAnswer> _byName;
    private readonly string[] _planNames;
    private readonly Dictionary<string, string> _planOf;
    private readonly Dictionary<string, int> _lineOf = [];

    public DriverSheet(
        Sheet sheet, SheetReport report, DriverAppService app, TimeZoneInfo zone, bool maySetPlans,
        Func<string, bool> hasHistory)
    {
        (_report, _maySetPlans, _hasHistory) = (report, maySetPlans, hasHistory);
        _known = DriverEndpoints.ReadAll(app.Registry, app.Cards);
        _byName = _known.Values.ToLookup(each => SheetColumn.KeyOf(each.Name ?? each.Id));
        _planNames = [.. app.Emsp.Plans.Read(rows => rows.List()).Select(each => each.Name)];
        _planOf = ReadPlans(PlanRows.Driver);
        Cards = new SheetCards(sheet, report, app.Cards, zone, ReadPlans(PlanRows.Card));
        report.ReadEach(sheet.Rows.GroupBy(GroupOf), rows => Read([.. rows]));

        Dictionary<string, string> ReadPlans(string holders) =>
            app.Emsp.Plans.Read(rows => rows.Holders(holders))
                .SelectMany(plan => plan, (plan, id) => (id, plan.Key)).ToDictionary();
    }

    public List<(string Id, string Name)> Names { get; } = [];

    public List<(string Id, string Plan)> Plans { get; } = [];

    public SheetCards Cards { get; }

    private static string GroupOf(SheetRow row) =>
        (row[DriverColumns.Id].Value, row[DriverColumns.Name].Key) switch
        {
            ("", "") => $"row {row.Line}",
            ("", var name) => $"name {name}",
            (var id, _) => $"id {id}",
        };

    private void Read(SheetRow[] rows)
    {
        (SheetCell idCell, int problems) = (rows[0][DriverColumns.Id], _report.Problems);
        string id = _report.Try(() => ClaimId(rows), $"row {idCell.Line}");
        DriverAnswer? known = _known.GetValueOrDefault(id);
        bool hasId = _report.Problems == problems;
        SheetCell nameCell = _report.Try(
            () => SheetCell.Shared(rows, DriverColumns.Name), rows[0][DriverColumns.Name]);
        string name = _report.Try(
            () => nameCell.Text(SetupLimits.DriverNameMax) ?? known?.Name ?? known?.Id
                ?? (hasId ? throw nameCell.Missing() : ""),
            "");
        bool isRenamed = !nameCell.IsEmpty && name != known?.Name;
        if (isRenamed)
        {
            Names.Add((id, name));
        }

        string? present = _planOf.GetValueOrDefault(id);
        string? plan = _report.Try(
            () => ReadNewPlan(SheetCell.Shared(rows, DriverColumns.Plan), present), null);
        if (plan is not null)
        {
            Plans.Add((id, plan));
        }

        int before = _report.Changes;
        _report.Count("DRIVERS", known is null, isRenamed || plan is not null);
        string plans = string.Join(" → ", new[] { present, plan }.OfType<string>());
        List<string?> details =
        [
            isRenamed && known?.Name is { } old ? $"{old} → {name}" : null,
            plans.Length > 0 ? $"{_report.Language["Plan", "Plano"]} {plans}" : null,
        ];
        _report.ReadEach(
            rows, row => details.Add(Cards.Read(row, hasId ? id : null, plan ?? present)));
        _report.Show(
            idCell.Line, name, [.. details.OfType<string>()], known is null,
            _report.Changes > before);
    }

    private string ClaimId(SheetRow[] rows)
    {
        SheetCell cell = rows[0][DriverColumns.Id];
        string id = cell.IsEmpty ? FindByName(rows) : cell.IdName();
        if (!_lineOf.TryAdd(id, cell.Line))
        {
            throw cell.Repeats(_lineOf[id]);
        }

        if (_known.TryGetValue(id, out DriverAnswer? known))
        {
            if (!cell.IsEmpty && cell.Value != id)
            {
                _report.Explain(cell, $"{id} ({known.Name ?? id})");
            }

            return id;
        }

        _report.CheckZeros(cell, id, _known.ContainsKey);
        return cell.IsEmpty || !_hasHistory(id) ? id : throw cell.Invalid(
            "This ID has the trips of a former driver. Use another ID, or leave it empty.",
            "Este ID tem as viagens de um antigo motorista. Use outro ou deixe em branco.");
    }

    /// <summary>Two people can share a name, and neither may get the other's card.</summary>
    private string FindByName(SheetRow[] rows)
    {
        SheetCell name = rows[0][DriverColumns.Name];
        if (name.Key.Length == 0)
        {
            throw name.Missing();
        }

        if (name.Key is "total" or "totalgeral" or "grandtotal")
        {
            throw name.Invalid("Delete the row with the total.", "Exclua a linha do total.");
        }

        if (rows.Length > 1)
        {
            throw rows[1][DriverColumns.Id].Invalid(
                $"Row {name.Line} has the same name. Give both rows an ID: the same one if they "
                + "are one person.",
                $"A linha {name.Line} tem o mesmo nome. Informe um ID nas duas linhas: o mesmo, "
                + "se for a mesma pessoa.");
        }

        DriverAnswer[] namesakes = [.. _byName[name.Key]];
        if (namesakes.Length == 0)
        {
            return DriverEndpoints.NewId(id => _known.ContainsKey(id) || _lineOf.ContainsKey(id));
        }

        SheetCell card = rows[0][DriverColumns.Card];
        string? holder = card.IsEmpty ? null : Cards.Find(card)?.Driver;
        if (Array.Find(namesakes, each => each.Id == holder) is { } same)
        {
            return same.Id;
        }

        // An interrupted import leaves drivers who have neither a card nor a sign-in.
        return namesakes is [var only] && (card.IsEmpty || only is { Cards: 0, Access: "NONE" })
            ? only.Id
            : throw rows[0][DriverColumns.Id].Invalid(
                $"A driver has this name already. Enter {namesakes[0].Id} for that person, or a "
                + "new ID for another.",
                $"Já existe um motorista com este nome. Informe {namesakes[0].Id} para essa "
                + "pessoa, ou um novo ID para outra.");
    }

    /// <summary>Returns null if the driver's plan stays.</summary>
    private string? ReadNewPlan(SheetCell cell, string? present)
    {
        if (cell.IsEmpty)
        {
            return null;
        }

        // Only case and accents may differ, because "Basic+" is not "Basic".
        string[] found = _planNames.Contains(cell.Value)
            ? [cell.Value]
            : Array.FindAll(_planNames, x => SearchWords.Fold(x) == SearchWords.Fold(cell.Value));
        if (found is not [var plan])
        {
            throw cell.Invalid(
                "There is no such plan. Correct the name, or add the plan under Drivers first.",
                "Este plano não existe. Corrija o nome ou cadastre o plano antes, em Motoristas.");
        }

        if (plan == present)
        {
            return null;
        }

        return _maySetPlans ? plan : throw cell.Invalid(
            "Choosing a plan needs the role Finance. Ask for the role, or delete this column.",
            "Escolher um plano exige o acesso Financeiro. Peça o acesso ou exclua esta coluna.");
    }
}
