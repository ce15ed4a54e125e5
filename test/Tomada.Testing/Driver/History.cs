using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Reads the state, and sends transactions or advances the clock.</summary>
internal delegate void Move(Turn turn);

/// <summary>
/// One step of a history. It holds no ids and no times: its move finds them in the state. So any
/// step can be removed, and the others still make sense.
/// </summary>
/// <param name="Move">What the step does.</param>
/// <param name="Subject">Steps with one subject prefer the same trip, EVSE or company.</param>
/// <param name="Seed">Decides all other choices of the move.</param>
/// <param name="IsCareless">Whether the move also uses wrong senders, targets and values.</param>
/// <param name="JoinsNext">Whether the next step goes into the same block.</param>
internal sealed record Step(Move Move, long Subject, long Seed, bool IsCareless, bool JoinsNext);

/// <summary>A genesis and the steps that follow it.</summary>
internal sealed record History(long Seed, Genesis Genesis, ImmutableArray<Step> Steps)
{
    /// <summary>Of so many seeds, the first two fill blocks with thousands of legs.</summary>
    private const int CrowdedEvery = 200;

    /// <summary>Of so many seeds, one has a selfish member among honest ones.</summary>
    private const int SelfishEvery = 3;

    private const int StepsMin = 200;
    private const int StepsMax = 800;

    /// <summary>The only member that is not honest. Null if all act at random.</summary>
    public CompanyId? Selfish { get; init; }

    /// <summary>The first edition in which the guarantees are checked.</summary>
    public int GuaranteedFrom { get; init; } = 4;

    /// <summary>The founders come from the first five; the others can only be admitted.</summary>
    public static ImmutableArray<CompanyId> Companies { get; } =
    [
        LedgerWorld.A,
        LedgerWorld.B,
        CompanyId.Parse("nl-ccc"),
        CompanyId.Parse("nl-ddd"),
        CompanyId.Parse("nl-eee"),
        CompanyId.Parse("pt-fff"),
        CompanyId.Parse("pt-ggg"),
    ];

    public static History Of(long seed)
    {
        Dice dice = new(seed);
        if (seed % CrowdedEvery < 2)
        {
            int edition = seed / CrowdedEvery % 3 == 2 ? 2 : Edition.Newest.Number;
            Genesis usual = Found(3, Rules.Default with { Edition = edition }, isSimulated: true);
            Move[] crowd = seed % 2 == 0 ? Scripts.CrowdedPeriod(dice) : Scripts.CrowdedList();
            return new History(seed, usual, [.. InOrder(dice, crowd)]);
        }

        if (seed % SelfishEvery == 0)
        {
            return OfSelfish(seed);
        }

        int founders = dice.Of(1, 2, 3, 3, 4, 4, 5, 5);
        bool isSimulated = !dice.OneIn(4);
        Rules rules = MemberMoves.AnyRules(dice, dice.Of<int?>(null, 2, 3, 3, 4, 4, 4, 4));
        rules = isSimulated ? rules : rules with { ClockFactor = 1 };
        return new History(seed, Found(founders, rules, isSimulated), [
            .. Dice.List(founders + 1, () => InOrder(dice, Scripts.Station)).SelectMany(x => x),
            .. Interleave(dice).Take(dice.Int(StepsMin, StepsMax)),
            .. InOrder(dice, dice.OneIn(4) ? [] : Scripts.Upgrade)]);
    }

    /// <summary>
    /// Runs one attack among a little ordinary business, and checks the guarantees in any edition.
    /// </summary>
    public static History OfAttack(long seed, int edition, Func<Dice, Move[]> attack)
    {
        Dice dice = new(seed);
        Move[][] scripts = [Any(dice, SelfishScripts.Ordinary), attack(dice)];
        return OfSelfish(seed, dice, edition, [.. scripts.SelectMany(x => InOrder(dice, x))]) with
        {
            GuaranteedFrom = edition,
        };
    }

    /// <summary>Mixes attacks and incidents into ordinary business, at times after an upgrade.
    /// </summary>
    private static History OfSelfish(long seed)
    {
        Dice dice = new(seed);
        bool upgrades = dice.OneIn(4);
        List<Step> steps = [.. InOrder(dice, upgrades ? SelfishScripts.LeaveOpen(dice) : [])];
        for (int scripts = dice.Int(3, 12); scripts > 0; scripts--)
        {
            steps.AddRange(InOrder(dice, Any(dice, SelfishScripts.Ordinary)));
            foreach (Step step in InOrder(dice, Any(
                dice, dice.OneIn(3) ? SelfishScripts.Incidents : SelfishScripts.Attacks)))
            {
                steps.Add(step);
                steps.AddRange(
                    InOrder(dice, dice.OneIn(8) ? Any(dice, SelfishScripts.Ordinary) : []));
            }
        }

        return OfSelfish(seed, dice, upgrades ? 3 : Edition.Newest.Number, steps);
    }

    private static History OfSelfish(long seed, Dice dice, int edition, List<Step> steps)
    {
        int founders = dice.Of(2, 3, 4, 4, 5, 5);
        int periods = dice.Int(0, 5);
        Rules rules = Rules.Default with
        {
            Edition = edition,
            PaymentMs = dice.OneIn(4) ? null : 3 * Turn.DayMs,
            PeriodMs = periods is 1 or 2 ? periods * periods * Turn.DayMs : null,
            PeriodTimeZone = periods == 3 ? "America/Sao_Paulo" : null,
        };

        // The same seed gives the same history in every edition, so nothing is drawn inside.
        long heartbeatMs = dice.Mostly(SelfishScripts.HeartbeatMs, Turn.HourMs);
        if (edition >= 4)
        {
            rules = rules with { HeartbeatMs = heartbeatMs, MonthEnd = periods == 4 ? true : null };
        }

        return new History(
            seed,
            Found(founders, rules, isSimulated: true),
            [.. InOrder(dice, SelfishScripts.Setup), .. steps])
        {
            Selfish = Companies[dice.Int(0, founders - 1)],
        };
    }

    private static Move[] Any(Dice dice, Func<Dice, Move[]>[] scripts) =>
        dice.Of<Func<Dice, Move[]>>(scripts)(dice);

    private static Genesis Found(int founders, Rules rules, bool isSimulated)
    {
        GenesisDraft draft = new(
            "driver",
            [.. Companies.Take(founders).Select(LedgerWorld.Newcomer)],
            rules,
            LedgerWorld.Start,
            isSimulated);
        return new Genesis(draft, [.. draft.Founders.Select(
            each => LedgerWorld.Sign(each.Member.IdentityKey, draft.SignedMessage()))]);
    }

    private static Step[] InOrder(Dice dice, Move[] script)
    {
        long subject = dice.Seed();
        return [.. script.Select(move => new Step(move, subject, dice.Seed(), false, false))];
    }

    /// <summary>Runs a few scripts at the same time, and disturbs them with other moves.</summary>
    private static IEnumerable<Step> Interleave(Dice dice)
    {
        // Histories differ in their mix: with one mix for all, rare states stay rare.
        Func<Dice, Move[]>[] scripts =
            [.. Scripts.All.SelectMany(each => Enumerable.Repeat(each, dice.Of(0, 1, 1, 4)))];
        int carelessEvery = dice.Of(4, 10, 30);
        int disturbedEvery = dice.Of(3, 6, 12);
        Queue<Step>[] running = Dice.List(dice.Int(1, 4), () => new Queue<Step>());
        Queue<Step> current = running[0];
        while (true)
        {
            current = dice.OneIn(4) ? dice.Of<Queue<Step>>(running) : current;
            if (current.Count == 0)
            {
                Move[] script = dice.Of<Func<Dice, Move[]>>([Scripts.Charge, .. scripts])(dice);
                Array.ForEach(InOrder(dice, script), current.Enqueue);
            }

            Step step = current.Dequeue();
            while (dice.OneIn(disturbedEvery))
            {
                Move other = dice.OneIn(3) ? step.Move : dice.Of<Move>(Scripts.Disturbances);
                yield return new Step(other, step.Subject, dice.Seed(), dice.OneIn(2), true);
            }

            if (dice.OneIn(8))
            {
                yield return step with { Move = TimeMoves.Restart, JoinsNext = true };
            }

            // After a jump, this puts the next transactions exactly on the chosen millisecond.
            bool joins = step.Move.Method.DeclaringType == typeof(TimeMoves) && dice.OneIn(2);
            yield return step with { IsCareless = dice.OneIn(carelessEvery), JoinsNext = joins };
        }
    }
}
