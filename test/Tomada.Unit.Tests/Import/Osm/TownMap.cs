using System.Globalization;
using System.IO.Compression;
using OsmSharp;
using OsmSharp.Streams;
using OsmSharp.Tags;

namespace Tomada.Import.Tests.Osm;

/// <summary>
/// A made-up town by a river, as people draw one: streets that bend, climb, run one way or are
/// closed, avenues, a road out of town to a roundabout, a ferry, and a road that the map's edge
/// cuts. Large enough for a search to go wrong in it.
/// </summary>
internal sealed class TownMap
{
    /// <summary>The town in XML.</summary>
    public const string Text = "town.osm.gz";

    /// <summary>The same town in Protocol Buffers.</summary>
    public const string Packed = "town.osm.pbf";

    /// <summary>The same with turns that are forbidden.</summary>
    public const string Turns = "town-turns.osm.pbf";

    /// <summary>Where the town begins, in millionths of a degree.</summary>
    public const int SouthMicro = -10_240_000;
    public const int WestMicro = -36_860_000;

    private const int Columns = 40;
    private const int Rows = 36;
    private const int BlockMicro = 1_000;

    /// <summary>Blocks of a street after which its rules may change.</summary>
    private const int PieceBlocks = 5;

    /// <summary>What a piece of a street has of its own.</summary>
    private static readonly string[] s_moods =
    [
        "lit=yes", "access=private", "incline=6%", "surface=gravel", "incline=up", "maxspeed=40",
        "highway=pedestrian", "incline=-4.5%", "motor_vehicle=destination", "maxspeed=20 mph",
        "bridge=yes", "maxspeed:type=BR:urban",
    ];

    private readonly List<OsmGeo> _nodes = [];
    private readonly List<OsmGeo> _ways = [];
    private readonly List<OsmGeo> _restrictions = [];

    private TownMap(bool hasTurns)
    {
        for (int row = 0; row < Rows; row++)
        {
            for (int column = 0; column < Columns; column++)
            {
                AddNode(Corner(column, row), row * BlockMicro, column * BlockMicro);
            }
        }

        for (int row = 0; row < Rows; row++)
        {
            AddStreet(row, isNorthward: false);
        }

        for (int column = 0; column < Columns; column++)
        {
            AddStreet(column, isNorthward: true);
        }

        AddSurroundings();
        for (int column = PieceBlocks; hasTurns && column < Columns - 1; column += PieceBlocks)
        {
            for (int row = PieceBlocks; row < Rows - 1; row += PieceBlocks)
            {
                AddRestriction(column, row);
            }
        }
    }

    public static bool Has(string name) => name is Text or Packed or Turns;

    /// <summary>The map's file, as the library writes it by its name.</summary>
    public static byte[] Write(string name)
    {
        TownMap town = new(name == Turns);
        using MemoryStream file = new();
        if (name == Text)
        {
            using GZipStream gzip = new(file, CompressionLevel.Fastest);
            town.WriteTo(new XmlOsmStreamTarget(gzip));
        }
        else
        {
            town.WriteTo(new PBFOsmStreamTarget(file, compress: true));
        }

        return file.ToArray();
    }

    private void WriteTo(OsmStreamTarget target)
    {
        target.RegisterSource(
            new OsmEnumerableStreamSource([.. _nodes, .. _ways, .. _restrictions]));
        target.Pull();
    }

    private static long Corner(int column, int row) => 1 + column + (row * Columns);

    private static long PieceOf(int street, int piece, bool isNorthward) =>
        (isNorthward ? 20_000 : 10_000) + (street * 10) + piece;

    /// <summary>A street from one side of the town to the other.</summary>
    private void AddStreet(int street, bool isNorthward)
    {
        int last = (isNorthward ? Rows : Columns) - 1;
        for (int piece = 0; piece * PieceBlocks < last; piece++)
        {
            List<long> nodes = [CornerAt(piece * PieceBlocks)];
            int end = Math.Min((piece + 1) * PieceBlocks, last);
            for (int block = piece * PieceBlocks; block < end; block++)
            {
                nodes.Add(AddBend(CornerAt(block), CornerAt(block + 1)));
                nodes.Add(CornerAt(block + 1));
            }

            AddWay(
                PieceOf(street, piece, isNorthward), nodes, TagsOf(street, piece, isNorthward));
        }

        long CornerAt(int block) => isNorthward ? Corner(street, block) : Corner(block, street);
    }

    private static string[] TagsOf(int street, int piece, bool isNorthward)
    {
        string name = string.Create(
            CultureInfo.InvariantCulture,
            $"name={(isNorthward ? "Rua" : "Travessa")} {street + 1}");
        string mood = s_moods[((street * 7) + (piece * 5)) % s_moods.Length];
        return (street % 8) switch
        {
            0 => ["highway=secondary", name, "maxspeed=60"],
            3 => ["highway=residential", name, "oneway=yes", mood],
            5 => ["highway=residential", name, "oneway=-1", mood],
            _ => ["highway=residential", name, mood],
        };
    }

    /// <summary>A node halfway that is off the straight line; some have a bollard.</summary>
    private long AddBend(long from, long to)
    {
        long id = 10_000 + (2 * from) + (to - from == 1 ? 0 : 1);
        (int latitude, int longitude) = Between(from, to);
        AddNode(id, latitude, longitude, id % 97 == 0 ? ["barrier=bollard"] : []);
        return id;
    }

    private static (int LatitudeMicro, int LongitudeMicro) Between(long from, long to)
    {
        (long row, long column) = Math.DivRem(from - 1, Columns);
        (long nextRow, long nextColumn) = Math.DivRem(to - 1, Columns);
        return (
            (int)((row + nextRow) * BlockMicro / 2), (int)((column + nextColumn) * BlockMicro / 2));
    }

    private void AddSurroundings()
    {
        // A road of 9 km to the west, with a toll, and a roundabout at its end.
        List<long> road = [Corner(0, 15)];
        for (int i = 1; i <= 30; i++)
        {
            AddNode(
                30_000 + i, (15 + i) * BlockMicro, -i * 2_700,
                i == 10 ? ["barrier=toll_booth"] : []);
            road.Add(30_000 + i);
        }

        AddWay(30_000, road, "highway=trunk", "ref=SE-200", "maxspeed=80");
        AddNode(30_041, 44_800, -81_300);
        AddNode(30_042, 45_000, -81_600);
        AddNode(30_043, 45_200, -81_300);
        AddWay(
            30_001, [30_030, 30_041, 30_042, 30_043, 30_030], "highway=trunk",
            "junction=roundabout");

        // Over the river by ferry; and a road whose far end another map has.
        AddNode(30_051, 5_000, 55_000);
        AddNode(30_052, 5_000, 58_000);
        AddWay(30_002, [Corner(Columns - 1, 5), 30_051], "route=ferry", "motor_vehicle=yes");
        AddWay(30_003, [30_051, 30_052], "highway=unclassified");
        AddNode(30_061, -2_000, 20_000);
        AddWay(30_004, [Corner(20, 0), 30_061, 30_062, 30_063], "highway=tertiary");
        AddWay(30_005, [30_051, Corner(Columns - 1, 20)], "waterway=river");
        AddWay(30_006, [Corner(1, 1), Corner(2, 1), Corner(2, 2), Corner(1, 1)], "building=yes");
    }

    private void AddNode(long id, int latitudeMicro, int longitudeMicro, params string[] tags) =>
        _nodes.Add(Signed(new OsmSharp.Node
        {
            Id = id,
            Latitude = (SouthMicro + latitudeMicro + Shift(2 * id)) / 1e6,
            Longitude = (WestMicro + longitudeMicro + Shift((2 * id) + 1)) / 1e6,
            Tags = Tags(tags),
        }));

    private void AddWay(long id, List<long> nodes, params string[] tags) =>
        _ways.Add(Signed(new Way { Id = id, Nodes = [.. nodes], Tags = Tags(tags) }));

    /// <summary>Who comes from the west may not turn north.</summary>
    private void AddRestriction(int column, int row) => _restrictions.Add(Signed(new Relation
    {
        Id = Corner(column, row),
        Members =
        [
            new(PieceOf(row, (column / PieceBlocks) - 1, false), "from", OsmGeoType.Way),
            new(Corner(column, row), "via", OsmGeoType.Node),
            new(PieceOf(column, row / PieceBlocks, true), "to", OsmGeoType.Way),
        ],
        Tags = Tags(["type=restriction", "restriction=no_left_turn"]),
    }));

    /// <summary>Up to 16 m off, for no street is a ruler's line.</summary>
    private static int Shift(long number) => (int)(number * 7_919 % 301) - 150;

    /// <summary>A later tag takes the place of an earlier one with its key.</summary>
    private static TagsCollection Tags(string[] tags)
    {
        TagsCollection all = [];
        foreach (string[] each in tags.Select(tag => tag.Split('=')))
        {
            all.AddOrReplace(each[0], each[1]);
        }

        return all;
    }

    /// <summary>The library reads no file without who changed what and when.</summary>
    private static OsmGeo Signed(OsmGeo geo)
    {
        geo.Version = 1;
        geo.ChangeSetId = 1;
        geo.TimeStamp = DateTime.UnixEpoch;
        geo.UserId = 1;
        geo.UserName = "map";
        geo.Visible = true;
        return geo;
    }
}
