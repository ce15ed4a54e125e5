namespace Tomada.Node.Roaming.Emsp;

/// <summary>Limits of sales to eMSPs outside the network.</summary>
public static class OutsideLimits
{
    /// <summary>Parties behind one hub. Further ones are not listed, and cannot charge.</summary>
    public const int PartiesMax = 5_000;

    /// <summary>The share of a party's limit, in percent, from which staff are notified.</summary>
    public const int NoticePercent = 80;

    /// <summary>How long after the end of a month a party must pay its invoice.</summary>
    public static TimeSpan PayWithin { get; } = TimeSpan.FromDays(30);
}
