using Tomada.Api.Control;

namespace Tomada.Golden.Tests;

public class StatementCommandTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_downloaded_statement_equals_the_one_that_another_member_exports()
    {
        await using StoredCompanies stored = new("2618b27a");
        await stored.StartAsync(stored.Cpo, stored.Emsp);
        await TestNetwork.ReadyAsync([stored.Cpo, stored.Emsp], Stop);
        foreach (Company company in new[] { stored.Cpo, stored.Emsp })
        {
            // The history index may still be catching up.
            using ControlClient control = ControlClient.Open(company.Data);
            await Eventually.UntilAsync(
                () => control.TryDownloadStatementAsync(1, "", Stream.Null, Stop),
                totals => totals is [{ Lines: > 0 }]);
        }

        string file = Path.Combine(stored.Cpo.Folder, "statement");
        string[] variants =
        [
            "1", "1 --format json", "1 --report totals --decimal comma", "1 --report advice",
            "1 --from 2001-01-01", "--from 2001-01-01 --until 2002-01-01",
        ];
        foreach (string options in variants)
        {
            Ended paged = await ExportAsync(stored.Emsp, options);
            Assert.Equal(0, paged.ExitCode);
            string expected = await File.ReadAllTextAsync(file, Stop);

            Assert.Equal(paged, await ExportAsync(stored.Cpo, options));
            Assert.Equal(expected, await File.ReadAllTextAsync(file, Stop));
        }

        Ended invalid = await ExportAsync(stored.Cpo, "1 --format parquet --report totals");
        Assert.Equal(2, invalid.ExitCode);

        Task<Ended> ExportAsync(Company at, string options) => InProcessCommand.RunAsync(
            [
                "company", "statement", .. options.Split(' '), "--company", stored.Cpo.Id,
                "--out", file, "--data", at.Data,
            ],
            Stop);
    }
}
