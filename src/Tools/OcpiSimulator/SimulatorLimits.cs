namespace Tomada.OcpiSimulator;

/// <summary>The limits of the simulated OCPI backend.</summary>
public static class SimulatorLimits
{
    /// <summary>The size of a request body. A larger one gets HTTP 413.</summary>
    public const int RequestBytesMax = 4 * 1024 * 1024;

    /// <summary>The size of a response from the partner.</summary>
    public const int ResponseBytesMax = 128 * 1024 * 1024;

    /// <summary>The requests and the violations that are kept. The oldest are dropped.</summary>
    public const int HistoryMax = 10_000;

    /// <summary>The pages of one pull.</summary>
    public const int PagesMax = 100_000;

    /// <summary>The generated locations.</summary>
    public const int LocationsMax = 100_000;

    /// <summary>The EVSEs of one generated location.</summary>
    public const int EvsesPerLocationMax = 1_000;

    /// <summary>The generated EVSEs of all locations.</summary>
    public const int EvsesMax = 500_000;

    /// <summary>The generated cards.</summary>
    public const int CardsMax = 1_000_000;

    /// <summary>The size of a file of locations or tariffs.</summary>
    public const int FileBytesMax = 256 * 1024 * 1024;

    /// <summary>The rows that the shell prints for one list.</summary>
    public const int ListedMax = 50;

    /// <summary>The time that the partner has to respond.</summary>
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);
}
