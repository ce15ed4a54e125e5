using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public sealed class ReceivedObjectTests
{
    [Fact]
    public void A_CDR_is_compressed_and_one_of_an_earlier_release_is_still_applied()
    {
        using SqliteConnection db = new("Data Source=:memory:");
        db.Open();
        db.RunScript(string.Concat(ChargingTables.Extension.Migrations));
        byte[] json = Encoding.UTF8.GetBytes($"[{string.Join(',', Enumerable.Range(0, 45).Select(
            i => $$"""{"start_date_time":"2026-11-23T12:{{i:d2}}:00Z","volume":{{i}}}"""))}]");

        ReceivedObject stored = ReceivedObjects.Save(
            db, new(OcpiParty.Parse("BR-AAA"), IsCdr: true, "1", "backend", json), 0);

        Assert.Equal(json, stored.Bytes);
        Assert.InRange(db.Number("SELECT length(json) FROM cpo_objects"), 1, json.Length / 4);
        db.Execute("UPDATE cpo_objects SET json = ?1", json);
        Assert.False(ReceivedObjects.MarkApplied(db, stored with { Bytes = [.. "{}"u8] }));
        Assert.True(ReceivedObjects.MarkApplied(db, stored));
        Assert.False(ReceivedObjects.MarkApplied(db, stored));
    }
}
