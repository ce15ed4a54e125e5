namespace Tomada.Lab.Bench.Operations;

/// <summary>How many records of each kind a company has, given its sessions in a month.</summary>
internal sealed record MonthSize(int Sessions)
{
    /// <summary>The large data is this many times the small data, and so is the measured company
    /// compared with its partner.</summary>
    public const int Factor = 10;

    /// <summary>The calls name 40 OCPP stations, and plan a trip that needs several locations.
    /// </summary>
    private const int EvsesMin = 200;

    public int Evses => Math.Max(EvsesMin, Sessions / 15);

    public int Drivers => Math.Max(2 * LiveStations, Sessions * 2 / 15);

    /// <summary>The first EVSEs are at the OCPP gateway. The others are MQTT stations.</summary>
    public int OcppStations => Evses / 5;

    /// <summary>The stations that connect, and carry the real traffic.</summary>
    public int LiveStations => Math.Max(4, Sessions / 2_500);

    public MonthSize Tenth => new(Sessions / Factor);

    public static string DriverOf(int number) => $"driver-{number}";
}
