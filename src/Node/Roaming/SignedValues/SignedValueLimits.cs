namespace Tomada.Node.Roaming.SignedValues;

/// <summary>Limits of signed meter values.</summary>
public static class SignedValueLimits
{
    /// <summary>
    /// How far a session's energy may differ from the signed energy, in Wh. OCMF recommends kWh
    /// with two decimals.
    /// </summary>
    public const int ToleranceWh = 10;

    /// <summary>The most characters of signed values in a CDR of the company's backend.</summary>
    public const int BackendCharsMax = 65_536;

    /// <summary>Sessions whose values the eMSP fetches from one CPO in one round.</summary>
    public const int FetchesPerRoundMax = 200;

    /// <summary>Expired sessions that are deleted in one round.</summary>
    public const int DeletesPerRoundMax = 1_000;

    /// <summary>Time between two rounds of fetching and deleting.</summary>
    public static TimeSpan RoundInterval { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Timeout for a CPO to return the values of one session.</summary>
    public static TimeSpan FetchTimeout { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Ledger time after a CDR was issued at which the eMSP disputes it if its values have not
    /// arrived. Half of the network's acceptance time applies if that is shorter.
    /// </summary>
    public static TimeSpan DeliveryMax { get; } = TimeSpan.FromHours(24);

    /// <summary>
    /// How long the eMSP tries to fetch values before it disputes, even if they are overdue. Its
    /// own node may have been the one that was down.
    /// </summary>
    public static TimeSpan TryingMin { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How long both nodes keep the signed values of a session.</summary>
    public static TimeSpan Retention { get; } = TimeSpan.FromDays(400);
}
