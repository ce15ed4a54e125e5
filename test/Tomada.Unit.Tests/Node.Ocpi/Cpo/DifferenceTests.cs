using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

/// <summary>The tariff gives 100.00 EUR for each CDR.</summary>
public sealed class DifferenceTests : IDisposable
{
    private const string Backend = "backend";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-");
    private readonly Database _database;
    private readonly OcpiProblems _problems;
    private readonly CdrDifferences _differences;

    public DifferenceTests()
    {
        _database = OcpiDatabase.Open(_folder.FullName, OcpiModules.Tables);
        _problems = new(_database, TimeProvider.System);
        _differences = new(_problems, TimeProvider.System);
    }

    public void Dispose()
    {
        _database.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Each_CDR_counts_once_for_its_tariff_and_direction_until_it_is_credited()
    {
        await AddAsync(1, 97);
        await AddAsync(1, 97);
        await AddAsync(2, 95.5m);
        await AddAsync(3, 101);
        await AddAsync(4, 90, "NIGHT");
        await AddAsync(5, 80);
        await _database.WriteAsync(db => Array.ForEach([4, 5, 5], x => _differences.Remove(db, x)));

        Assert.Equal(
            [
                "Lower totals in EUR, tariff DAY: 2 CDRs differ from the published tariff by 7.50",
                "Higher totals in EUR, tariff DAY: 1 CDR differs from the published tariff by 1.00",
            ],
            _problems.List().Select(each => $"{each.Key}: {each.Text.Split(" EUR")[0]}"));
    }

    [Fact]
    public async Task A_costly_sum_warns_and_a_dismissed_one_must_grow_tenfold()
    {
        await AddAsync(1, 50);
        Assert.False(_problems.List().Single().IsAboutMoney);
        await AddAsync(2, 50);
        OcpiProblem costly = _problems.List().Single();
        Assert.True(costly.IsAboutMoney);

        await _database.WriteAsync(db => CdrDifferences.Dismiss(db, Backend, costly.Key));
        await AddAsync(2, 50);
        Assert.Empty(_problems.List());
        for (int count = 1; count <= 10; count++)
        {
            await AddAsync(2 + count, 0);
            Assert.Equal(count == 10, _problems.List().Single().IsAboutMoney);
        }
    }

    private Task AddAsync(long cdr, decimal total, string tariff = "DAY") =>
        _database.WriteAsync(db => _differences.Add(
            db, Backend, (cdr, $"CDR {cdr}"), tariff,
            new(new(10_000, Currency.Parse("EUR")), total, "EUR", IsBeforeTaxes: false)));
}
