using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Tests.Banks;

/// <summary>What a partner sends changes no payment and no typed detail without staff.</summary>
public sealed class SharedDetailsTests
{
    private static readonly CompanyId s_partner = CompanyId.Parse("br-bbb");
    private static readonly CompanyId s_other = CompanyId.Parse("br-ccc");

    [Fact]
    public void Only_a_confirmation_changes_an_account_or_a_typed_detail()
    {
        for (int seed = 0; seed < 2_000; seed++)
        {
            Random random = new(seed);
            (PaymentAccounts local, PaymentAccounts theirs) = (Draw(random), Draw(random));
            if (SharedDetails.Extract(theirs, s_partner) is not [_, ..] records)
            {
                continue;
            }

            SharedDetails sent = new(new(records));
            PaymentAccounts completed = sent.Complete(local);
            PaymentAccount? typed = local.DetailsOf(s_partner);
            PaymentAccount used = completed.DetailsOf(s_partner)!;
            Assert.All(records, each => Assert.Null(each.ChangedBy));
            Assert.Equal(Targets(local), Targets(completed));
            Assert.Equal(typed?.TaxId ?? records[0].TaxId, used.TaxId);
            Assert.Equal(typed?.LegalName ?? used.LegalName, used.LegalName);

            PaymentAccounts confirmed = PaymentAccounts.Parse(
                PaymentAccounts.Codec.EncodeJson(sent.Confirm(local, new(1), "staff:ana")));
            Assert.Equal(Targets(sent.ChangesAccount(local) ? theirs : local), Targets(confirmed));
            Assert.False(sent.DiffersFrom(confirmed), $"seed {seed}");
            Assert.Equal(local.DetailsOf(s_other), confirmed.DetailsOf(s_other));
        }
    }

    private static (string?, string?, string?) Targets(PaymentAccounts all) => (
        all.Find(s_partner, Currency.Eur)?.Number, all.Find(s_partner, Currency.Brl)?.Number,
        all.FindPix(s_partner)?.PixKey);

    private static PaymentAccounts Draw(Random random)
    {
        return new(
        [
            .. Enumerable.Range(0, random.Next(4)).Select(_ => new PaymentAccount(
                random.Next(4) == 0 ? s_other : s_partner, Text("") ?? "Name", null, Text(""), null,
                random.Next(3) == 0 ? Currency.Brl : null, Text(" SA"), Text("-tax"), Text(" Road"),
                Town: Text(" Town"), PixKey: Text("@example.com"), ChangedBy: Text(""))),
        ]);

        string? Text(string end) => random.Next(2) == 0 ? null : $"{random.Next(1, 3)}{end}";
    }
}
