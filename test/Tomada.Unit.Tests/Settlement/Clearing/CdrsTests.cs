using Tomada.Cli.Clearing;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>
/// <c>tomada company cdrs</c>: which are taken, and how a spreadsheet reads them.
/// </summary>
public class CdrsTests
{
    private static readonly CompanyId s_home = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_owner = CompanyId.Parse("br-bbb");

    private static readonly Cdr s_cdr = new(
        SessionId.Parse($"{new string('a', 64)}/1/1"),
        s_home,
        EvseId.Parse("br-bbb/dc-1"),
        Digest.Zero,
        new TimeWindow(
            Timestamp.Parse("2026-12-23T10:00:00.000Z"),
            Timestamp.Parse("2026-12-23T10:30:00.000Z")),
        20_000,
        [],
        new Money(4_180, Currency.Brl),
        CdrState.Settled,
        Timestamp.Parse("2026-12-23T10:30:01.000Z"),
        null,
        3);

    [Fact]
    public void A_row_has_ids_times_and_numbers_that_need_no_quotes() => Assert.Equal(
        "session,home,owner,evse,from,until,energyWh,total,currency,state,period,remaining\r\n"
        + $"{new string('a', 64)}/1/1,br-aaa,br-bbb,br-bbb/dc-1,2026-12-23T10:00:00.000Z,"
        + "2026-12-23T10:30:00.000Z,20000,41.80,BRL,SETTLED,3,41.80\r\n",
        CdrsCommand.Csv([s_cdr], new Dictionary<ChargeId, Dispute>()));

    [Theory]
    [InlineData(DisputeState.Credited, true, "revoked after period 3")]
    [InlineData(DisputeState.Credited, null, "credited after period 3")]
    [InlineData(DisputeState.AwaitsOwner, null, "disputed after period 3")]
    [InlineData(DisputeState.Upheld, null, "settled in 3")]
    public void A_netted_CDR_shows_what_happened_later(
        DisputeState state, bool? isRevoked, string text)
    {
        Dispute dispute = new(
            s_cdr.Session, s_home, s_owner, DisputeReason.OtherSide, Digest.Zero, s_cdr.Total,
            Money.Zero(Currency.Brl), state, s_cdr.IssuedAt, 3, null, [], null, null, isRevoked);
        Assert.Equal(text, CdrsCommand.StateOf(s_cdr, dispute).Text);
    }

    [Fact]
    public void The_sum_leaves_out_a_CDR_that_was_credited_in_full()
    {
        Dictionary<ChargeId, Dispute> none = [];
        Assert.Equal("2 CDRs, 83.60 BRL", CdrsCommand.Summary([s_cdr, s_cdr], none));
        Assert.Equal(
            "2 CDRs, 41.80 BRL after 1 credit",
            CdrsCommand.Summary([s_cdr, s_cdr with { State = CdrState.Credited }], none));
    }

    [Fact]
    public void What_remains_of_a_lowered_CDR_is_shown_summed_and_listed_in_its_period()
    {
        Cdr lowered = s_cdr with { State = CdrState.Credited, SettledIn = null };
        Dispute credit = new(
            s_cdr.Session, s_home, s_owner, DisputeReason.OtherSide, Digest.Zero, s_cdr.Total,
            new Money(2_500, Currency.Brl), DisputeState.Credited, s_cdr.IssuedAt, null, null, [],
            s_cdr.IssuedAt, 3);
        Dispute disputedAgain = credit with
        {
            State = DisputeState.AwaitsOwner,
            Admitted = new Money(1_000, Currency.Brl),
            Lowered = credit.Admitted,
        };
        CdrFilter all = new(null, null, null, null, null, null);

        Assert.Equal("credited, 25.00 BRL remains", CdrsCommand.StateOf(lowered, credit).Text);
        Assert.All([credit, disputedAgain], each => Assert.Equal(
            "1 CDR, 25.00 BRL after 1 credit",
            CdrsCommand.Summary(
                [lowered], new Dictionary<ChargeId, Dispute> { [s_cdr.Session] = each })));
        Assert.EndsWith(
            ",41.80,BRL,CREDITED,3,25.00\r\n",
            CdrsCommand.Csv(
                [lowered], new Dictionary<ChargeId, Dispute> { [s_cdr.Session] = credit }),
            StringComparison.Ordinal);
        Assert.True((all with { Period = 3 }).Takes(lowered, credit));
        Assert.False((all with { Period = 4 }).Takes(lowered, credit));
        Assert.False(
            (all with { Period = 4 }).Takes(s_cdr, credit with { Corrects = 3, SettledIn = 4 }));
    }

    [Theory]
    [InlineData(3, "  br-bbb bills br-aaa 41.80 BRL")]
    [InlineData(4, "  br-bbb bills br-aaa -16.80 BRL")]
    [InlineData(5, null)]
    public void A_period_shows_what_its_invoices_have_despite_later_credits(int period, string? sum)
    {
        Dispute refund = new(
            s_cdr.Session, s_home, s_owner, DisputeReason.OtherSide, Digest.Zero, s_cdr.Total,
            new Money(2_500, Currency.Brl), DisputeState.Credited, s_cdr.IssuedAt, 3, null, [],
            s_cdr.IssuedAt, 4);

        string text = CdrsCommand.Netted(
            [s_cdr], new Dictionary<ChargeId, Dispute> { [s_cdr.Session] = refund }, period);

        Assert.Equal(sum, text.Split('\n').ElementAtOrDefault(1));
    }

    [Fact]
    public void Each_filter_takes_what_it_says()
    {
        CdrFilter all = new(null, null, null, null, null, null);
        CompanyId other = CompanyId.Parse("br-ccc");
        CdrFilter[] taking =
        [
            all, all with { Party = s_home }, all with { With = s_owner }, all with { Period = 3 },
            all with { State = CdrState.Settled }, all with { From = s_cdr.Period.Until },
        ];
        CdrFilter[] leaving =
        [
            all with { Party = other }, all with { With = other }, all with { Period = 2 },
            all with { State = CdrState.Accepted }, all with { Until = s_cdr.Period.Until },
            all with { From = s_cdr.IssuedAt },
        ];
        Assert.All(taking, each => Assert.True(each.Takes(s_cdr)));
        Assert.All(leaving, each => Assert.False(each.Takes(s_cdr)));
    }
}
