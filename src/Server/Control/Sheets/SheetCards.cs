using System.Globalization;
using Tomada.Api.Control;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Control.Sheets;

/// <summary>Compares the cards in a spreadsheet of drivers with the company's.</summary>
internal sealed class SheetCards(
    Sheet sheet, SheetReport report, OwnCards own, TimeZoneInfo zone,
    Dictionary<string, string> cardPlans)
{
    private readonly Dictionary<string, int> _lineOf = [];
    private readonly string[] _dateOrders = FindDateOrders(sheet);
    private readonly CardFlags _flags = new();
    private readonly Dictionary<string, OwnCardAnswer> _known = ReadKnown(sheet, own);
    private readonly HashSet<string> _blockedDrivers = [.. own.ListBlockedDrivers()];
    private long _count = own.Count;

    public List<CardDetails> Changes { get; } = [];

    public OwnCardAnswer? Find(SheetCell id) => _known.GetValueOrDefault(ReadId(id));

    /// <summary>Reads a row's card, and describes it. Returns null if it has none.</summary>
    /// <remarks>The driver is null if the row's ID has a problem.</remarks>
    public string? Read(SheetRow row, string? driver, string? driversPlan)
    {
        SheetCell cell = row[DriverColumns.Card];
        bool isBlocked = report.Try(() => ReadBlocked(row), false);
        if (cell.IsEmpty)
        {
            return isBlocked || !row[DriverColumns.Label].IsEmpty ? throw cell.Missing() : null;
        }

        CardType? type =
            Optional(row[DriverColumns.Type], CardDetails.ParseType, "RFID, APP_USER, OTHER");
        Whitelist? whitelist = Optional(
            row[DriverColumns.Whitelist], CardDetails.ParseWhitelist, "ALLOWED_OFFLINE, NEVER");
        string? label = report.Try(() => row[DriverColumns.Label].Text(CardLimits.LabelMax), null);
        long? expiresAt = report.Try(() => ReadExpiry(row[DriverColumns.Expires]), null);
        OwnCardAnswer? known = Find(cell);
        Claim(cell, ReadId(cell), known, driver);
        if (known is { Driver: null }
            && cardPlans.TryGetValue($"{known.Number}", out string? plan) && plan != driversPlan)
        {
            throw row[DriverColumns.Plan].Invalid(
                $"This card has the plan {plan}. Enter that plan, or change the card's plan first.",
                $"Este cartão tem o plano {plan}. Informe esse plano ou altere antes o do cartão.");
        }

        AddCardRequest plain = new(cell.Value, known?.Type, Whitelist: known?.Whitelist);
        CardDetails stored = CardDetails.Parse(plain, zone) with
        {
            Label = known?.Label,
            Driver = known?.Driver,
            ExpiresAt = known?.ExpiresAt?.ToUnixTimeMilliseconds(),
            IsBlocked = known?.BlockedAt is not null,
        };
        CardDetails wanted = stored with
        {
            Driver = driver,
            Type = type ?? stored.Type,
            Whitelist = whitelist ?? stored.Whitelist,
            Label = label ?? stored.Label,
            ExpiresAt = expiresAt ?? stored.ExpiresAt,
            IsBlocked = isBlocked || stored.IsBlocked,
        };
        if (driver is not null && known?.Driver is null && !wanted.IsBlocked
            && _blockedDrivers.Contains(driver))
        {
            report.Warn(
                cell.Line,
                "All cards of this driver are blocked, but this new one works at once.",
                "Todos os cartões deste motorista estão bloqueados, mas o novo já vai funcionar.");
        }

        if (report.Count("CARDS", known is null, wanted != stored))
        {
            Changes.Add(wanted);
        }

        return Describe(wanted);
    }

    /// <summary>Reads all cards that the rows can mean in one query.</summary>
    private static Dictionary<string, OwnCardAnswer> ReadKnown(Sheet sheet, OwnCards own)
    {
        IEnumerable<string> ids = sheet.Rows
            .Select(row => CardId.Normalize(row[DriverColumns.Card].Value)).OfType<string>()
            .SelectMany(id => SheetReport.WithZeros(id).Append(id));
        return own.List(CardFilter.OfIds(ids), 0, int.MaxValue, showsIds: true)
            .ToDictionary(each => each.Id);
    }

    private static string ReadId(SheetCell cell) => cell.Parse(
        CardDetails.ParseId,
        "Enter the ID that a reader reports, such as 04A22B7A. Format the column as text, so that "
        + "it does not become a number.",
        "Informe o ID que o leitor envia, como 04A22B7A. Formate a coluna como texto, para que "
        + "ele não vire um número.");

    private T? Optional<T>(SheetCell cell, Func<string, T> parse, string allowed)
        where T : struct => cell.IsEmpty
            ? null
            : report.Try<T?>(
                () => cell.Parse(parse, $"Use one of: {allowed}.", $"Use um destes: {allowed}."),
                null);

    private bool ReadBlocked(SheetRow row)
    {
        // A driver without a card leaves the column Active empty.
        SheetCell valid = row[DriverColumns.Valid];
        return row[DriverColumns.Blocked].Parse(
                CardFlags.ReadBlocked, "Use yes or no.", "Use sim ou não.")
            | (!(valid.IsEmpty && row[DriverColumns.Card].IsEmpty) && valid.Parse(
                _flags.ReadValid, "Use yes or no in every row that has a card.",
                "Use sim ou não em todas as linhas com cartão."))
            | row[DriverColumns.Status].Parse(
                CardFlags.ReadStatus, "Use active or blocked.", "Use ativo ou bloqueado.");
    }

    /// <summary>One date such as 31/12/2030 shows the order of day and month for all.</summary>
    private static string[] FindDateOrders(Sheet sheet)
    {
        string[] both = ["dmy", "mdy"];
        string[][] possible =
        [
            .. from date in sheet.Rows.Select(row => row[DriverColumns.Expires].Value).Distinct()
               select Array.FindAll(both, order => DateTime.TryParse(
                   CardColumns.ToIsoDate(date, order), CultureInfo.InvariantCulture, out _)),
        ];
        return Array.Find(possible, orders => orders.Length == 1) ?? both;
    }

    private long? ReadExpiry(SheetCell cell)
    {
        if (CardColumns.HasShortYear(cell.Value))
        {
            report.Warn(
                "Some dates end in two digits, which are read as a year from 2000 to 2099.",
                "Algumas datas terminam em dois dígitos, lidos como um ano de 2000 a 2099.");
        }

        return cell.IsEmpty ? null : ParseExpiry(cell);
    }

    private long? ParseExpiry(SheetCell cell) => cell.Parse(
        text => _dateOrders.Select(order => CardColumns.ToIsoDate(text, order)).Distinct().ToArray()
            is [var date]
            ? CardDetails.ParseExpiry(date, zone)
            : throw new FormatException("The order of day and month is unclear."),
        "The date is invalid or ambiguous. Write it as 2030-12-31.",
        "A data é inválida ou ambígua. Escreva-a como 2030-12-31.");

    private void Claim(SheetCell cell, string id, OwnCardAnswer? known, string? driver)
    {
        if (!_lineOf.TryAdd(id, cell.Line))
        {
            throw cell.Repeats(_lineOf[id]);
        }

        if (known?.Driver is { } holder && holder != (driver ?? holder))
        {
            throw cell.Invalid(
                $"This card belongs to {holder}. Use that driver ID, or remove the card first.",
                $"Este cartão é de {holder}. Use esse ID de motorista ou remova o cartão antes.");
        }

        if (known is null && ++_count > CardLimits.CardsMax)
        {
            throw cell.Invalid(
                $"A company can have {CardLimits.CardsMax} cards. Remove unused ones first.",
                $"Uma empresa pode ter {CardLimits.CardsMax} cartões. Remova antes os sem uso.");
        }

        if (known is not null)
        {
            return;
        }

        report.CheckZeros(cell, id, _known.ContainsKey);
        if (id.Length is < 8 or 13 && id.All(char.IsAsciiDigit))
        {
            report.Warn(
                cell.Line,
                "The card ID has 13 digits or fewer than 8. Check that it lost no leading zeros.",
                "O ID do cartão tem 13 dígitos ou menos de 8. Confira se faltam zeros à esquerda.");
        }
    }

    private string Describe(CardDetails card)
    {
        string? lastDay = card.ExpiresAt is { } ms
            ? TimeZoneInfo.ConvertTime(DateTimeOffset.FromUnixTimeMilliseconds(ms - 1), zone)
                .ToString(report.Language["d MMM yyyy", "dd/MM/yyyy"], CultureInfo.InvariantCulture)
            : null;
        string?[] parts =
        [
            $"{report.Language["Card", "Cartão"]} {card.Id}", card.Label,
            lastDay is null ? null : $"{report.Language["until", "até"]} {lastDay}",
            card.IsBlocked ? report.Language["blocked", "bloqueado"] : null,
        ];
        return string.Join(" · ", parts.OfType<string>());
    }
}
