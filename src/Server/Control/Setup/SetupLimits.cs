namespace Tomada.Node.Control.Setup;

/// <summary>Limits of the routes that add drivers and chargers.</summary>
public static class SetupLimits
{
    /// <summary>The length of a driver's name, in characters.</summary>
    public const int DriverNameMax = 100;

    /// <summary>Drivers that one search returns.</summary>
    public const int DriversShownMax = 2_000;

    /// <summary>Records of each kind that the staff app's search returns.</summary>
    public const int FoundMax = 20;

    /// <summary>The newest settlement periods in which that search looks for payments.</summary>
    public const int SearchedPeriodsMax = 400;

    /// <summary>The lowest port that staff can choose for the OCPP gateway.</summary>
    public const int GatewayPortMin = 1_024;
}
