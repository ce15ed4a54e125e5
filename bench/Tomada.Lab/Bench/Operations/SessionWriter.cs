using System.Collections.Immutable;
using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Operations;

/// <summary>
/// Writes four weeks of finished card sessions through the stores of stopped nodes, which is about
/// a hundred times cheaper than charging them. The nodes book them after their next start.
/// </summary>
internal sealed class SessionWriter(MonthNetwork network, Digest networkId, Random random)
{
    private const int BatchSize = 1_000;
    private const int Readings = 10;

    /// <summary>Of this many sessions, one is a visitor's and three are at the partner. So the
    /// measured company always has a payment to make.</summary>
    private const int Mix = 20;

    private static readonly TimeSpan s_span = TimeSpan.FromDays(28);
    private static readonly TariffContent s_tariff = TariffContent.Of(BenchStations.Tariff, null)!;
    private static readonly Digest s_tariffHash = BenchStations.Tariff.Hash();

    private readonly Timestamp _now = OcppCharger.TimeOf(null);

    /// <summary>Returns the reports that the CPOs must still submit for roaming sessions.</summary>
    public async Task<List<ReportCharge>> WriteAsync(CancellationToken stop)
    {
        await using Stores own = new(network.Own);
        await using Stores partner = new(network.Partner);
        List<ReportCharge> reports = [];
        foreach (int[] batch in Enumerable.Range(0, network.Own.Size.Sessions).Chunk(BatchSize))
        {
            stop.ThrowIfCancellationRequested();
            int[] kinds = [.. batch.Select(number => number % Mix)];
            random.Shuffle(kinds);
            (CpoSession Cpo, DriverSession Emsp)[] made =
            [
                .. batch.Zip(kinds, (number, kind) => kind switch
                {
                    0 => Create(number, own, partner),
                    <= 3 => Create(number, partner, own),
                    _ => Create(number, own, own),
                }),
            ];
            await Task.WhenAll(own.SaveAsync(made, _now), partner.SaveAsync(made, _now));
            reports.AddRange(made.Select(x => x.Cpo).Where(x => x.Cdr is not null).Select(Report));
        }

        return reports;
    }

    private static ReportCharge Report(CpoSession session)
    {
        ReportedPeriods periods = SessionCosts.PeriodsOf(session);
        return new(
            session.Grant!.Voucher!, 1, session.Report.Evse, s_tariffHash, periods.Periods,
            periods.End, ChargeWitness.Gateway);
    }

    private (CpoSession, DriverSession) Create(int number, Stores cpo, Stores emsp)
    {
        // The EVSEs take turns, so that no two sessions overlap.
        int station = number % cpo.Side.Size.Evses;
        EvseId evse = BenchStations.EvseOf(cpo.Id, station);
        Timestamp start = _now.Plus(
            (s_span * number / network.Own.Size.Sessions) - s_span - TimeSpan.FromHours(2));
        Voucher voucher = new(
            Digest.Of(Draw(Digest.Size)), emsp.Id, BenchStations.LocationOf(cpo.Id, station),
            BenchStations.TimeZone, [s_tariffHash],
            new(start, start.Plus(TimeSpan.FromMinutes(15))), new(20_000, Currency.Brl), start,
            start.Plus(2 * s_span));
        SignedVoucher signed =
            new(voucher, emsp.Keys.SignIdentity(voucher.SignedMessage(networkId)));
        CpoSession session = Finish(signed, evse);
        int driver = random.Next(emsp.Side.Size.Drivers);
        ProgressCall end = new(
            voucher.Id, null, evse, start, session.Last.At, session.Last.EnergyWh,
            session.Cost!.Value, IsEnded: true, null, null);
        return (session, new DriverSession(
            voucher.Leg, [evse], BenchStations.PowerW, start, signed,
            new CardUse(driver + 1, emsp.Side.CardOf(driver)), end)
        {
            Driver = MonthSize.DriverOf(driver),
        });
    }

    private CpoSession Finish(SignedVoucher signed, EvseId evse)
    {
        Voucher voucher = signed.Voucher;
        (int minutes, int energyWh) = (random.Next(30, 90), random.Next(2_000, 60_000));
        ImmutableArray<EnergyReading> readings =
        [
            .. Enumerable.Range(1, Readings).Select(each => new EnergyReading(
                voucher.IssuedAt.Plus(TimeSpan.FromMinutes(minutes) * each / Readings),
                energyWh * each / Readings)),
        ];
        ReportRequest report = new(
            new(Guid.CreateVersion7()), evse, voucher.IssuedAt, readings, voucher.Id, Connector: 1,
            Reason: SessionEndReason.Driver, Gateway: true);
        Offer offer = new(evse, 1, s_tariffHash, IsDefault: true, BenchStations.PowerW);
        bool isOwn = voucher.Home == voucher.Owner;
        CpoSession session = new(
            CpoSession.IdOf(evse, $"{report.Session}"), report,
            isOwn ? CpoState.Recorded : CpoState.Billed, readings[^1].At,
            new Grant(
                voucher.Id, voucher.Home, [offer], voucher.TimeZone, voucher.Start.Until, signed),
            offer, voucher.TimeZone, IsEndSent: true, Cdr: isOwn ? null : new(voucher.Leg, 1),
            Home: voucher.Home);
        return session with
        {
            Cost = ReportPricing.Price(s_tariff, voucher.TimeZone, SessionCosts.PeriodsOf(session)),
        };
    }

    private byte[] Draw(int count)
    {
        byte[] bytes = new byte[count];
        random.NextBytes(bytes);
        return bytes;
    }

    private sealed class Stores : IAsyncDisposable
    {
        private readonly FakeTimeProvider _wall = new();
        private readonly NodeStore _main;
        private readonly CpoStore _cpo;
        private readonly EmspStore _emsp;

        public Stores(MonthSide side)
        {
            string data = side.Company.DataDirectory;
            (Side, Keys, _main) = (side, NodeKeys.Load(data), NodeHost.OpenStore(data));
            (_cpo, _emsp) = (new(_main, _wall), new(data));
            _cpo.Save(s_tariffHash, s_tariff);
        }

        public MonthSide Side { get; }

        public NodeKeys Keys { get; }

        public CompanyId Id => Side.Company.Id;

        public Task SaveAsync((CpoSession Cpo, DriverSession Emsp)[] all, Timestamp now)
        {
            _wall.SetUtcNow(DateTimeOffset.FromUnixTimeMilliseconds(all[^1].Cpo.Start.UnixMs));
            Task saving = _cpo.SaveAsync(
                [.. all.Select(each => each.Cpo).Where(each => each.Voucher!.Owner == Id)]);
            return Task.WhenAll(saving, _emsp.WriteAsync(Put, CancellationToken.None));

            bool Put(SessionRows rows)
            {
                rows.KeepTariff(s_tariffHash, s_tariff);
                foreach ((_, DriverSession each) in all.Where(each => each.Cpo.Home == Id))
                {
                    rows.Put(each, now);
                }

                return true;
            }
        }

        public async ValueTask DisposeAsync()
        {
            // It closes the queue of writes when it is canceled.
            await _cpo.RunAsync(_ => Task.CompletedTask, new CancellationToken(canceled: true))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _emsp.CloseAsync();
            _emsp.Dispose();
            _main.Dispose();
            Keys.Dispose();
        }
    }
}
