namespace Tomada.Scenario.Tests.Outside;

/// <summary>Shortens the key delay, so that a test can see a new identity key take effect.
/// </summary>
internal static class KeyDelay
{
    public static async Task ShortenAsync(Company[] quorum, CancellationToken stop)
    {
        JsonNode rules = await RulesAsync(quorum[0], stop);
        rules["version"] = rules["version"]!.GetValue<int>() + 1;
        rules["keyDelayMs"] = 1_000;
        foreach (Company voter in quorum)
        {
            await voter.PublishAsync(
                "SetRules", new JsonObject { ["rules"] = rules.DeepClone() }, stop);
        }
    }

    private static async Task<JsonNode> RulesAsync(Company company, CancellationToken stop) =>
        (await company.ControlAsync("/control/v1/rules", null, stop)).Json["rules"]!;
}
