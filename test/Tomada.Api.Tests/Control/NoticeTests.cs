using Tomada.Ledger;
using Tomada.Node.Control;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Api.Tests.Control;

/// <summary>Each company gets a notice for exactly what waits for it.</summary>
public sealed class NoticeTests
{
    private readonly AdHocBilling _billing =
        new(OfFive(Rules.Default with { PaymentMs = 5 * 86_400_000L }));

    private readonly Dictionary<CompanyId, DutyWatch> _watches =
        Companies.ToDictionary(each => each, each => new DutyWatch(each));

    private LedgerState State => _billing.World.State;

    [Fact]
    public void A_CDR_and_its_dispute_wait_for_one_company_after_another()
    {
        SessionId id = _billing.Bill(A, B, accepts: false).Session;
        Assert.Empty(List());
        Assert.Equal(["br-aaa cdr-unaccepted"], ListLater());

        _billing.Apply(A, AdHocBilling.Dispute(id, 0));
        Assert.Empty(List());
        Assert.Equal(["br-bbb dispute-waiting"], ListLater());

        _billing.Apply(B, new UpholdCdr(id, Digest.Zero));
        Assert.Equal(["br-ccc vote-waiting"], ListLater());

        _billing.Apply(C, new VoteDispute(id, Upholds: true));
        Assert.Empty(List());
    }

    [Fact]
    public void A_reported_payment_waits_for_its_creditor_and_then_for_the_judges()
    {
        _billing.Bill(A, B);
        _billing.Close(pays: false);
        Assert.Empty(ListLater());

        _billing.Apply(A, new ReportPayment(1, 1, Digest.Zero));
        Assert.Equal(["br-bbb payment-unconfirmed"], ListLater());

        _billing.Apply(B, new DenyPayment(1, 1, Digest.Zero));
        Assert.Equal(["br-ccc vote-waiting"], ListLater());

        _billing.Apply(C, new VotePayment(1, 1, IsPaid: true));
        Assert.Empty(List());
    }

    [Theory]
    [InlineData(2, "--period 30d")]
    [InlineData(3, "--calendar-months UTC")]
    [InlineData(4, "--month-end on")]
    public void A_real_network_gets_the_command_for_its_missing_rules(int edition, string option)
    {
        Rules rules = Rules.Default with { Edition = edition };

        Assert.Contains(
            $"'tomada company set-rules {option} --payment-time 14d'",
            Assert.Single(RulesWatch.Check(Empty(rules, simulated: false).State)).Message);
        Assert.Empty(RulesWatch.Check(Empty(rules).State));
    }

    [Fact]
    public void A_new_network_has_all_rules() => Assert.Empty(RulesWatch.Check(
        Empty(Rules.ForNewNetwork(isSimulated: false), simulated: false).State));

    private string[] ListLater()
    {
        _billing.Pass(TimeSpan.FromMinutes(10));
        return List();
    }

    private string[] List() =>
    [
        .. from company in Companies
           from each in _watches[company].Check(State, State.Time)
           select $"{company} {each.Code}",
    ];
}
