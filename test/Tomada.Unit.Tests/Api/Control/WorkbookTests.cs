using System.Globalization;
using System.Text;
using Tomada.Node.Common;
using Tomada.Node.Control.Sheets;
using Tomada.Node.Imports;
using Tomada.Node.Roaming.Cards;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Api.Tests.Control;

public sealed class WorkbookTests
{
    private static readonly object?[][] s_drivers = [["Name"], ["Ana"]];

    [Fact]
    public void A_workbook_has_the_cells_and_row_numbers_of_its_CSV_file()
    {
        object?[] values =
            [null, "Łódź", "a, b", "a;b|c", "\"x\" y", "N/A", "007", "=1+1", 7.4, -12.9756, 22];
        SheetColumn[] columns = [StationColumns.Station, StationColumns.City, StationColumns.Power];
        for (int seed = 0; seed < 100; seed++)
        {
            Random random = new(seed);
            object?[][] table =
            [
                .. Enumerable.Repeat<object?[]>(["Stations, 2026"], random.Next(2)),
                .. Enumerable.Repeat<object?[]>([], random.Next(2)),
                ["Station", "City", "Power (kW)"],
                .. Enumerable.Range(0, 20).Select(_ => random.GetItems(values, random.Next(4))),
            ];
            string csv = string.Join('\n', table.Select(row => string.Join(',', row.Select(
                cell => Convert.ToString(cell, CultureInfo.InvariantCulture) ?? "")
                .Select(text => text.AsSpan().ContainsAny(",\"\r\n")
                    ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
                    : text))));

            Assert.Equal(Cells(Encoding.UTF8.GetBytes(csv)), Cells(Xlsx.Of(table)));
        }

        IEnumerable<SheetCell> Cells(byte[] file) =>
            new Sheet(file).Rows.SelectMany(row => columns, (row, column) => row[column]);
    }

    [Fact]
    public void A_cell_is_read_as_it_is_shown_and_lost_digits_are_noticed()
    {
        object?[] cells =
        [
            (1_310_100, "00000\\-000"), (49_674, "dd/mm/yy"), 0.1 + 0.2, false, "#REF!", "#N/A",
            (120_000, "0.00E+00"), 1234567890123456d,
        ];
        Sheet sheet = new(Xlsx.Of(
            [["Name", "Card\nID"], .. cells.Select(cell => new[] { "Ana", cell })]));

        string[] read = [.. sheet.Rows.Select(row => row[DriverColumns.Card].Value)];
        Assert.Equal(["01310-100", "2035-12-31", "0.3", "False", "#REF!", "#N/A"], read[..6]);
        Assert.All(read[6..], each => Assert.True(CardId.IsSpreadsheetNumber(each), each));
    }

    [Fact]
    public void A_format_applies_to_an_ID_and_changes_no_quantity()
    {
        Random random = new(436);
        for (int i = 0; i < 50; i++)
        {
            int id = random.Next(10_000);
            double degrees = random.Next(-90_000_000, 90_000_000) / 1e6;
            (object Cell, string Read)[] cells =
            [
                ((id, "\"ALP-\"0000"), $"ALP-{id:D4}"), (($"x{id}", "\"ALP-\"@"), $"ALP-x{id}"),
                ((id, "0000\\ 0000"), $"0000 {id:D4}"), ((id, "#,##0"), $"{id}"),
                ((id, "0.00"), $"{id}"), ((id, "@"), $"{id}"), (("007", "0.00"), "007"),
                ((degrees, "0.00"), degrees.ToString(CultureInfo.InvariantCulture)),
                ((1234567890123456d, "0"), "1.23456789012346E+15"),
                ((1304207522094d, "0"), "1304207522094"), ((1304207522094d, "@"), "1304207522094"),
            ];

            Sheet sheet = new(Xlsx.Of([["Name"], .. cells.Select(each => new[] { each.Cell })]));

            Assert.Equal(
                cells.Select(each => each.Read),
                sheet.Rows.Select(row => row[DriverColumns.Name].Value));
        }
    }

    [Fact]
    public void Hidden_rows_are_left_out_with_a_warning_and_the_others_keep_their_numbers()
    {
        Random random = new(437);
        int[] lines = [.. Enumerable.Range(2, 12)];
        for (int i = 0; i < 30; i++)
        {
            int[] hidden = [.. lines.Where(line => line > 2 && random.Next(3) < i % 3)];
            string xml = hidden.Aggregate(
                Xlsx.Data([["Name"], .. lines.Select(line => new object[] { $"Driver {line}" })]),
                (text, line) => text.Replace(
                    $"<row r='{line}'", $"<row hidden='1' r='{line}'", StringComparison.Ordinal));

            Sheet sheet = new(Xlsx.Pack([("visible", xml)]));

            Assert.Equal(
                lines.Except(hidden).Select(line => (line, $"Driver {line}")),
                sheet.Rows.Select(row => (row.Line, row[DriverColumns.Name].Value)));
            Assert.Equal(
                hidden.Length > 0,
                sheet.Warnings.Any(each => each.English.Contains(
                    $"left out: {hidden.Length}.", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData("Card ID", true)]
    [InlineData("Card label", true)]
    [InlineData("Driver ID", true)]
    [InlineData("Expires", false)]
    [InlineData("Birthday", false)]
    public void A_date_in_place_of_an_ID_or_label_is_explained(string heading, bool isWrong)
    {
        Sheet sheet = new(Xlsx.Of([["Name", heading], ["Ana", (46_389, "d\\-mmm")]]));

        Assert.Equal(
            isWrong,
            sheet.Problems.Any(x => x.Message.Contains("a date", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_longer_format_than_spreadsheets_allow_is_ignored()
    {
        Sheet sheet = new(Xlsx.Of([["Name"], [(7, new string('0', 256))]]));

        Assert.Equal("7", sheet.Rows[0][DriverColumns.Name].Value);
    }

    [Fact]
    public void Merged_rows_share_their_value()
    {
        Sheet sheet = new(Xlsx.Of(
            [["Name", "Blocked"], ["Ana", "yes"], ["Bia"], ["Caio"]],
            "<mergeCells><mergeCell ref='B2:B3'/></mergeCells>"));

        Assert.Equal(["yes", "yes", ""], sheet.Rows.Select(x => x[DriverColumns.Blocked].Value));
    }

    [Fact]
    public void The_first_visible_table_is_read_and_a_second_one_gets_a_warning()
    {
        string other = Xlsx.Data([["Name"], ["Bia"]]);
        (string, string)[] sheets =
        [
            ("hidden", other), ("visible", Xlsx.Data([])), ("visible", Xlsx.Data(s_drivers)),
            ("visible", Xlsx.Data([])), ("visible", other),
        ];
        Sheet sheet = new(Xlsx.Pack(sheets));

        Assert.Equal("Ana", Assert.Single(sheet.Rows)[DriverColumns.Name].Value);
        Assert.Contains("'S2'", Assert.Single(sheet.Warnings).English);
        Assert.Empty(new Sheet(Xlsx.Pack(sheets[..^1])).Warnings);
    }

    [Fact]
    public void The_empty_last_rows_that_LibreOffice_stores_are_skipped()
    {
        string xml = Xlsx.Data([["Name", .. Enumerable.Repeat<object>("Note", 20)], ["Ana"]])
            .Replace("</sheetData>", "<row r='1048576'/></sheetData>", StringComparison.Ordinal);

        Assert.Single(new Sheet(Xlsx.Pack([("visible", xml)])).Rows);
    }

    [Fact]
    public void A_small_file_cannot_expand_beyond_the_limits()
    {
        string repeated = "<row><c t='inlineStr'><is><t>Name</t></is></c></row>"
            + string.Concat(Enumerable.Repeat("<row><c t='s'><v>0</v></c></row>", 600));
        byte[][] files =
        [
            Xlsx.Of(s_drivers, new string(' ', TableLimits.WorkbookBytesMax)),
            Xlsx.Pack(
                [("visible", $"<sheetData>{repeated}</sheetData>")],
                $"<si><t>{new string('a', 30_000)}</t></si>"),
            Xlsx.Pack(
                [("visible", $"<sheetData>{repeated}</sheetData>")],
                $"<si><t xml:space='preserve'>{new string(' ', 30_000)}</t></si>"),
        ];

        Assert.All(files, file => Assert.Contains("16 MiB", ProblemOf(file)));
        Assert.Contains("empty cells", ProblemOf(Xlsx.Pack(
            [("visible", "<sheetData><row r='999999'><c r='XFD999999'><v>1</v></c></row>"
                + "</sheetData>")])));
        Assert.Contains(
            $"more than {UploadLimits.SheetRowsMax} rows",
            ProblemOf(Xlsx.Of(
                [["Name"], .. Enumerable.Repeat(s_drivers[1], UploadLimits.SheetRowsMax + 1)])));
    }

    [Fact]
    public void A_damaged_workbook_is_read_or_gets_a_remedy()
    {
        for (int seed = 0; seed < 300; seed++)
        {
            Random random = new(seed);
            char[] xml = Xlsx.Data([["Name", "Card"], ["Ana", (7, "dd/mm/yy")]]).ToCharArray();
            xml[random.Next(xml.Length)] = "<>'9A-"[random.Next(6)];
            byte[] file = seed % 2 == 0 ? Xlsx.Pack([("visible", new(xml))]) : Xlsx.Of(s_drivers);
            file[random.Next(file.Length)] ^= (byte)(seed % 2 * random.Next(256));

            Assert.True(
                Record.Exception(() => new Sheet(file)) is null or ControlProblemException,
                $"seed {seed}");
        }
    }

    private static string ProblemOf(byte[] file) =>
        Assert.Throws<ControlProblemException>(() => new Sheet(file)).Message;
}
