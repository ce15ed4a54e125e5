using System.Globalization;
using System.Text;

namespace Tomada.Billing.Tests.LongTrips;

/// <summary>A level road to the north, with an exit every 5 km.</summary>
/// <param name="Sections">Its class and speed limit, which change every 150 km and repeat.</param>
internal sealed record Highway(params (string Class, int LimitKmh)[] Sections)
{
    public const int LengthKm = 900;
    public const int ExitEveryKm = 5;
    private const int SectionKm = 150;
    private const double KmPerDegree = 111.195;

    public static Highway[] All { get; } =
    [
        new(("motorway", 130)),
        new(("motorway", 120), ("motorway", 110)),
        new(("trunk", 100), ("motorway", 130), ("trunk", 110)),
        new(("trunk", 90), ("primary", 80), ("primary", 100)),
    ];

    /// <summary>Returns the end of an exit.</summary>
    public static (double Latitude, double Longitude) At(int km) =>
        (43 + (km / KmPerDegree), 3.001);

    public static string PositionOf(int km) =>
        string.Create(CultureInfo.InvariantCulture, $"{At(km).Latitude:F6},{At(km).Longitude:F6}");

    /// <summary>Returns the limit between a kilometer mark and the next.</summary>
    public int LimitKmh(int km) => SectionAt(km).LimitKmh;

    public byte[] ToOsm()
    {
        StringBuilder nodes = new("<osm version=\"0.6\">");
        StringBuilder ways = new();
        for (int km = 0; km <= LengthKm; km += ExitEveryKm)
        {
            (int id, double latitude) = (km + 1, At(km).Latitude);
            nodes.Append(CultureInfo.InvariantCulture, $"""
                <node id="{id}" lat="{latitude:F6}" lon="3"/>
                <node id="{id + 1}" lat="{latitude:F6}" lon="3.001"/>
                """);
            AddWay(id, id, id + 1, "residential", 30);
            if (km < LengthKm)
            {
                AddWay(id + 1, id, id + ExitEveryKm, SectionAt(km).Class, LimitKmh(km));
            }
        }

        return Encoding.UTF8.GetBytes($"{nodes}{ways}</osm>");

        void AddWay(int id, int from, int to, string highway, int limitKmh) =>
            ways.Append(CultureInfo.InvariantCulture, $"""
                <way id="{id}"><nd ref="{from}"/><nd ref="{to}"/><tag k="oneway" v="no"/>
                <tag k="highway" v="{highway}"/><tag k="maxspeed" v="{limitKmh}"/></way>
                """);
    }

    private (string Class, int LimitKmh) SectionAt(int km) =>
        Sections[km / SectionKm % Sections.Length];
}
