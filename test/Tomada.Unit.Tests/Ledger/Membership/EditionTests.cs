using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Membership;

public class EditionTests
{
    private static readonly Rules s_first = Rules.Default with { Edition = null };

    private readonly LedgerWorld _world = LedgerWorld.WithStations(s_first);

    [Fact]
    public void A_quorum_raises_the_edition_and_the_next_block_follows_it()
    {
        Rules next = s_first with { Version = 2, Edition = 2 };
        _world.Submit(LedgerWorld.A, new SetRules(next));
        Assert.Equal(Edition.First, _world.State.Edition);

        AppliedBlock raising = _world.Append(
            _world.Transaction(LedgerWorld.B, new SetRules(next)),
            _world.Transaction(LedgerWorld.C, new ClosePeriod(7)));
        TransactionEntry after = _world.Submit(LedgerWorld.C, new ClosePeriod(7));

        Outcome inIt = raising.Entries.OfType<TransactionEntry>()
            .Single(entry => !entry.Outcome.IsApplied).Outcome;
        Assert.Equal(("period: 7 is not on the ledger", null), (inIt.Text, inIt.Reason));
        Assert.Null(after.Outcome.Text);
        Assert.Equal(ReasonCode.PeriodUnknown, after.Outcome.Reason?.Code);
        Assert.Equal(inIt.Detail, after.Outcome.Detail);
    }

    [Fact]
    public void What_members_of_edition_1_cannot_read_enters_none_of_its_blocks()
    {
        EvseId evse = LedgerWorld.Evse(LedgerWorld.B);
        PutEvse plugs = LedgerWorld.Plug(evse);
        SessionId session = new(new LegId(new TripId(Digest.Zero), 1), 1);
        Body[] later =
        [
            new WithdrawEvse(evse),
            new WithdrawTariff(plugs.Tariff),
            new WithdrawLocation(plugs.Location),
            LedgerWorld.Site(LedgerWorld.B) with { Hours = new OpenHours([], [], []) },
            plugs with { Connectors = [plugs.Connectors[0] with { Tariff = plugs.Tariff }] },
            LedgerWorld.Trip(LedgerWorld.Leg(evse, 0) with { Connector = 1 }),
            LedgerWorld.Trip(LedgerWorld.Leg(evse, 0)) with
            {
                Wait = new WaitRequest(LedgerWorld.Start, []),
            },
            LedgerWorld.Trip(LedgerWorld.Leg(evse, 0)) with { ReplacedLeg = 1 },
            new SnoozeTrip(new TripId(Digest.Zero), LedgerWorld.Start),
            new AcceptLegs([new LegId(new TripId(Digest.Zero), 1)]),
            new ExtendLeg(
                new LegId(new TripId(Digest.Zero), 1), LedgerWorld.Start, 1,
                new Money(1, Currency.Brl)),
            new SetCreditLimit(LedgerWorld.A, Currency.Brl, 1),
            new SetRules(s_first with { Version = 2, PeriodMs = 60_000 }),
            new SetRules(s_first with { Version = 2, PaymentMs = 60_000 }),
            new DisputeCdr(
                session, DisputeReason.LessTime, Digest.Zero, new Money(0, Currency.Brl)),
            new WithdrawDispute(session),
            new CreditCdr(session),
            new UpholdCdr(session, Digest.Zero),
            new VoteDispute(session, true),
            new PublishPage(null),
            new DenyPayment(1, 1, Digest.Zero),
            new VotePayment(1, 1, true),
            new BreakLeg(
                new LegBreak(
                    new LegId(new TripId(Digest.Zero), 1), evse, BreakReason.NotUsed,
                    LedgerWorld.Start),
                null),
        ];
        Assert.All(later, body => Assert.Empty(
            _world.Append(_world.Transaction(LedgerWorld.B, body)).Entries));

        Rules next = s_first with { Version = 2, Edition = 2 };
        _world.Submit(LedgerWorld.A, new SetRules(next));
        _world.Submit(LedgerWorld.B, new SetRules(next));
        Assert.All(later, body => Assert.NotEmpty(
            _world.Append(_world.Transaction(LedgerWorld.B, body)).Entries));
    }

    [Fact]
    public void This_program_carries_the_time_zones_of_every_edition() => Assert.All(
        Enumerable.Range(1, Edition.Newest.Number).SelectMany(n => new Edition(n).TimeZones),
        version => Assert.True(ZoneData.Has(version), version));

    [Fact]
    public void Editions_are_raised_one_by_one_and_never_lowered()
    {
        SignedTransaction skipping = _world.Transaction(
            LedgerWorld.A, new SetRules(s_first with { Version = 2, Edition = 3 }));
        Assert.Empty(_world.Append(skipping).Entries);
        string? why = Admission.Refuse(
            _world.State, skipping, _world.State.Time, LedgerWorld.Verify);
        Assert.StartsWith("body: ", why, StringComparison.Ordinal);
        Rules second = s_first with { Version = 2, Edition = 2 };
        _world.Submit(LedgerWorld.A, new SetRules(second));
        _world.Submit(LedgerWorld.B, new SetRules(second));
        Assert.Equal(new Edition(2), _world.State.Edition);
        Assert.Equal(
            ReasonCode.EditionSkipped,
            _world.Submit(
                LedgerWorld.A,
                new SetRules(second with { Version = 3, Edition = 4 })).Outcome.Reason?.Code);

        // Who knows of no edition asks for other rules and leaves it as it is.
        Rules older = s_first with { Version = 3, LeadMs = 60_000 };
        _world.Submit(LedgerWorld.A, new SetRules(older));
        _world.Submit(LedgerWorld.B, new SetRules(older));
        Assert.Equal(older with { Edition = 2 }, _world.State.Rules);
    }
}
