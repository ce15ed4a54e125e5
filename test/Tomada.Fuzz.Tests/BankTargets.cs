using System.Text;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Reading;
using static Tomada.Testing.BankSamples;

namespace Tomada.Fuzz.Tests;

/// <summary>Bank files, the references in their texts, and the accounts file.</summary>
internal static class BankTargets
{
    private const string Group = "Banks";
    private const string Network = "1a2b3c4d";
    private const string Text = "TOMADA-1a2b3c4d-3-1 2 RF581A2B3C4D002S0C TOMADA 1a2b";

    private static readonly string s_camt = Camt(Entry("130", "CRDT", Details(
        $"{Amount("35")}<Chrgs>{Amount("5")}</Chrgs><RmtInf><Ustrd>{Text}</Ustrd></RmtInf>",
        $"<AmtDtls><TxAmt>{Amount("100")}</TxAmt></AmtDtls><RtrInf/>")));

    private static readonly string s_ofx =
        Ofx(OfxTransfer("-1.234,50", $"<NAME><![CDATA[é]]><MEMO>{Text} &amp;"));

    public static IEnumerable<Target> All { get; } =
    [
        new(Group, "Camt", ReadsFile) { Seeds = [Encoding.UTF8.GetBytes(s_camt)] },
        new(Group, "Ofx", ReadsFile) { Seeds = [Encoding.Latin1.GetBytes(s_ofx)] },
        new(Group, "Zip", ReadsFile) { Seeds = [Zip(("a", Ofx(OfxTransfer("1"))))] },
        new(Group, "Reference", FindsReference) { Seeds = [Encoding.UTF8.GetBytes(Text)] },
        new(Group, "Accounts", ReadsAccounts)
        {
            Seeds =
            [
                """
                {"accounts": [{"company": "br-aaa", "name": "A", "pixKey": "11222333000181",
                  "iban": "BR1500000000000010932840814P2", "bic": "BRASBRRJ", "country": "br"}]}
                """u8.ToArray(),
            ],
        },
    ];

    private static bool ReadsFile(byte[] bytes)
    {
        BankFile[] files = [.. BankFile.Read("file", new MemoryStream(bytes))];
        if (files.Length == 0 || files.Any(each => each.Rejection is null == each.Format is null))
        {
            throw new FindingException("a file is neither read nor rejected");
        }

        foreach (BankEntry entry in files.SelectMany(each => each.Entries))
        {
            _ = entry.FindReferences(Network);
            if (Math.Sign(entry.Amount.Amount) * Math.Sign(entry.Booked.Amount) < 0)
            {
                throw new FindingException("an amount and its booking have opposite signs");
            }
        }

        return files.Any(each => each.Rejection is null);
    }

    private static bool FindsReference(byte[] bytes)
    {
        PaymentReference[] found =
        [
            .. PaymentReference.FindAll([Encoding.UTF8.GetString(bytes)], Network)
                .SelectMany(each => each.Readings),
        ];
        bool isStable = found.All(each =>
            PaymentReference.TryFind(each.Short, out PaymentReference? again) && again == each);
        return isStable
            ? found.Length > 0
            : throw new FindingException("a short reference reads as another payment");
    }

    private static bool ReadsAccounts(byte[] bytes)
    {
        try
        {
            return PaymentAccounts.Parse(bytes).Accounts.Any(each => !each.IsAccount("?"));
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
