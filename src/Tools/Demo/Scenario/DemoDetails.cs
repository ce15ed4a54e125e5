using Tomada.Settlement.Banks;

namespace Tomada.Demo.Scenario;

/// <summary>Fictional company details, without which an invoice stays a draft.</summary>
internal static class DemoDetails
{
    /// <summary>Placeholders whose check digits are right.</summary>
    private static readonly string[] s_taxIds =
        ["99.999.999/9991-05", "99.999.999/9992-96", "99.999.999/9993-77"];

    /// <summary>Gives a founder its own details and those of the others, unless it has some.
    /// </summary>
    public static void Write(DemoWorld world, DemoCompany company)
    {
        PaymentAccounts accounts = new([.. world.Founders.Select(Of)]);
        string file = Path.Combine(company.DataDirectory, PaymentAccounts.FileName);
        if (!File.Exists(file))
        {
            File.WriteAllBytes(file, PaymentAccounts.Codec.EncodeJson(accounts));
        }
    }

    private static PaymentAccount Of(DemoCompany company, int index) => new(
        company.Id, company.Name, null, null, null, null,
        LegalName: $"{company.Name} (empresa fictícia)", TaxId: s_taxIds[index],
        Address: $"Rua do Exemplo, {index + 1}", Postcode: "00000-000", Town: "Cidade Exemplo",
        State: "BA", Country: "BR", Email: $"financeiro@{company.Id}.example");
}
