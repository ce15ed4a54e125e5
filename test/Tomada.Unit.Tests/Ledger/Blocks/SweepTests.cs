using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Blocks;

/// <summary>What falls due at one time may be more than a block can carry.</summary>
public class SweepTests
{
    // Each ends in an entry of more than 4 kB: together more than a sweep may take.
    private const int Count = 500;

    // From edition 3 on, the limit of steps is reached before the limit of bytes.
    private readonly LedgerWorld _world =
        LedgerWorld.WithStations(Rules.Default with { Edition = 2 });

    [Fact]
    public void What_makes_long_entries_is_swept_by_several_blocks()
    {
        SessionId[] sessions = ChargeForTwoDays();
        Timestamp due = _world.State.NextDeadline!.Value;

        AppliedBlock first = _world.AppendAt(due);
        int swept = first.Entries.Length;
        Assert.InRange(
            first.Block.Entries.SkipLast(1).Sum(entry => entry.Length),
            LedgerLimits.SweepBytesMax,
            LedgerLimits.SweepBytesMax + LedgerLimits.EntryBytesMax);
        Assert.InRange(swept, 1, Count - 1);
        Assert.Equal(due, _world.State.NextDeadline);

        Assert.Equal(Count - swept, _world.Append().Entries.Length);
        Assert.All(
            sessions, id => Assert.Equal(SessionState.Completed, _world.State.Sessions[id].State));
    }

    /// <summary>
    /// Sessions at as many EVSEs that charge for a day and stand for another, whose ends nobody
    /// tells, by a tariff with a price for each 45 minutes of the day.
    /// </summary>
    private SessionId[] ChargeForTwoDays()
    {
        OcpiTariff tariff = new(
            Currency.Brl,
            TaxIncluded.No,
            [.. Enumerable.Range(0, LedgerLimits.TariffElementsMax).Select(PriceFrom)],
            null,
            null,
            LocalClock.Version);
        EvseId[] evses =
            [.. Enumerable.Range(10, Count).Select(i => LedgerWorld.Evse(LedgerWorld.B, i))];
        TimeWindow window = LedgerWorld.Slot(0);
        window = window with { Until = window.From.Plus(TimeSpan.FromDays(2)) };
        LegRequest leg = LedgerWorld.Leg(evses[0], 0, capAmount: 0) with
        {
            Window = window,
            Tariff = tariff.Hash(),
        };

        All([new PutOcpiTariff(LedgerWorld.TariffOf(LedgerWorld.B), tariff)]);
        All(evses.Select(LedgerWorld.Plug));
        All(evses.Select(evse => new SetEvseAvailability(
            evse, Availability.Available, window.Until)));
        ImmutableArray<SignedTransaction> trips =
            All(evses.Select(evse => LedgerWorld.Trip(leg with { Evse = evse })));
        SessionId[] sessions =
            [.. trips.Select(each => new SessionId(new LegId(new TripId(each.Id.Digest), 1), 1))];
        All(sessions.Select(session => new AnswerLeg(session.Leg, null)));

        _world.AppendAt(window.From);
        All(sessions.Select((session, i) => Begin(session, evses[i], window.From)));
        _world.AppendAt(window.Until);
        All(sessions.Select((session, i) =>
            Report(session, evses[i], 1, window.From.Plus(TimeSpan.FromDays(1)))));
        All(sessions.Select((session, i) => Report(session, evses[i], 2, window.Until)));
        return sessions;
    }

    private static OcpiElement PriceFrom(int number) => new(
        [
            new OcpiPrice(PriceDimension.Energy, 1_000_000_000 + number, 100_000, 1),
            new OcpiPrice(PriceDimension.Time, 1_000_000_000 + number, 100_000, 1),
            new OcpiPrice(PriceDimension.ParkingTime, 1_000_000_000 + number, 100_000, 1),
        ],
        new PriceRestrictions
        {
            StartTime = new TimeOnly(0, 0).AddMinutes(45 * number),
            EndTime = new TimeOnly(0, 0).AddMinutes(45 * (number + 1)),
        });

    private StartSession Begin(SessionId session, EvseId evse, Timestamp at)
    {
        SessionStart start = new(session, evse, LedgerWorld.Secret(0), at, 0);
        return new StartSession(start, LedgerWorld.Sign(
            LedgerWorld.StationKey(evse), start.SignedMessage(_world.State.Network)));
    }

    private ReportMeter Report(SessionId session, EvseId evse, int sequence, Timestamp at)
    {
        MeterReading reading = new(session, sequence, at, 100_000);
        return new ReportMeter(reading, LedgerWorld.Sign(
            LedgerWorld.StationKey(evse), reading.SignedMessage(_world.State.Network)));
    }

    /// <summary>All in one block, by their owner; each must be applied.</summary>
    private ImmutableArray<SignedTransaction> All(IEnumerable<Body> bodies)
    {
        ImmutableArray<SignedTransaction> transactions =
            [.. bodies.Select(body => _world.Transaction(LedgerWorld.B, body))];
        AppliedBlock block = _world.Append([.. transactions]);
        Assert.Equal(transactions.Length, block.Entries.Length);
        Assert.All(
            block.Entries.Cast<TransactionEntry>(),
            entry => Assert.Equal(Outcome.Applied, entry.Outcome));
        return transactions;
    }
}
