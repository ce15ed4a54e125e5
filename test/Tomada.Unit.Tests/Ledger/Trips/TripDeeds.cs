using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>The same deed for the ledger and for the reference, which says whether it may be.
/// </summary>
internal sealed record TripDeed(SignedTransaction Transaction, Func<bool> Plainly);

/// <summary>Makes deeds of steps, about the trips that there are before the next block.</summary>
internal sealed class TripDeeds(LedgerWorld world, PlainTrips plain)
{
    public const long CapCents = 5_000;
    private const long MinuteMs = 60_000;
    private const long CentsPerKwh = 200;
    private const int KwhPerWord = 4;
    private const int EnergyWh = 20_000;
    private const int ReplacedLegMax = 3;
    private const long AnswerWithinMs = 30_000;
    private static readonly Timestamp s_from = LedgerWorld.Start.Plus(TimeSpan.FromMinutes(20));
    private static readonly byte[] s_secret = LedgerWorld.Secret(1);

    public static ImmutableArray<EvseId> Evses { get; } =
    [
        LedgerWorld.Evse(LedgerWorld.A), LedgerWorld.Evse(LedgerWorld.B, 1),
        LedgerWorld.Evse(LedgerWorld.B, 2), LedgerWorld.Evse(LedgerWorld.C),
    ];

    private Timestamp Now => world.State.Time;

    public IEnumerable<TripDeed> Of(TripStep step) => step switch
    {
        TripStep.Ask ask => [Ask(ask)],
        TripStep.Offer offer => [Offer(Evses[offer.Evse], offer.IsOffered)],
        TripStep.Answer it => Pick(it.Pick, it.Word, TripState.Held) is { } trip
            ? Enumerable.Range(1, trip.Legs.Length).Where(leg => it.Leg == 0 || it.Leg == leg)
                .Select(leg => Answer(trip, leg, it.Word))
            : [],
        TripStep.Cancel it => Pick(
            it.Pick, it.Word, TripState.Confirmed, TripState.Held, TripState.Waiting) is { } trip
            ? [Cancel(trip, it.Leg, it.Word)] : [],
        TripStep.Extend it => PickHeld(it.Pick, it.Word) is { } trip
            ? [Extend(trip, 1 + (it.Leg % trip.Legs.Length), it.Word)] : [],
        TripStep.Snooze it => Pick(it.Pick, it.Word, TripState.Waiting) is { } trip
            ? [Snooze(trip, it.Minutes, it.Word)] : [],
        TripStep.Break it => PickHeld(it.Pick, it.Word) is { } trip
            ? [Break(trip, 1 + (it.Leg % trip.Legs.Length), it.Word)] : [],
        TripStep.Charge it => PickHeld(it.Pick, it.Word) is { } trip
            ? [Charge(trip, 1 + (it.Leg % trip.Legs.Length), it.Word)] : [],
        _ => throw new System.Diagnostics.UnreachableException(step.ToString()),
    };

    private PlainTrip? Pick(int pick, int word, params TripState[] fitting)
    {
        PlainTrip[] some = [.. plain.All.Where(trip => word == 0 || fitting.Contains(trip.State))];
        return some.Length == 0 ? null : some[pick % some.Length];
    }

    /// <summary>
    /// What a station signs names its EVSE, which a trip that waits may exchange before its turn.
    /// </summary>
    private PlainTrip? PickHeld(int pick, int word) =>
        Pick(pick, word, TripState.Confirmed) is { State: not TripState.Waiting } trip
            ? trip : null;

    private TripDeed Ask(TripStep.Ask ask)
    {
        PlainTrip? old = ask.Replaced <= ReplacedLegMax
            ? Pick(ask.Home, ask.Word, TripState.Confirmed, TripState.Partial) : null;
        CompanyId home = old is null || ask.Word == 0
            ? LedgerWorld.Companies[ask.Home] : CompanyId.Parse(old.Home);
        LegRequest[][] choices = [.. Enumerable.Range(0, Math.Max(1, ask.Wait)).Select(
            choice => ask.Legs.Select(leg => Request(leg, choice)).ToArray())];
        Timestamp until = s_from.Plus(TimeSpan.FromMinutes(15 * ask.Word));
        ProposeTrip body = new(
            Digest.Of([7]), (PriorityClass)Math.Min(ask.Word, 2), AnswerWithinMs,
            [.. choices[0]],
            old is null ? null : new TripId(Digest.Parse(old.Name)),
            ask.Wait == 0 ? null
                : new WaitRequest(
                    until, [.. choices.Skip(1).Select(legs => legs.ToImmutableArray())]),
            old is null || ask.Replaced == 0 ? null : ask.Replaced);
        SignedTransaction transaction = world.Transaction(home, body);
        PlainTrip trip = new()
        {
            Name = $"{transaction.Id.Digest}",
            Home = $"{home}",
            Priority = body.Priority,
            AnswerWithin = AnswerWithinMs,
            Choices = [.. choices.Select(legs => legs.Select(Plain).ToArray())],
            WaitsUntil = ask.Wait == 0 ? 0 : until.UnixMs,
            Replaces = old,
            ReplacedLeg = body.ReplacedLeg ?? 0,
        };
        return new TripDeed(transaction, () => plain.Ask(trip));
    }

    private static PlainLeg Plain(LegRequest leg) => new(
        $"{leg.Evse.Company}", $"{leg.Evse}", leg.Window.From.UnixMs, leg.Window.Until.UnixMs);

    /// <summary>Each choice is a quarter of an hour later than the one before.</summary>
    private static LegRequest Request((int Evse, int From, int Quarters) leg, int choice)
    {
        Timestamp from = s_from.Plus(TimeSpan.FromMinutes(15 * (leg.From + choice)));
        return new LegRequest(
            Evses[leg.Evse],
            new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(15 * leg.Quarters))),
            EnergyWh,
            LedgerWorld.Price.Hash(),
            new Money(CapCents, Currency.Brl),
            LegRequest.HashSecret(s_secret));
    }

    private TripDeed Offer(EvseId evse, bool isOffered) => new(
        world.Transaction(evse.Company, new SetEvseAvailability(
            evse,
            isOffered ? Availability.Available : Availability.OutOfOrder,
            LedgerWorld.Start.Plus(TimeSpan.FromDays(9)))),
        () => plain.Offer($"{evse}", isOffered));

    private TripDeed Answer(PlainTrip trip, int leg, int word)
    {
        CompanyId sender = Sender(trip.Legs[leg - 1].Owner, word);
        bool accepts = word < 9;
        return new TripDeed(
            world.Transaction(
                sender, new AnswerLeg(IdOf(trip, leg), accepts ? null : RefusalReason.Occupied)),
            () => plain.Answer(trip, leg, $"{sender}", accepts));
    }

    private TripDeed Cancel(PlainTrip trip, int leg, int word)
    {
        CompanyId sender = Sender(trip.Home, word);
        return new TripDeed(
            world.Transaction(
                sender,
                new CancelTrip(new TripId(Digest.Parse(trip.Name)), leg == 0 ? null : leg)),
            () => plain.Cancel(trip, leg, $"{sender}"));
    }

    private TripDeed Extend(PlainTrip trip, int leg, int word)
    {
        CompanyId sender = Sender(trip.Home, word);
        long until = trip.Legs[leg - 1].Until + (5 * word * MinuteMs);
        return new TripDeed(
            world.Transaction(sender, new ExtendLeg(
                IdOf(trip, leg), new Timestamp(until), EnergyWh,
                new Money(CapCents, Currency.Brl))),
            () => plain.Extend(trip, leg, $"{sender}", until));
    }

    private TripDeed Snooze(PlainTrip trip, int minutes, int word)
    {
        CompanyId sender = Sender(trip.Home, word);
        Timestamp until = Now.Plus(TimeSpan.FromMinutes(minutes));
        return new TripDeed(
            world.Transaction(sender, new SnoozeTrip(new TripId(Digest.Parse(trip.Name)), until)),
            () => plain.Snooze(trip, until.UnixMs, $"{sender}"));
    }

    private TripDeed Break(PlainTrip trip, int leg, int word)
    {
        CompanyId sender = Sender(trip.Legs[leg - 1].Owner, word);
        bool nobodyCame = word >= 8;
        LegBreak said = new(
            IdOf(trip, leg), EvseId.Parse(trip.Legs[leg - 1].Evse),
            nobodyCame ? BreakReason.NotUsed : BreakReason.Faulted, Now);
        return new TripDeed(
            world.Transaction(sender, new BreakLeg(said, null)),
            () => nobodyCame
                ? plain.Free(trip, leg, $"{sender}")
                : plain.Break(trip, leg, $"{sender}"));
    }

    private TripDeed Charge(PlainTrip trip, int leg, int word)
    {
        CompanyId sender = Sender(trip.Legs[leg - 1].Owner, word);
        EvseId evse = EvseId.Parse(trip.Legs[leg - 1].Evse);
        SessionId session = new(IdOf(trip, leg), 1);
        Timestamp at = Now;
        if (trip.Legs[leg - 1].State != LegState.Charging)
        {
            SessionStart start = new(session, evse, s_secret, at, 0);
            return new TripDeed(
                world.Transaction(sender, new StartSession(
                    start, SignedBy(evse, start.SignedMessage(world.State.Network)))),
                () => plain.Start(trip, leg, $"{sender}", at.UnixMs));
        }

        long kwh = word * KwhPerWord;
        SessionEnd end = new(session, 1, at, 1_000 * kwh, EndReason.Driver);
        return new TripDeed(
            world.Transaction(sender, new EndSession(
                end, SignedBy(evse, end.SignedMessage(world.State.Network)))),
            () => plain.End(trip, leg, $"{sender}", at.UnixMs, kwh * CentsPerKwh));
    }

    private static byte[] SignedBy(EvseId evse, byte[] message) =>
        LedgerWorld.Sign(LedgerWorld.StationKey(evse), message);

    private static LegId IdOf(PlainTrip trip, int leg) =>
        new(new TripId(Digest.Parse(trip.Name)), leg);

    private static CompanyId Sender(string allowed, int word) =>
        word == 0 ? LedgerWorld.A : CompanyId.Parse(allowed);
}
