using Tomada.Testing.Driver;

namespace Tomada.Ledger.Tests.Driver;

/// <summary>Shows that the driver's checks can fail, and that edition 4 passes them.</summary>
public class GuaranteeTests
{
    private const int SeedsMax = 30;

    [Theory]
    [InlineData("ChooseWhoLoses", 1)]
    [InlineData("DefaultAfterRemoval", 1)]
    [InlineData("ExceedOwnLimit", 1)]
    [InlineData("OutlastVoucher", 2)]
    [InlineData("ShortenVouchers", 2)]
    [InlineData("SuspendWhileCharging", 2)]
    [InlineData("UseStolenKey", 2)]
    [InlineData("ChooseCapLater", 3)]
    [InlineData("DisputeOneCent", 4)]
    [InlineData("OverbillInBulk", 4)]
    [InlineData("HideFlood", 4)]
    [InlineData("TakeUnpaidRefund", 5)]
    [InlineData("StallCorrection", 5)]
    [InlineData("StopOwnNode", 6)]
    [InlineData("MissWindow", 6)]
    [InlineData("FillNetworkLimit", 7)]
    [InlineData("VetoAdmission", 7)]
    public void An_attack_breaks_its_guarantee_in_edition_3_only(string name, int guarantee)
    {
        Func<Dice, Move[]> attack = SelfishScripts.Attacks.Single(each => each.Method.Name == name);

        int seed = Enumerable.Range(1, SeedsMax).FirstOrDefault(each =>
            new HistoryRun(History.OfAttack(each, 3, attack)).Run()?.Kind
                .StartsWith($"guarantee {guarantee} ", StringComparison.Ordinal) == true);

        Assert.True(seed > 0, $"No history breaks guarantee {guarantee} in edition 3.");
        DriverTests.Run(History.OfAttack(seed, 4, attack));
    }

    [Fact]
    public void Ordinary_business_breaks_no_guarantee_in_edition_3()
    {
        for (int seed = 1; seed <= 3; seed++)
        {
            DriverTests.Run(History.OfAttack(seed, 3, dice =>
                [.. SelfishScripts.Ordinary.SelectMany(script => script(dice))]));
        }
    }
}
