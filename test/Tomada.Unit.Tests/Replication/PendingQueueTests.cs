using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;

namespace Tomada.Replication.Tests;

public class PendingQueueTests
{
    private readonly PendingQueue _queue = new();

    [Fact]
    public void A_batch_takes_companies_in_turn_and_each_ones_oldest_first()
    {
        List<SignedTransaction> a = Fill(5);
        SignedTransaction b = Companies.Transaction(Companies.Three, Companies.B, 1);
        _queue.Add(b);

        List<SignedTransaction> batch = _queue.Take(3, int.MaxValue, _ => true);

        Assert.Equal([a[0], b, a[1]], batch);
        Assert.Equal(6, _queue.Count);
    }

    [Fact]
    public void A_batch_ends_at_its_bytes_but_holds_at_least_one()
    {
        List<SignedTransaction> a = Fill(3);

        Assert.Equal([a[0]], _queue.Take(10, 1, _ => true));
        Assert.Equal(
            [a[0], a[1]],
            _queue.Take(10, a[0].Bytes.Length + a[1].Bytes.Length, _ => true));
    }

    [Fact]
    public void What_is_not_admitted_takes_nobodys_place()
    {
        List<SignedTransaction> a = Fill(4);

        Assert.Equal(
            [a[2], a[3]], _queue.Take(2, int.MaxValue, each => each.Content.Number > 2));
    }

    [Fact]
    public void A_company_at_its_limit_leaves_room_for_others()
    {
        Fill(ReplicationLimits.PendingPerCompanyMax);

        Assert.True(_queue.IsFullFor(Companies.A));
        Assert.False(_queue.IsFullFor(Companies.B));
    }

    [Fact]
    public void An_emergency_goes_first_and_a_flood_of_them_delays_nobody_for_long()
    {
        List<SignedTransaction> normal = Fill(2);
        List<SignedTransaction> emergencies =
            [.. Enumerable.Range(1, 6).Select(number => Trip(number, PriorityClass.Emergency))];
        emergencies.ForEach(_queue.Add);
        SignedTransaction flexible = Trip(7, PriorityClass.Flexible);
        _queue.Add(flexible);

        List<SignedTransaction> batch =
            _queue.Take(2 * ReplicationLimits.EmergencyShare, int.MaxValue, _ => true);

        Assert.Equal(
            [.. emergencies[..2], .. normal, flexible, .. emergencies[2..5]], batch);
    }

    [Fact]
    public void A_flood_of_emergencies_gets_only_its_share_of_the_bytes_first()
    {
        List<SignedTransaction> emergencies =
            [.. Enumerable.Range(1, 20).Select(number => Trip(number, PriorityClass.Emergency))];
        emergencies.ForEach(_queue.Add);
        List<SignedTransaction> normal = Fill(2);
        int bytesMax = 2 * ReplicationLimits.EmergencyShare * emergencies[0].Bytes.Length;

        List<SignedTransaction> batch = _queue.Take(1_000, bytesMax, _ => true);

        Assert.Equal([.. emergencies[..2], .. normal, emergencies[2]], batch.Take(5));
        Assert.InRange(batch.Sum(each => each.Bytes.Length), 0, bytesMax);
    }

    [Fact]
    public void An_emergency_does_not_keep_out_a_transaction_above_the_limit()
    {
        SignedTransaction large = AddLarge(Companies.B, 1);
        SignedTransaction emergency = Trip(1, PriorityClass.Emergency);
        _queue.Add(emergency);

        Assert.Equal([emergency, large], _queue.Take(10, large.Bytes.Length - 1, _ => true));
    }

    [Fact]
    public void A_large_transaction_neither_ends_a_batch_nor_waits_for_an_older_backlog()
    {
        List<SignedTransaction> a = Fill(9);
        SignedTransaction large = AddLarge(Companies.B, 1);
        int bytesMax = 2 * a[0].Bytes.Length;

        Assert.Equal([a[0], a[1]], Decide(bytesMax));
        Assert.Equal([large], Decide(bytesMax));
    }

    [Fact]
    public void A_backlog_of_large_transactions_does_not_keep_other_companies_out()
    {
        SignedTransaction[] large = [.. Enumerable.Range(1, 9).Select(
            number => AddLarge(Companies.B, number))];
        List<SignedTransaction> a = Fill(4);
        int bytesMax = 2 * a[0].Bytes.Length;

        Assert.Equal([large[0]], Decide(bytesMax));
        Assert.Equal([a[0], a[1]], Decide(bytesMax));
        Assert.Equal([large[1]], Decide(bytesMax));
        Assert.Equal([a[2], a[3]], Decide(bytesMax));
    }

    [Fact]
    public void A_reservation_goes_before_the_backlog_of_its_company()
    {
        List<SignedTransaction> backlog = Fill(ReplicationLimits.PendingPerKindMax);
        SignedTransaction trip = Trip(backlog.Count + 1, PriorityClass.Normal, Companies.A);
        _queue.Add(trip);

        Assert.Equal([trip, backlog[0]], _queue.Take(2, int.MaxValue, _ => true));
        Assert.Equal(trip, _queue.Of(Companies.A).First());
    }

    /// <summary>A block runs in the order of its IDs, so the highest number may run first.
    /// </summary>
    [Theory]
    [InlineData(1, 100)]
    [InlineData(2, 90)]
    [InlineData(3, 30)]
    public void A_flood_of_reservations_lets_every_other_transaction_in(int seed, int tripPercent)
    {
        Random random = new(seed);
        int number = Fill(ReplicationLimits.PendingPerKindMax).Count;
        PriorityClass[] classes = Enum.GetValues<PriorityClass>();
        Lane lane = Lane.Unused;
        while (number < 3 * LedgerLimits.LaneWindow)
        {
            while (!_queue.IsFullFor(Companies.A))
            {
                _queue.Add(random.Next(100) < tripPercent
                    ? Trip(++number, classes[random.Next(classes.Length)], Companies.A)
                    : Companies.Transaction(Companies.Three, Companies.A, ++number));
            }

            foreach (SignedTransaction each in _queue.Take(random.Next(1, 400), 1 << 20, _ => true)
                .OrderByDescending(each => each.Content.Number))
            {
                Assert.True(lane.IsFree(each.Content.Number));
                lane = lane.Use(each.Content.Number);
                _queue.Remove(each.Id);
            }

            Assert.All(_queue.All, each => Assert.True(lane.IsFree(each.Content.Number)));
        }

        Assert.All(_queue.All, each => Assert.True(each.Content.Number > LedgerLimits.LaneWindow));
    }

    [Fact]
    public void What_is_removed_is_gone_once()
    {
        SignedTransaction only = Fill(1)[0];

        Assert.True(_queue.Remove(only.Id));
        Assert.False(_queue.Remove(only.Id));
        Assert.False(_queue.Contains(only.Id));
        Assert.Empty(_queue.Take(1, 1, _ => true));
    }

    private List<SignedTransaction> Decide(int bytesMax)
    {
        List<SignedTransaction> batch = _queue.Take(1_000, bytesMax, _ => true);
        batch.ForEach(each => _queue.Remove(each.Id));
        return batch;
    }

    private SignedTransaction AddLarge(CompanyId company, long number)
    {
        string text = new('x', LedgerLimits.TextMax);
        SignedTransaction large = SignedTransaction.Sign(
            new Transaction(
                Companies.Three.NetworkId, company, 0, number, ClusterCompanies.Epoch,
                Companies.Site(company) with { Name = text, Address = text, City = text }),
            ClusterCompanies.IdentityOf(company));
        _queue.Add(large);
        return large;
    }

    private List<SignedTransaction> Fill(int count)
    {
        List<SignedTransaction> added =
        [
            .. Enumerable.Range(1, count).Select(number =>
                Companies.Transaction(Companies.Three, Companies.A, number)),
        ];
        added.ForEach(_queue.Add);
        return added;
    }

    private static SignedTransaction Trip(
        long number, PriorityClass priority, CompanyId? company = null)
    {
        CompanyId emsp = company ?? Companies.C;
        LegRequest leg = new(
            EvseId.Parse("br-bbb/evse-1"),
            new TimeWindow(
                ClusterCompanies.Epoch, ClusterCompanies.Epoch.Plus(TimeSpan.FromMinutes(30))),
            20_000,
            Digest.Zero,
            new Money(5_000, Currency.Brl),
            Digest.Zero);
        return SignedTransaction.Sign(
            new Transaction(
                Companies.Three.NetworkId, emsp, 0, number, ClusterCompanies.Epoch,
                new ProposeTrip(Digest.Zero, priority, 30_000, [leg])),
            ClusterCompanies.IdentityOf(emsp));
    }
}
