using Tomada.Ledger.Tests.AdHoc;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A dispute delays only the disputed amount, and silence respects the ledger.</summary>
public class UndisputedPartTests
{
    private readonly LedgerWorld _world = OfFive();

    [Theory]
    [InlineData(true, false, "aaa>bbb 1000", null)]
    [InlineData(true, true, "aaa>bbb 1000", "bbb>aaa 100")]
    [InlineData(false, false, "aaa>bbb 900", "aaa>bbb 100")]
    [InlineData(false, true, "aaa>bbb 900", null)]
    public void A_dispute_over_the_cut_off_moves_only_the_difference(
        bool wasAccepted, bool isCredited, string first, string? second)
    {
        SessionId id = _world.Owes(A, B, 1_000, wasAccepted);
        _world.Apply(A, Dispute(id, 900));

        Assert.Equal([first], _world.Due(_world.CloseOpen()));
        _world.Apply(isCredited ? B : A, isCredited ? new CreditCdr(id) : new WithdrawDispute(id));
        Assert.Equal(second, _world.Due(_world.CloseOpen()).SingleOrDefault());
        Assert.Equal(isCredited ? null : 1, ConductRules.Of(_world.State, A).FailedDisputes);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_failed_dispute_uses_credit_once(bool wasAccepted)
    {
        SessionId id = _world.Owes(A, B, 1_000, wasAccepted);
        _world.Apply(A, Dispute(id, 900));
        int first = _world.CloseOpen();

        _world.Apply(A, new WithdrawDispute(id));

        Assert.Equal((1_000, 0), Used());
        _world.Apply(B, new ConfirmPayment(first, 1, Digest.Zero));
        Assert.Equal((wasAccepted ? 0 : 100, 0), Used());
        _world.CloseOpen();
        Assert.Equal((wasAccepted ? 0 : 100, 0), Used());

        (long, long) Used() => (Owed(A, B), Owed(B, A));

        long Owed(CompanyId debtor, CompanyId creditor) =>
            CreditRules.OwedIn(_world.State, new DebtId(new(creditor, debtor), Currency.Brl));
    }

    [Fact]
    public void Admitting_more_after_the_cut_off_nets_the_increase()
    {
        SessionId id = _world.Owes(A, B, 1_000, accepts: false);
        _world.Apply(A, Dispute(id, 300));
        _world.CloseOpen();
        _world.Apply(A, Dispute(id, 700));

        Assert.Equal(["aaa>bbb 400"], _world.Due(_world.CloseOpen()));
        _world.Apply(B, new CreditCdr(id, Brl(100)));
        Assert.Equal(["bbb>aaa 600"], _world.Due(_world.CloseOpen()));
        Assert.Equal(
            [(1, null, 300), (2, null, 400), (3, 2, 600)],
            _world.State.Of(Tables.Disputes)[id].Parts()
                .Select(each => (each.SettledIn!.Value, each.Corrects, each.Claim.Amount.Amount)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Impossible_energy_is_credited_by_silence_also_in_a_flood(bool upholds)
    {
        SessionId[] ids = [.. Enumerable.Range(0, 21).Select(_ => Impossible())];
        foreach (SessionId id in ids)
        {
            _world.Apply(A, EnergyCheck.DisputeOf(_world.State, _world.State.Cdrs[id], 150_000)!);
            if (upholds)
            {
                _world.Apply(B, new UpholdCdr(id, Digest.Zero));
            }
        }

        _world.PassDays(3);
        _world.Drain();

        // 150 kW for an hour and 10 s, plus 10% and 1 kWh, at 2.00.
        Assert.Equal([$"aaa>bbb {21 * 33_292}"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void Without_votes_a_debtor_that_admits_too_little_owes_the_plausible_amount()
    {
        SessionId id = Impossible();
        _world.Apply(A, Dispute(id, 0));
        _world.Apply(B, new UpholdCdr(id, Digest.Zero));
        _world.PassDays(3);

        Assert.Equal(["aaa>bbb 33292"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void Lowering_an_EVSE_s_power_afterwards_proves_no_dispute()
    {
        SessionId id = _world.Owes(A, B, 20_000);
        PutEvse evse = Plug(Evse(B));
        Connector slow = evse.Connectors[0] with { MaxPowerW = 22_000 };
        _world.Apply(B, evse with { Connectors = [slow] });

        _world.Apply(A, Dispute(id, 0));

        Assert.Null(_world.State.Of(Tables.Disputes)[id].Plausible);
    }

    [Fact]
    public void Waiting_refunds_and_a_withdrawal_keep_no_other_claim_out_of_a_period()
    {
        AdHocSession session = new(_world);
        ReportCharge[] reports =
        [
            .. Enumerable.Range(0, 2 * ClearingLimits.NettingScanMax).Select(i =>
                session.With(session.Voucher with { Id = Digest.Of(Secret(i)) })),
        ];
        _world.SubmitAll(B, reports.Select(each => each with { Most = Brl(1) }));
        _world.PassDays(3);
        _world.Drain();
        _world.CloseOpen();
        _world.SubmitAll(B, reports.Select(each => each with { Attempt = 2, Replaces = true }));
        SessionId[] others = [.. Enumerable.Range(0, 8).Select(_ => _world.Owes(C, B, 100))];
        _world.SubmitAll(C, others.Select(id => Dispute(id, 0)));

        int period = _world.CloseOpen();

        Assert.Equal(
            ReasonCode.PeriodStillNetted, _world.ReasonOf(C, new WithdrawDispute(others.Max())));
        _world.Drain();
        Assert.Equal(["ccc>bbb 800"], _world.Due(period));
    }

    [Fact]
    public void Withdrawing_most_of_a_flood_does_not_win_the_rest()
    {
        SessionId[] ids = [.. Enumerable.Range(0, 21).Select(_ => _world.Owes(A, B, 100))];
        _world.SubmitAll(A, ids.Select(id => Dispute(id, 0)));
        _world.SubmitAll(A, ids.Skip(1).Select(id => new WithdrawDispute(id)));

        _world.PassDays(3);

        Assert.Equal(DisputeState.AwaitsVotes, _world.State.Of(Tables.Disputes)[ids[0]].State);
        _world.PassDays(3);
        Assert.Empty(_world.State.Of(Tables.DisputeFloods));
    }

    private static DisputeCdr Dispute(SessionId id, long admitted) =>
        new(id, DisputeReason.WrongPrice, Digest.Zero, Brl(admitted));

    /// <summary>400 kWh in an hour, at an EVSE of 150 kW.</summary>
    private SessionId Impossible() => _world.Owes(A, B, 80_000, accepts: false);
}
