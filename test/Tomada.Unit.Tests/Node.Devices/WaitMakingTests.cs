using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>A trip asks with all its choices in one transaction, which has a limit.</summary>
public sealed class WaitMakingTests
{
    private const long LastMs = 253_402_300_799_999;

    private static readonly LedgerState s_state = LedgerWorld.WithStations().State;

    private static readonly ImmutableArray<LegBody> s_legs =
    [
        .. Enumerable.Range(1, LegId.NumberMax).Select(slot => new LegBody(
            LedgerWorld.Evse(LedgerWorld.B), LedgerWorld.Slot(slot), 1_000)),
    ];

    [Fact]
    public void As_many_legs_as_may_wait_fit_with_the_longest_names_and_largest_numbers()
    {
        Digest digest = new([.. Enumerable.Repeat((byte)255, 32)]);
        LegRequest leg = new(
            new EvseId(LedgerWorld.B, new string('e', 40)),
            new TimeWindow(new Timestamp(LastMs - 1), new Timestamp(LastMs)),
            LedgerLimits.EnergyWhMax, digest, new Money(Money.AmountMax, Currency.Parse("BRL")),
            digest, LedgerLimits.ConnectorsMax);
        ImmutableArray<LegRequest> legs = [.. Enumerable.Repeat(leg, LegId.NumberMax)];
        int others = (EmspLimits.WaitingLegsMax / legs.Length) - 1;
        Transaction asked = new(
            digest, LedgerWorld.A, LedgerLimits.LaneMax, LedgerLimits.NumberMax,
            new Timestamp(LastMs),
            new ProposeTrip(
                digest, PriorityClass.Flexible, DeviceLimits.DecideWithinMaxMs, legs,
                new TripId(digest),
                new WaitRequest(
                    new Timestamp(LastMs), [.. Enumerable.Repeat(legs, others)]),
                LegId.NumberMax));

        Assert.InRange(
            SignedTransaction.Sign(asked, _ => new byte[64]).Bytes.Length,
            LedgerLimits.TransactionBytesMax * 3 / 4, LedgerLimits.TransactionBytesMax);
    }

    [Fact]
    public void A_long_trip_has_fewer_choices_and_who_brings_more_is_told_how_many()
    {
        ReserveRequest request = new(
            s_legs,
            Wait: new WaitBody(Others: [.. Enumerable.Repeat(new ChoiceBody(s_legs), 11)]));

        (ReplyCode Code, string Why)? refusal = WaitMaking.Refuse(s_state, request);

        Assert.Equal(ReplyCode.Invalid, refusal?.Code);
        Assert.Equal(
            "body.wait.others: 11 items; the limit for a trip with 16 legs is 10", refusal?.Why);
    }

    [Fact]
    public void Later_hours_are_asked_for_in_as_many_steps_as_there_is_room_for()
    {
        ImmutableArray<byte[]> secrets = [.. s_legs.Select(_ => new byte[32])];
        WaitBody hours = new(LaterMs: 3 * 60 * 60_000);

        Assert.Equal(10, Choices(s_legs, secrets, hours));
        Assert.Equal(LedgerLimits.ChoicesMax, Choices(s_legs[..1], secrets, hours));
    }

    private static int? Choices(
        ImmutableArray<LegBody> legs, ImmutableArray<byte[]> secrets, WaitBody wait) =>
        WaitMaking.Make(
            s_state, s_state.Time, new ReserveRequest(legs, Wait: wait), secrets)?.Others.Length;
}
