using System.Text;
using Tomada.Node.Common;
using Tomada.Node.Control.Sheets;

namespace Tomada.Api.Tests.Control;

public sealed class SheetReadingTests
{
    [Fact]
    public void A_table_has_the_same_cells_however_it_is_saved()
    {
        string[][] table =
        [
            ["Estação", "ENDEREÇO *", "Potência (kW)", "Notes"],
            ["A-1", "Rua São João, 9; \"fundos\"", "7,4 kW", "two\nlines"],
            ["", "", "", ""],
            ["'007", "N/A", "7.4", ""],
        ];
        for (int seed = 0; seed < 200; seed++)
        {
            Random random = new(seed);
            int[] order = [0, 1, 2, 3];
            random.Shuffle(order);
            (string delimiter, int titles) = (Pick(",", ";", "\t", "|"), random.Next(3));
            IEnumerable<string> lines = Enumerable.Repeat("Station", titles).Concat(
                table.Select(row => string.Join(delimiter, order.Select(i => Quote(row[i])))));
            Encoding encoding = Pick(Encoding.UTF8, Encoding.Latin1, Encoding.Unicode);
            Sheet sheet = new(
            [
                .. Pick(encoding.GetPreamble(), []),
                .. encoding.GetBytes(string.Join(Pick("\n", "\r\n", "\r"), lines)),
            ]);

            Assert.Equal(
                [(seed, 2, "A-1", table[1][1], 7.4m), (seed, 4, "007", "", 7.4m)],
                sheet.Rows.Select(row => (
                    seed, row.Line - titles, row[StationColumns.Station].Value,
                    row[StationColumns.Address].Value,
                    row[StationColumns.Power].Number(1, 9, "kW") ?? 0)));
            Assert.Equal("Notes", Assert.Single(sheet.OtherColumns));

            T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
        }

        static string Quote(string text) =>
            $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }

    [Theory]
    [InlineData("PK\u0003\u0004", "Save As")]
    [InlineData("", "no header")]
    [InlineData("Name,Nome\nAna,Ana", "mean the same")]
    [InlineData("Name,Notes\nAna,\"open\nBia,x\n", "row 2 does not end")]
    public void A_file_that_is_no_table_gets_a_remedy(string file, string remedy) =>
        Assert.Contains(
            remedy,
            Assert.Throws<ControlProblemException>(() => new Sheet(Encoding.UTF8.GetBytes(file)))
                .Message,
            StringComparison.Ordinal);
}
