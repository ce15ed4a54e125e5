using Tomada.Faults.Injection;
using Tomada.Faults.Lan;

namespace Tomada.Faults.Runs;

/// <summary>Faults at different companies, injected in order and healed together.</summary>
/// <param name="Hold">The shortest time for which all of them are in effect.</param>
/// <param name="Faults">The faults.</param>
public sealed record Round(TimeSpan Hold, params Fault[] Faults);

/// <summary>Draws an endless series of rounds from a seed.</summary>
public sealed class Schedule(int seed, int companies, int standbys)
{
    /// <summary>Mostly short, and sometimes longer than the timeouts of links.</summary>
    private static readonly int[] s_holdSeconds = [0, 1, 2, 3, 5, 5, 8, 8, 12, 35];

    private static readonly int[] s_jumpSeconds = [3, 10, 90, 3_600, -3, -10, -90, -3_600];

    private static readonly string[] s_databases =
        ["node.db", "bank.db", "cards.db", "drivers.db", "staff.db"];

    private readonly Random _random = new(seed);

    // Kinds are dealt like cards, so that even a short run has all of them.
    private readonly Queue<FaultKind> _deck = [];

    private readonly Queue<Slip> _slips = [];

    /// <summary>The number of members that can be down while the others keep deciding.</summary>
    public static int Tolerated(int companies) =>
        companies - ((companies + ((companies - 1) / 3) + 2) / 2);

    public IEnumerable<Round> Rounds()
    {
        while (true)
        {
            yield return _random.Next(12) == 0 ? PowerCut() : Mixed();
        }
    }

    /// <summary>Draws rounds that have only slips of operators.</summary>
    public IEnumerable<Round> SlipRounds()
    {
        while (true)
        {
            yield return SlipRound();
        }
    }

    private Round PowerCut() =>
        new(Hold(), [.. Shuffled().Select(company => new Kill(company))]);

    /// <summary>Has up to one fault more than the network tolerates.</summary>
    private Round Mixed()
    {
        if (Peek() == FaultKind.Slips)
        {
            _deck.Dequeue();
            return SlipRound();
        }

        List<Fault> faults = [];
        int count = _random.Next(1, Tolerated(companies) + 2);
        while (faults.Count < count)
        {
            FaultKind kind = Peek();
            bool needsStandby = kind is FaultKind.Handover or FaultKind.Takeover;
            int[] free =
            [
                .. Shuffled().Where(company => (company < standbys || !needsStandby)
                    && faults.TrueForAll(each => each.Company != company)),
            ];
            if (free.Length == 0 || faults.Exists(each => Conflicts(each.Kind, kind)))
            {
                break;
            }

            faults.Add(Draw(_deck.Dequeue(), free[0]));
        }

        return new Round(Hold(), [.. faults]);
    }

    /// <summary>Has one to three different slips at one company.</summary>
    private Round SlipRound()
    {
        Slip? first = null;
        bool needsStandby = false;
        if (_slips.Count == 0)
        {
            Slip[] all =
            [
                new OldBackup(), new ForgottenEvents(), new EmptyDirectory(), new OldSnapshot(),
                new OldFile(Any(s_databases)), new TwoCopies(Any(Enum.GetValues<CopySource>())),
                standbys > 0 ? new StaleStandby() : new OldFile(Any(s_databases)),
            ];
            _random.Shuffle(all);
            Array.ForEach(all, _slips.Enqueue);
        }

        for (int left = Math.Min(_random.Next(1, 4), _slips.Count); left > 0; left--)
        {
            first = _slips.Dequeue() with { Then = first };
            needsStandby |= first is StaleStandby;
        }

        int company = _random.Next(needsStandby ? standbys : companies);
        return new Round(TimeSpan.Zero, new Slips(company, first!));
    }

    // Each slip waits for a new voting key, so it needs the other members.
    // Two members that retire their voting keys together can leave no quorum to accept new ones.
    // Two slow links could replace each other, and two wrong clocks could agree on a wrong time.
    private static bool Conflicts(FaultKind one, FaultKind other) =>
        other == FaultKind.Slips
        || (one is FaultKind.Restore or FaultKind.Takeover
            && other is FaultKind.Restore or FaultKind.Takeover)
        || (one == other && one is FaultKind.SlowLink or FaultKind.ClockJump);

    private FaultKind Peek()
    {
        if (_deck.Count == 0)
        {
            FaultKind[] kinds =
            [
                FaultKind.Kill, FaultKind.Partition, .. Enum.GetValues<FaultKind>().Where(
                    each => standbys > 0 || each is not (FaultKind.Handover or FaultKind.Takeover)),
            ];
            _random.Shuffle(kinds);
            Array.ForEach(kinds, _deck.Enqueue);
        }

        return _deck.Peek();
    }

    private Fault Draw(FaultKind kind, int company) => kind switch
    {
        FaultKind.Kill => Aim(new Kill(company)),
        FaultKind.Pause => Aim(new Pause(company)),
        FaultKind.Partition => Aim(new Partition(company, Any(Enum.GetValues<PartitionShape>()))),
        FaultKind.SlowLink => Aim(new SlowLink(
            company,
            new LinkQuality(Any(20, 80, 200), Any(0, 2, 5), Any(2, 10, 100) * 1_000_000),
            IsEverywhere: _random.Next(3) == 0)),
        FaultKind.FullDisk => Aim(new FullDisk(company)),
        FaultKind.ClockJump => Aim(new ClockJump(company, Any(s_jumpSeconds))),
        FaultKind.Restore => new Restore(company, WithEvents: _random.Next(2) == 0),
        FaultKind.Handover => new Handover(
            company,
            Any(HandoverCrash.None, Any(HandoverCrash.Active, HandoverCrash.Standby)),
            _random.Next(200, 2_000)),
        _ => new Takeover(company, Any(Enum.GetValues<Outage>())),
    };

    private Fault Aim(Fault fault) => _random.Next(6) switch
    {
        0 or 1 => fault with { PrefersLeader = true },
        2 or 3 when fault.Company < standbys => fault with { HitsStandby = true },
        _ => fault,
    };

    private TimeSpan Hold() =>
        TimeSpan.FromMilliseconds((Any(s_holdSeconds) * 1_000) + _random.Next(1_000));

    private T Any<T>(params T[] choices) => choices[_random.Next(choices.Length)];

    private int[] Shuffled()
    {
        int[] all = [.. Enumerable.Range(0, companies)];
        _random.Shuffle(all);
        return all;
    }
}
