using Tomada.Lab.Bench.Sessions;

namespace Tomada.Tidy.Tests;

/// <summary>Checks that <c>tomada bench sessions</c> notices a wrong total.</summary>
public class SessionTotalsTests
{
    private static readonly SessionTotal s_card = new(SessionKind.Ocpp, 443, 93);
    private static readonly SessionTotal s_backend = new(SessionKind.Ocpi, 671, 134);

    private readonly SessionTotals _totals = new();

    public SessionTotalsTests()
    {
        _totals.Expect(SessionKind.Ocpp, 443);
        _totals.Expect(SessionKind.Ocpi, 671);
    }

    [Fact]
    public void The_right_CDRs_pass_in_any_order() =>
        Assert.Empty(_totals.Compare([s_backend, s_card]));

    [Fact]
    public void A_lost_session_is_reported() =>
        Assert.Equal(["Missing CDR: Ocpp, 443 Wh, 93 cents"], _totals.Compare([s_backend]));

    [Fact]
    public void A_session_that_is_billed_twice_is_reported() => Assert.Equal(
        ["Unexpected CDR: Ocpp, 443 Wh, 93 cents"], _totals.Compare([s_card, s_backend, s_card]));

    [Fact]
    public void A_lost_Wh_is_reported_although_the_price_is_right() =>
        Assert.NotEmpty(_totals.Compare([s_card, s_backend with { EnergyWh = 670 }]));

    [Fact]
    public void Two_errors_of_a_cent_do_not_cancel_each_other() => Assert.NotEmpty(
        _totals.Compare([s_card with { Cents = 94 }, s_backend with { Cents = 133 }]));
}
