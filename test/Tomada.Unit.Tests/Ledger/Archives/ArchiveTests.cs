using Tomada.Ledger.Tests.AdHoc;
using Tomada.Ledger.Tests.Charging;
using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Archives;

/// <summary>Finished records leave the state, and return only with a proof.</summary>
public class ArchiveTests
{
    private readonly LedgerWorld _world = WithStations(Rules.Default with { ArchiveThreshold = 0 });

    [Fact]
    public void An_archived_cdr_is_netted_and_counts_as_debt_until_then()
    {
        SessionId id = _world.Owes(A, B, 4_000);
        Tick();

        Assert.Empty(_world.State.Cdrs);
        Assert.Empty(_world.State.Of(Tables.Reports));
        Assert.Equal(4_000, Assert.Single(_world.State.Of(Tables.Debts)).Value);
        Assert.Equal(id.Leg.Trip, Prove(id).Id);
        Assert.Equal(["aaa>bbb 4000"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void Records_stay_until_more_than_the_threshold_wait()
    {
        _world.Vote(rules => rules with { ArchiveThreshold = 2 });
        _world.Owes(A, B, 100);
        _world.Owes(A, B, 200);
        Tick();
        Assert.Equal(2, _world.State.Cdrs.Count);

        _world.Owes(A, B, 300);
        Tick();
        Assert.Equal(3, Assert.Single(_world.State.Of(Tables.Archive)).Value.Count);
    }

    [Fact]
    public void An_archived_voucher_cannot_be_billed_again()
    {
        AdHocSession session = new(_world);
        session.ReportAndAccept();
        Tick();
        ReportCharge raised = session.With(session.Voucher with { Cap = Brl(9_000) });

        Assert.Equal(ReasonCode.RecordArchived, _world.ReasonOf(B, session.Report));
        Assert.Equal(ReasonCode.RecordArchived, _world.ReasonOf(B, raised));
        _world.Apply(B, Prove(session.Id));
        Assert.Equal(ReasonCode.VoucherUsed, _world.ReasonOf(B, raised));
    }

    [Fact]
    public void A_wrong_proof_changes_nothing()
    {
        _world.Vote(rules => rules with { ArchiveThreshold = 2 });
        SessionId[] ids = [.. Enumerable.Range(1, 3).Select(x => _world.Owes(A, B, 100 * x))];
        Tick();
        RestoreRecord right = Prove(ids[0]);
        ArchivedRecord record = ArchivedRecord.Codec.Decode(right.Record);
        byte[] dearer = ArchivedRecord.Codec.Encode(
            record with { Cdrs = [record.Cdrs[0] with { Total = Brl(900) }] });
        RestoreRecord[] wrong =
        [
            right with { Record = dearer },
            right with { Record = [1, 2, 3] },
            right with { Position = 1 },
            right with { Position = 3 },
            right with { Path = right.Path[1..] },
            right with { Id = ids[1].Leg.Trip },
        ];

        Assert.All(
            wrong, each => Assert.Equal(ReasonCode.ArchiveProofWrong, _world.ReasonOf(B, each)));
        Assert.Equal(ReasonCode.BatchUnknown, _world.ReasonOf(B, right with { Batch = 2 }));
        Assert.Empty(_world.State.Cdrs);
        Assert.Empty(_world.State.Of(Tables.Archive)[1].Restored);
    }

    [Fact]
    public void An_outdated_version_cannot_return_after_a_credit()
    {
        SessionId id = _world.Owes(A, B, 4_000);
        Tick();
        RestoreRecord old = Prove(id);
        _world.Apply(B, old);
        _world.Apply(B, new CreditCdr(id, Brl(1_500)));
        Tick(minutes: 9);
        Assert.NotEmpty(_world.State.Cdrs);
        Tick(minutes: 2);

        Assert.Empty(_world.State.Cdrs);
        Assert.Equal(ReasonCode.RestoredBefore, _world.ReasonOf(B, old));
        Assert.Equal(2, Prove(id).Batch);
        Assert.Equal(["aaa>bbb 1500"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_record_can_be_restored_in_any_order_with_its_dispute_and_its_cut_off()
    {
        HashSet<string> orders = [];
        for (int first = 0; first < 12; first++)
        {
            ArchiveTests test = new();
            LedgerWorld world = test._world;
            SessionId id = world.Owes(A, B, 4_000 + first);
            Array.ForEach(new int[1 + first], _ => test.Tick());
            AppliedBlock block = world.Append(
                world.Transaction(B, test.Prove(id)),
                world.Transaction(A, new DisputeCdr(id, DisputeReason.LessEnergy, default, Brl(0))),
                world.Transaction(C, new ClosePeriod(1)));

            orders.Add(string.Concat(block.Transactions.Select(x => x?.Content.Company.Value[3])));
            Assert.Equal([$"aaa>bbb {4_000 + first}"], world.Due(1));
        }

        Assert.True(orders.Count >= 3, string.Join(' ', orders));
    }

    [Fact]
    public void A_similar_id_delays_a_report_only_until_the_other_record_is_restored()
    {
        SessionId other = _world.Owes(A, C, 700);
        Tick();
        AdHocSession session = new(_world);

        // Finding such an ID takes 2^47 tries, so its entry is written directly.
        Working state = new(_world.State, _world.State.Time);
        Assert.True(ArchivedIds.TryAdd(state, session.Id.Leg.Trip, new ArchivePlace(1, 0)));
        Assert.NotNull(RestoreRules.RefuseArchived(state, session.Report));
        Outcome restored = RestoreRules.Apply(state, new(default, B, Verify), Prove(other));

        Assert.True(restored.IsApplied);
        Assert.Null(RestoreRules.RefuseArchived(state, session.Report));
    }

    [Fact]
    public void Ids_are_found_in_every_group_of_batches_and_others_are_not()
    {
        Working state = new(_world.State, _world.State.Time);
        ArchivePlace[] places =
            [.. Enumerable.Range(4_000, 5_000).Select(x => new ArchivePlace(x, x % 256))];
        foreach (ArchivePlace place in places)
        {
            state.Of(Tables.Archive).Put(place.Batch, new(256, default, default, [], []));
            state.Of(Tables.NewestBatch).Put(Tables.OnlyRow, place.Batch);
            Assert.True(ArchivedIds.TryAdd(state, IdOf(place.Batch), place));
        }

        Assert.All(places, x => Assert.Equal([x], ArchivedIds.Find(state, IdOf(x.Batch))));
        Assert.All(places, x => Assert.Empty(ArchivedIds.Find(state, IdOf(-x.Batch))));

        static TripId IdOf(int number) => new(Digest.Of(Secret(number)));
    }

    [Fact]
    public void A_batch_keeps_its_tariff_evse_and_period_until_it_expires()
    {
        Plug plug = _world.Accepted(A, B, slot: 0);
        Tick(minutes: 120);
        Assert.Empty(_world.State.Trips);
        _world.Apply(B, new WithdrawEvse(Evse(B)));
        int period = _world.CloseOpen();
        _world.Apply(B, new ConfirmPayment(period, 1, default));
        Tick(minutes: 6 * 24 * 60);
        Assert.Contains(Evse(B), _world.State.Evses.Keys);
        Assert.NotEmpty(Archive.Find(_world.State, plug.Id.Leg.Trip));

        Tick(minutes: 24 * 60);
        Tick();
        Assert.Empty(_world.State.Of(Tables.Archive));
        Assert.Empty(_world.State.Of(Tables.ArchivedTariffs));
        Assert.DoesNotContain(Evse(B), _world.State.Evses.Keys);
        Assert.DoesNotContain(period, _world.State.Periods.Keys);
    }

    [Fact]
    public void A_record_whose_time_is_over_does_not_return_although_its_batch_stays()
    {
        _world.Vote(rules => rules with { ArchiveThreshold = 1 });
        SessionId old = _world.Owes(A, B, 100);
        _world.CloseOpen();
        _world.PassDays(30);
        _world.Owes(A, B, 200);
        Tick();
        _world.PassDays(10);
        _world.Apply(B, Prove(old));

        Assert.Empty(_world.State.Cdrs);
        Assert.Equal(ReasonCode.NothingToCredit, _world.ReasonOf(B, new CreditCdr(old)));
    }

    [Fact]
    public void A_view_shows_an_archived_record_and_changes_nothing()
    {
        SessionId id = _world.Owes(A, B, 4_000);
        Tick();
        (ArchivePlace, ArchivedRecord)[] records =
            [(new(1, 0), ArchivedRecord.Codec.Decode(Prove(id).Record))];

        Assert.True(DisputeOffer.Stands(Archive.View(_world.State, records), A, id, Currency.Brl));
        Assert.False(DisputeOffer.Stands(_world.State, A, id, Currency.Brl));
    }

    [Fact]
    public void A_canceled_trip_stays_for_an_hour_and_a_late_answer_to_it_is_passed_over()
    {
        LegId leg = new(_world.Confirm(A, Leg(Evse(B), slot: 10)), 1);
        Tick(minutes: 120);
        _world.Apply(A, new CancelTrip(leg.Trip));
        Tick(minutes: 59);
        Assert.NotEmpty(_world.State.Trips);
        Tick(minutes: 2);

        Assert.Empty(_world.State.Trips);
        Assert.Equal([new LegPassedOver(leg)], _world.Apply(B, new AcceptLegs([leg])).Effects);
    }

    [Fact]
    public void Edition_3_has_no_threshold() => Assert.False(new Edition(3).Reads(
        new SetRules(Rules.Default with { Edition = 3, ArchiveThreshold = 0 })));

    private void Tick(int minutes = 1) => _world.AppendAt(
        _world.State.Time.Plus(TimeSpan.FromMinutes(minutes)));

    private RestoreRecord Prove(SessionId id)
    {
        ArchivePlace place = Assert.Single(Archive.Find(_world.State, id.Leg.Trip));
        return _world.Blocks.Select(block => block.Retired.Batch)
            .Single(batch => batch?.Number == place.Batch)!.Prove(place.Position);
    }
}
