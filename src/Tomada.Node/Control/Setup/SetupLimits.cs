namespace Tomada.Node.Control.Setup;

/// <summary>Limits of the routes that add drivers and import feeds.</summary>
public static class SetupLimits
{
    /// <summary>The length of a driver's name, in characters.</summary>
    public const int DriverNameMax = 100;

    /// <summary>Drivers that one search returns.</summary>
    public const int DriversShownMax = 2_000;

    /// <summary>
    /// The size of all files of one import in the staff app, in bytes after decompression. Use
    /// <c>tomada import</c> for larger feeds.
    /// </summary>
    public const int ImportBytesMax = 64 << 20;

    /// <summary>Files in one import.</summary>
    public const int ImportFilesMax = 100;

    /// <summary>Transactions of an import that wait for a block at the same time.</summary>
    public const int ImportInFlightMax = 64;

    /// <summary>Failed records after which an import stops.</summary>
    public const int ImportFailuresMax = 100;

    /// <summary>The lowest port that staff can choose for the OCPP gateway.</summary>
    public const int GatewayPortMin = 1_024;
}
