namespace Tomada.Ocpp.Tests;

/// <summary>
/// Plays a day at a location with a power limit. The ideal allocator knows what each car wants, and
/// needs no time.
/// </summary>
public class CarParkTests
{
    private const int TickSeconds = 5;
    private const int ReadingSeconds = 60;
    private const int DaySeconds = 12 * 3_600;
    private const int AmpereW = 690;

    [Theory]
    [InlineData(11, 10, 63)]
    [InlineData(11, 5, 32)]
    [InlineData(22, 2, 26)]
    [InlineData(22, 6, 63)]
    [InlineData(150, 2, 217)]
    [InlineData(150, 4, 435)]
    public void Cars_get_nine_tenths_of_what_an_ideal_allocator_gives_them(
        int stationKw, int stations, int supplyA)
    {
        for (int seed = 0; seed < 3; seed++)
        {
            double part = Play(new(seed), stationKw, stations, supplyA * AmpereW);
            TestContext.Current.TestOutputHelper?.WriteLine($"seed {seed}: {part:P1}");
            Assert.True(part >= 0.9, $"The cars get {part:P1} with seed {seed}.");
        }
    }

    private static double Play(Random random, int stationKw, int stations, int supplyW)
    {
        PowerLimit limit = new(default, supplyW, 230);
        Bay[] bays = [.. Enumerable.Range(0, stations).Select(_ => new Bay(stationKw, random))];
        (double gotW, double idealW) = (0, 0);
        PowerUser[] settled = [];
        for (int second = 0; second < DaySeconds; second += TickSeconds)
        {
            Array.ForEach(bays, each => each.Tick(second));
            Assert.InRange(bays.Sum(each => each.LimitW), 0, supplyW);
            gotW += bays.Sum(each => each.DrawW);
            idealW += Math.Min(supplyW, bays.Sum(each => each.WantedW));

            PowerUser[] users = [.. bays.Select(each => each.Describe())];
            if (!users.SequenceEqual(settled))
            {
                settled = users;
                foreach ((int at, long limitW) in PowerAllocator.NextChanges(limit, users))
                {
                    bays[at].LimitW = limitW;
                }
            }
        }

        return gotW / idealW;
    }

    /// <summary>A station, and the cars that come to it. Each charges until it is full.</summary>
    private sealed class Bay(int stationKw, Random random)
    {
        private readonly bool _isDc = stationKw > 22;
        private readonly int _readsAt = random.Next(ReadingSeconds / TickSeconds) * TickSeconds;
        private PowerNeed _need = new();
        private (double MaxW, double BatteryWh, double Wh)? _car;

        public long LimitW { get; set; }

        public double WantedW { get; private set; }

        public double DrawW { get; private set; }

        private long MaxW => _isDc ? stationKw * 1_000 : stationKw / 11 * 16 * AmpereW;

        public void Tick(int second)
        {
            // A bay stays empty for 20 minutes on average, or for three hours without DC.
            if (_car is null && random.Next((_isDc ? 1_200 : 10_800) / TickSeconds) == 0)
            {
                int[] kw = _isDc ? [40, 50, 80, 100, 150] : [7, 11, 11, 11, 22];
                double sizeWh = random.Next(30, 80) * 1_000;
                _car = (kw[random.Next(kw.Length)] * 1_000, sizeWh, sizeWh * 0.2);
            }

            if (_car is not (double maxW, double batteryWh, double wh))
            {
                (WantedW, DrawW, _need) = (0, 0, _need.Keep([]));
                return;
            }

            // The power falls from 60% of the battery on with DC, and from 90% on with AC.
            double taper = (1.02 - (wh / batteryWh)) / (_isDc ? 0.42 : 0.12);
            WantedW = Math.Min(MaxW, maxW * Math.Min(1, taper));
            DrawW = Math.Min(WantedW, LimitW);
            wh += DrawW * TickSeconds / 3_600;
            _car = wh < batteryWh * (_isDc ? 0.95 : 0.99) ? (maxW, batteryWh, wh) : null;
            if (second % ReadingSeconds == _readsAt)
            {
                _need = _need.After(1, TimeSpan.FromSeconds(second), (long)DrawW, LimitW, AmpereW);
            }
        }

        public PowerUser Describe() => new(
            MaxW, MaxW, _car is null ? 0 : 1, 6 * AmpereW, _isDc ? 10 : AmpereW, LimitW,
            IsConfirmed: true, IsControllable: true)
        {
            NeedW = _need.For(cars: 1, MaxW),
        };
    }
}
