using Microsoft.Data.Sqlite;
using Tomada.Billing.Tests.Emsp;
using Tomada.Charging;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using static Tomada.Billing.Tests.Emsp.EmspWorld;

namespace Tomada.Billing.Tests.Journal;

/// <summary>Lines as release 1.3 stored them. The clock shows 23 November 2026.</summary>
public sealed class JournalUpgradeTests : IAsyncDisposable
{
    private static readonly LegId s_leg = new(new TripId(Digest.Of([1])), 1);
    private static readonly Timestamp s_september = Timestamp.Parse("2026-09-10T12:00:00.000Z");

    private readonly EmspWorld _world = new();

    private BillStore Store => _world.Service.Bills;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task A_partners_sale_and_its_correction_keep_their_months_and_move_only_once()
    {
        await UpgradeAsync(db =>
        {
            AddPartnerLine(db, 202609, null, 1_000);
            AddPartnerLine(db, 202610, 202609, 1_000);
            AddPartnerLine(db, 202610, null, 400);
        });
        await _world.RestartAsync();

        Assert.Equal([(null, 1_250)], List(202609));
        Assert.Equal([(202609, 1_250), (null, 500)], List(202610));
        Assert.Equal([1_250, -750], [Sum("2026-09"), Sum("2026-10")]);
        Assert.Equal(Brl(500), Store.Read(rows => rows.Outside.FindSale(s_leg))!.Sum.Total);

        (int?, long)[] List(int period) =>
        [
            .. Store.Read(rows => rows.Outside.List(period, 0, 9))
                .Select(each => (each.Corrects, each.Sale.Sum.Total.Amount)),
        ];

        long Sum(string month) => Store.Read(rows => rows.Journal.Sum(
            SumKind.Partners, BillMonth.Parse(month).First.DayNumber,
            BillMonth.Parse(month).Plus(1).First.DayNumber)).Sum(each => each.Value);
    }

    [Fact]
    public async Task A_drivers_line_keeps_its_ID_and_can_be_erased()
    {
        await UpgradeAsync(db => AddDriverLine(db, isDamaged: false));
        JournalLine line = Assert.Single(ListSeptember());
        Assert.Equal(($"{s_leg}:1", "Lima", Brl(800)), (line.Id, line.Item.DriverName, line.Net));

        await _world.Service.ForgetAsync("ana", TestContext.Current.CancellationToken);

        Assert.Null(Assert.Single(ListSeptember()).Item.DriverName);
        using SqliteConnection db = Connect();
        Assert.Equal(0, db.Number("SELECT count(*) FROM bill_lines"));
    }

    [Fact]
    public async Task A_damaged_line_fails_its_months_export_but_not_the_start()
    {
        await UpgradeAsync(db =>
        {
            AddDriverLine(db, isDamaged: true);
            AddPartnerLine(db, 202609, null, 1_000);
            db.Execute("UPDATE outside_lines SET period = 202613");
        });

        Assert.Throws<StoreCorruptException>(ListSeptember);
    }

    private static void AddPartnerLine(SqliteConnection db, int period, int? corrects, long net)
    {
        TaxPart part = new(250_000, 5_000, Brl(net), Brl(net), Brl(net / 4));
        byte[] bytes = OutsideSale.Codec.Encode(
            new(s_leg, CompanyId.Parse("fr-abc"), EmspWorld.Evse, s_september, [part], false));
        db.Execute(
            "INSERT INTO outside_lines VALUES (NULL, ?1, ?2, ?3, ?4, ?5)", period, $"{s_leg}",
            (object?)corrects ?? DBNull.Value, bytes,
            RowHash.Of("outside_lines", $"{period} {corrects}", bytes));
    }

    private static void AddDriverLine(SqliteConnection db, bool isDamaged)
    {
        JournalItem sale = new(
            $"{s_leg}/1", ChargeType.AdHoc, EmspWorld.Evse, s_september, 4_000, Brl(800), Brl(200),
            Brl(1_000), Brl(0));
        byte[] bytes = JournalLine.Codec.Encode(new(1, s_september, sale, null));
        db.Execute(
            "INSERT INTO bill_lines VALUES (NULL, '2026-09', ?1, 'ana', 'Lima', ?2, ?3)",
            $"{s_leg}", bytes, RowHash.Of("bill_lines", isDamaged ? "" : "2026-09", bytes));
    }

    private List<JournalLine> ListSeptember() =>
        Store.Read(rows => rows.Journal.List(JournalAccount.Drivers, 202609, 0, 9));

    private SqliteConnection Connect() =>
        SqliteFiles.Connect(_world.DriversFile, SqliteOpenMode.ReadWrite);

    private Task UpgradeAsync(Action<SqliteConnection> add) => _world.RestartAsync(meanwhile: () =>
    {
        using SqliteConnection db = Connect();
        add(db);
    });
}
