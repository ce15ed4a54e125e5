using System.Collections.Immutable;
using Tomada.Cli.Audit;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit.Tests.Trails;

/// <summary>A settlement is told with all its claims, and they come to what is paid.</summary>
public sealed class SettlementTrailTests : IDisposable
{
    private static readonly CompanyId s_a = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_b = CompanyId.Parse("br-bbb");

    private readonly TestMirror _mirror = TestMirror.Of(Chains.Trip);

    public void Dispose() => _mirror.Dispose();

    [Fact]
    public void A_settlement_has_its_claims_each_proven_and_its_payments()
    {
        SettlementReport found = Follow(1);
        Assert.Empty(found.Report.Findings);
        Assert.NotEmpty(found.Claims);
        Assert.Equal(
            found.Period!.Positions,
            Netting.Positions(
                found.Claims.Select(each => each.Claim).Where(claim => claim.MovesMoney)));
        Assert.All(found.Claims, each => Assert.Equal(each.Index, each.Receipt!.Index));
        Assert.All(found.Claims, each => Assert.Contains(
            EffectsOf(each.Receipt!.Extra!),
            effect => effect is CdrIssued issued && issued.Cdr.Session == each.Cdr?.Session));
        Assert.NotEmpty(found.Payments);
        Assert.All(found.Payments, each => Assert.True(each.ReportedAt < each.ConfirmedAt));
    }

    [Fact]
    public void A_period_that_was_not_closed_is_missing() => Assert.Equal(
        FindingClass.Missing, (FindingClass)Follow(900).Report.ExitCode);

    [Fact]
    public void A_spoiled_entry_is_found()
    {
        string bundle = _mirror.Files()
            .First(each => each.Contains("tile/entries/", StringComparison.Ordinal));
        byte[] bytes = File.ReadAllBytes(bundle);
        bytes[^9] ^= 1;
        File.WriteAllBytes(bundle, bytes);
        Assert.NotEmpty(Follow(1).Report.Findings);
    }

    [Fact]
    public void The_story_adds_up_in_words()
    {
        SettlementReport told = new(
            new FindingList().ToReport(),
            new Period(
                3, PeriodState.Closed, new Timestamp(0), new Timestamp(1),
                [new Position(s_a, Brl(-1_500)), new Position(s_b, Brl(1_500))], []),
            90,
            [Charge(s_a, s_b, 2_000, 71), Charge(s_b, s_a, 500, 72), Charge(s_a, s_a, 300, 73)],
            [
                new SettledPayment(
                    new Payment(1, s_a, s_b, Brl(1_500), PaymentState.Instructed, null), 95, null),
            ]);
        string[] english = [.. SettlementStory.Tell(told, Language.English)];
        Assert.Contains("br-aaa owes br-bbb 20.00 BRL:", english);
        Assert.Contains(english, each => each.StartsWith(
            "  5.00 BRL for 20.000 kWh at br-aaa/dc-1 (entry 72)\n    session ",
            StringComparison.Ordinal) && each.EndsWith("/1/1", StringComparison.Ordinal));
        Assert.Contains(
            "Drivers of br-aaa charged at its own stations for 3.00 BRL, which needs no payment:",
            english);
        Assert.Contains(
            "br-aaa is owed 5.00 BRL and owes 20.00 BRL, so it pays 15.00 BRL.", english);
        Assert.Equal(
            "br-aaa pays br-bbb 15.00 BRL: reported in entry 95, not confirmed yet.", english[^1]);
        Assert.Equal(
            "br-aaa paga 15.00 BRL a br-bbb: informado na entrada 95, ainda não confirmado.",
            SettlementStory.Tell(told, Language.Portuguese).Last());
        told = told with { Payments = [new(told.Payments[0].Payment, null, ConfirmedAt: 97)] };
        Assert.Equal(
            "br-aaa pays br-bbb 15.00 BRL: confirmed in entry 97, without a report.",
            SettlementStory.Tell(told, Language.English).Last());
        told = told with { Payments = [told.Payments[0] with { WrittenOffAt = 99 }] };
        Assert.Equal(
            "br-aaa pays br-bbb 15.00 BRL: not paid; written off by a quorum in entry 99.",
            SettlementStory.Tell(told, Language.English).Last());
    }

    private static Money Brl(long amount) => new(amount, Currency.Brl);

    private static SettledClaim Charge(CompanyId home, CompanyId owner, long amount, long index)
    {
        Cdr cdr = new(
            new SessionId(new LegId(new TripId(Digest.Of([(byte)index])), 1), 1),
            home,
            new EvseId(owner, "dc-1"),
            Digest.Zero,
            new TimeWindow(new Timestamp(0), new Timestamp(1)),
            20_000,
            [],
            Brl(amount),
            CdrState.Settled,
            new Timestamp(1),
            null,
            3);
        return new SettledClaim(new Claim(home, owner, cdr.Total), cdr, null, null, index, null);
    }

    private static ImmutableArray<Effect> EffectsOf(byte[] entry) =>
        Entry.Codec.Decode(entry) switch
        {
            TransactionEntry each => each.Effects,
            RuleEntry each => each.Effects,
            _ => [],
        };

    private SettlementReport Follow(int period) =>
        SettlementTrail.Follow(_mirror.Folder, period, TestMirror.Verify);
}
