namespace Tomada.Ocpp;

/// <summary>Every version that the gateway speaks.</summary>
internal static class OcppVersions
{
    private static readonly IOcppVersion s_usual = new Ocpp16();
    private static readonly IOcppVersion s_newer = new Ocpp201();
    private static readonly IOcppVersion[] s_all = [s_usual, s_newer];

    /// <summary>What a charger speaks that says what it is; null for other calls.</summary>
    public static IOcppVersion? OfBoot(OcppFrame.Call call) =>
        call.Action != "BootNotification" ? null
        : call.Payload.Field("chargingStation") is not null ? s_newer
        : call.Payload.Field("chargePointModel") is not null ? s_usual
        : null;

    /// <summary>The charger's first choice that is known; null when none is.</summary>
    /// <param name="asked">None: the version that most chargers have.</param>
    public static IOcppVersion? Choose(IEnumerable<string> asked)
    {
        string[] names = [.. asked];
        return names.Length == 0
            ? s_usual
            : names.Select(name => Array.Find(s_all, each => string.Equals(
                each.Subprotocol, name, StringComparison.OrdinalIgnoreCase)))
                .FirstOrDefault(each => each is not null);
    }
}
