using System.Collections.Immutable;
using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging.Tests;

/// <summary>Credits of charges that have left the ledger.</summary>
public sealed class ChargeCreditTests
{
    private static readonly AgreementStep s_empty =
        new(CompanyId.Parse("de-bbb"), CompanyId.Parse("de-aaa"), new Timestamp(1));

    private static readonly ChargeId s_id = ChargeId.Parse($"{Digest.Zero}/1/1");
    private static readonly ImmutableArray<TaxPart> s_list = [Part(10_000, 19)];

    [Fact]
    public void Lowering_119_to_83_30_refunds_30_and_its_tax()
    {
        ChargeCredit credit = Credit(s_list, null, 11_900, 8_330);

        Assert.Equal((Eur(3_000), Eur(570)), (credit.Net, credit.Total - credit.Net));
    }

    [Fact]
    public void Credits_and_the_rebate_together_return_exactly_what_the_ledger_has_left() =>
        Gen.Select(
                Gen.Select(Gen.Int[1, 20_000], Gen.Int[0, 27], Part).Array[1, 3],
                Gen.Int[0, PriceRule.Whole], Gen.Int[1, 1_000].Array[1, 8])
            .Sample(
                (parts, share, permilles) =>
                {
                    ImmutableArray<TaxPart> list = [.. parts];
                    PriceRule rule = new(Currency.Eur, null, share, null, share);
                    Money total = Repricing.TotalOf(list);
                    long[] levels =
                    [
                        .. permilles.Select(each => total.Amount * each / 1_000).Append(0)
                            .Distinct().OrderDescending(),
                    ];
                    ChargeCredit[] credits =
                        [.. levels.Zip(levels.Skip(1), (from, to) => Credit(list, rule, from, to))];
                    TaxPart[] returned =
                    [
                        .. Repricing.Rebate(rule, list, Eur(levels[0])),
                        .. credits.SelectMany(each => each.Parts),
                    ];

                    Assert.All(credits, each => Assert.True(
                        ChargeCredit.Codec.Decode(ChargeCredit.Codec.Encode(each)).IsWellFormed));
                    Assert.Equal(levels[0], returned.Sum(each => each.Total.Amount));
                    Assert.Equal(
                        Repricing.Scaled(list, total, Eur(levels[0])).Sum(x => x.Tax.Amount),
                        returned.Sum(each => each.Tax.Amount));
                },
                iter: 2_000);

    [Fact]
    public void Overlapping_steps_never_add_up_to_more_than_the_charge() =>
        Gen.Select(Gen.Int[0, 11_900], Gen.Int[0, 11_900]).Array[1, 8].Sample(pairs =>
        {
            AgreementStep[] steps =
            [
                .. pairs.Concat(pairs)
                    .Select(x => s_empty with { Credits = Credit(s_list, null, x.Item1, x.Item2) })
                    .Where(each => each.IsWellFormed),
            ];
            Adjustment[] all = [.. Adjustment.List(new(s_empty.Signer, s_empty.Partner, steps))];

            Assert.InRange(all.Sum(each => each.Total.Amount), 0, 11_900);
            Assert.All(all, each => Assert.Equal(s_empty.Signer, each.Payer));
        });

    [Fact]
    public void A_credit_cannot_ask_for_money_or_mix_currencies()
    {
        ChargeCredit valid = Credit(s_list, null, 11_900, 0);
        ChargeCredit[] invalid =
        [
            valid with { Parts = [s_list[0].Negated()] },
            valid with { Parts = [s_list[0] with { Tax = Money.Zero(Currency.Brl) }] },
            valid with { Parts = [s_list[0] with { Net = Eur(Money.AmountMax) }] },
            valid with { To = Eur(1) },
            valid with { BookedIn = 1 },
        ];

        Assert.All(invalid, each => Assert.False(each.IsWellFormed));
    }

    /// <summary>That release skips each step that it cannot decode, and continues.</summary>
    [Fact]
    public void The_previous_release_takes_no_step_of_a_credit_for_that_of_a_rebate()
    {
        Codec<OldPayment> payment = RecordCodec<OldPayment>.Part()
            .Field(1, "cpo", x => x.Cpo, CompanyId.Codec)
            .Field(2, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
            .Field(3, "currency", x => x.Currency, Currency.Codec);
        Codec<OldStep> released = RecordCodec<OldStep>.Versioned(1)
            .Field(1, "signer", x => x.Signer, CompanyId.Codec)
            .Field(2, "partner", x => x.Partner, CompanyId.Codec)
            .Field(3, "at", x => x.At, Timestamp.Codec)
            .Optional(7, "paid", x => x.Paid, payment);
        RebatePayment paid = new(s_empty.Signer, 1, Currency.Eur);

        Assert.True(IsRead(s_empty with { Paid = paid }));
        Assert.False(IsRead(s_empty with { Paid = paid with { Credit = Digest.Zero } }));
        Assert.False(IsRead(s_empty with { Credits = Credit(s_list, null, 11_900, 0) }));

        bool IsRead(AgreementStep step) =>
            released.TryDecode(AgreementStep.Codec.Encode(step), out _, out _);
    }

    private static Money Eur(long amount) => new(amount, Currency.Eur);

    private static TaxPart Part(int net, int percent) =>
        new(percent * 10_000, net * 5, Eur(net), Eur(net), Eur(net * percent / 100));

    private static ChargeCredit Credit(
        ImmutableArray<TaxPart> list, PriceRule? rule, long from, long to) => new(
        s_id, 1, 2, Eur(from), Eur(to), ChargeCredit.Refund(list, rule, Eur(from), Eur(to)));

    internal sealed record OldPayment(CompanyId Cpo, int Period, Currency Currency);

    internal sealed record OldStep(
        CompanyId Signer, CompanyId Partner, Timestamp At, OldPayment? Paid);
}
