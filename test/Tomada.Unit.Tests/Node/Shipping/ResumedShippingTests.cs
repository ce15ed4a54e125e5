using Tomada.DeviceApi;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Tests.Shipping;

public sealed class ResumedShippingTests : IAsyncDisposable
{
    private readonly ShippingNode _node = new(changesMax: 10);
    private readonly (string Folder, DateTimeOffset At) _backup;
    private readonly string _first;

    public ResumedShippingTests()
    {
        _backup = _node.BackUp();
        _node.Write("ocpp/chargers/cp-1/key", "kept");
        _node.Ship();
        _node.Write("ocpp/chargers/cp-2/key", "deleted");
        _node.Write("accounts.json", "old");
        _node.Ship();
        _first = _node.Generation;
    }

    private string PlacePath => Path.Combine(_node.Data, ShippedPlace.FileName);

    private string Current => Path.Combine(_node.Target, ShippedPlace.Load(_node.Data).Generation);

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public void A_restart_ships_only_what_has_changed()
    {
        _node.Restart();
        _node.Write("accounts.json", "new");
        Enroll("ana");
        _node.Ship();

        ShippedEvent[] events =
            EventKey.Load(_node.Data).Read(SegmentPath(2), (_, all) => all.ToArray());
        Assert.Equal(
            ["accounts.json"], events.OfType<ShippedEvent.FileContent>().Select(x => x.Path));
        Assert.DoesNotContain(events, each => each is ShippedEvent.Table { IsFull: true });
        AssertRestores();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_an_erasure_begins_a_generation_over_days_with_restarts(bool erases)
    {
        if (erases)
        {
            _node.Registry.Erase("driver-with-a-card", _ => false);
        }

        HashSet<string> generations = [];
        for (int step = 0; step < 12; step++)
        {
            Enroll($"car-{step}");
            _node.Wall.Advance(TimeSpan.FromHours(6));
            if (step % 2 == 1)
            {
                _node.Restart();
            }

            _node.Ship();
            generations.Add(_node.Generation);
        }

        Assert.Equal(erases ? 2 : 1, generations.Count);
        AssertRestores();
    }

    [Theory]
    [InlineData("torn place")]
    [InlineData("older place")]
    [InlineData("missing segment")]
    [InlineData("torn list")]
    [InlineData("later head")]
    [InlineData("lost file")]
    [InlineData("trimmed log")]
    [InlineData("no recording")]
    [InlineData("migration")]
    [InlineData("abandoned block")]
    public void Any_doubt_begins_a_generation(string doubt)
    {
        ShippedPlace older = ShippedPlace.Load(_node.Data);
        Enroll("ana");
        _node.Ship();
        ShippedPlace place = ShippedPlace.Load(_node.Data);
        Action cause = doubt switch
        {
            "torn place" => () => File.WriteAllText(PlacePath, "{"),
            "older place" => () => older.Save(_node.Data),
            "missing segment" => () => File.Delete(SegmentPath(0)),
            "torn list" => () => File.WriteAllText(Path.Combine(_first, "files"), "torn"),
            "later head" => () => GoBackTo(older),
            "lost file" => () => File.Delete(Path.Combine(_node.Data, "ocpp/chargers/cp-2/key")),
            "trimmed log" => () => _node.Store.Write(db => Enumerable.Range(0, 300).Sum(at =>
                db.Execute("INSERT INTO restore_holds VALUES (1, 'a', NULL)")
                + db.Execute("DELETE FROM restore_holds"))),
            "no recording" => () => ChangeLog.RemoveAll(_node.Data),
            "migration" => () =>
                _node.Store.Write(db => db.Execute("CREATE INDEX later ON restore_holds (id)")),
            _ => () => (place with { Block = new(1, "00") }).Save(_node.Data),
        };
        cause();
        Enroll("bia");
        _node.Restart();
        _node.Ship();

        Assert.NotEqual(_first, Current);
        AssertRestores();
    }

    [Fact]
    public void The_daily_check_replaces_a_damaged_generation()
    {
        File.WriteAllText(SegmentPath(0), "torn");
        _node.Write("accounts.json", "newer");
        _node.Wall.Advance(ShippingLimits.CheckPeriod);
        _node.Ship();

        Assert.NotEqual(_first, _node.Generation);
        AssertRestores();
    }

    [Fact]
    public void A_writer_that_was_taken_over_adds_nothing()
    {
        ShippedPlace place = ShippedPlace.Load(_node.Data);
        GenerationWriter clone = new(_node.Target, place.Generation, EventKey.Load(_node.Data));
        GenerationWriter next = new(_node.Target, place.Generation, clone.Key);
        Assert.True(clone.TryTakeOver(place));
        Assert.ThrowsAny<IOException>(() => next.TryTakeOver(place));
        Assert.True(next.TryTakeOver(place with { Writer = clone.Id }));
        Assert.ThrowsAny<IOException>(() => clone.WriteSegment(2, Stream.Null));

        Enroll("ana");
        _node.Ship();

        Assert.True(next.IsHeld);
        Assert.False(next.Has(2));
        AssertRestores();
    }

    [Fact]
    public void A_generation_ends_when_it_is_outweighed_or_old_or_began_during_an_erasure()
    {
        const long Copy = 4 * ShippingLimits.ChangeBytesMax;
        DateTimeOffset now = _node.Wall.GetUtcNow();
        GenerationLife life =
            GenerationLife.Begin(now, erasedAt: now).AfterSegment(0, Copy).AfterSegment(1, Copy);

        Assert.False(life.IsOver(now + ShippingLimits.ErasureDelay));
        Assert.True(life.AfterSegment(2, 1).IsOver(now));
        Assert.True(life.IsOver(now + ShippingLimits.GenerationAgeMax));
        Assert.True(life.AfterErasure(now).IsOver(now + ShippingLimits.ErasureDelay));
    }

    private string SegmentPath(long number) =>
        Path.Combine(_first, EventTarget.SegmentName(number));

    private void GoBackTo(ShippedPlace older)
    {
        older.Save(_node.Data);
        File.Delete(SegmentPath(older.Number + 1));
    }

    private void Enroll(string car) => _node.Registry.Enroll(DeviceKind.Car, car);

    private void AssertRestores()
    {
        Assert.True(_node.Replay(_backup).Record.IsComplete);
        Assert.Equal(ShippingNode.Dump(_node.Data), ShippingNode.Dump(_backup.Folder));
    }
}
