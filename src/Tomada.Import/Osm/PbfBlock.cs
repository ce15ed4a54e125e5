namespace Tomada.Import.Osm;

/// <summary>One block of an .osm.pbf: its texts, and objects that name them by number.</summary>
internal sealed class PbfBlock
{
    private const double DegreesPerNano = 1e-9;

    private readonly byte[] _block;
    private readonly List<byte[]> _texts = [];
    private readonly Dictionary<long, string> _read = [];
    private readonly long _granularity = 100;
    private readonly long _latitudeFrom;
    private readonly long _longitudeFrom;

    /// <param name="block">A PrimitiveBlock.</param>
    public PbfBlock(byte[] block)
    {
        _block = block;
        ProtoFields fields = new(block);
        while (fields.Next())
        {
            switch (fields.Field)
            {
                case 1:
                    AddTexts(fields.Bytes);
                    break;
                case 17:
                    _granularity = (long)fields.Number;
                    break;
                case 19:
                    _latitudeFrom = (long)fields.Number;
                    break;
                case 20:
                    _longitudeFrom = (long)fields.Number;
                    break;
            }
        }
    }

    public List<OsmObject> Read()
    {
        List<OsmObject> objects = [];
        ProtoFields fields = new(_block);
        while (fields.Next())
        {
            if (fields.Field == 2)
            {
                AddGroup(fields.Bytes, objects);
            }
        }

        return objects;
    }

    private void AddTexts(ReadOnlySpan<byte> table)
    {
        ProtoFields fields = new(table);
        while (fields.Next())
        {
            _texts.Add(fields.Bytes.ToArray());
        }
    }

    private void AddGroup(ReadOnlySpan<byte> group, List<OsmObject> objects)
    {
        ProtoFields fields = new(group);
        while (fields.Next())
        {
            switch (fields.Field)
            {
                case 1:
                    objects.Add(ReadNode(fields.Bytes));
                    break;
                case 2:
                    AddDense(fields.Bytes, objects);
                    break;
                case 3:
                    objects.Add(ReadWay(fields.Bytes));
                    break;
                case 4:
                    objects.Add(ReadRelation(fields.Bytes));
                    break;
            }
        }
    }

    private OsmNode ReadNode(ReadOnlySpan<byte> message)
    {
        (long id, long latitude, long longitude) = (0, 0, 0);
        TagLists tags = new();
        ProtoFields fields = new(message);
        while (fields.Next())
        {
            switch (fields.Field)
            {
                case 1:
                    id = ProtoFields.Signed(fields.Number);
                    break;
                case 8:
                    latitude = ProtoFields.Signed(fields.Number);
                    break;
                case 9:
                    longitude = ProtoFields.Signed(fields.Number);
                    break;
                default:
                    tags.Add(fields);
                    break;
            }
        }

        return At(id, latitude, longitude, Tags(tags));
    }

    private void AddDense(ReadOnlySpan<byte> message, List<OsmObject> objects)
    {
        (List<long> ids, List<long> latitudes, List<long> longitudes, List<long> tags) =
            ([], [], [], []);
        ProtoFields fields = new(message);
        while (fields.Next())
        {
            switch (fields.Field)
            {
                case 1:
                    fields.AddDeltasTo(ids);
                    break;
                case 8:
                    fields.AddDeltasTo(latitudes);
                    break;
                case 9:
                    fields.AddDeltasTo(longitudes);
                    break;
                case 10:
                    fields.AddTo(tags);
                    break;
            }
        }

        if (latitudes.Count != ids.Count || longitudes.Count != ids.Count)
        {
            throw new OsmUnreadableException("damaged file: nodes without coordinates");
        }

        int at = 0;
        for (int i = 0; i < ids.Count; i++)
        {
            OsmTags? own = null;
            for (; at + 1 < tags.Count && tags[at] != 0; at += 2)
            {
                (own ??= [])[Text(tags[at])] = Text(tags[at + 1]);
            }

            at++;
            objects.Add(At(ids[i], latitudes[i], longitudes[i], own));
        }
    }

    private OsmWay ReadWay(ReadOnlySpan<byte> message)
    {
        long id = 0;
        List<long> nodes = [];
        TagLists tags = new();
        ProtoFields fields = new(message);
        while (fields.Next())
        {
            switch (fields.Field)
            {
                case 1:
                    id = (long)fields.Number;
                    break;
                case 8:
                    fields.AddDeltasTo(nodes);
                    break;
                default:
                    tags.Add(fields);
                    break;
            }
        }

        return new OsmWay(id, [.. nodes], Tags(tags));
    }

    private OsmRelation ReadRelation(ReadOnlySpan<byte> message)
    {
        long id = 0;
        (List<long> roles, List<long> members, List<long> types) = ([], [], []);
        TagLists tags = new();
        ProtoFields fields = new(message);
        while (fields.Next())
        {
            switch (fields.Field)
            {
                case 1:
                    id = (long)fields.Number;
                    break;
                case 8:
                    fields.AddTo(roles);
                    break;
                case 9:
                    fields.AddDeltasTo(members);
                    break;
                case 10:
                    fields.AddTo(types);
                    break;
                default:
                    tags.Add(fields);
                    break;
            }
        }

        if (roles.Count != members.Count || types.Count != members.Count)
        {
            throw new OsmUnreadableException("damaged file: members without a role or type");
        }

        return new OsmRelation(
            id,
            [
                .. members.Select((member, i) => new OsmMember(
                    member,
                    Text(roles[i]),
                    types[i] switch
                    {
                        0 => OsmKind.Node,
                        1 => OsmKind.Way,
                        _ => OsmKind.Relation,
                    })),
            ],
            Tags(tags) ?? []);
    }

    private OsmNode At(long id, long latitude, long longitude, OsmTags? tags) => new(
        id,
        DegreesPerNano * (_latitudeFrom + (_granularity * latitude)),
        DegreesPerNano * (_longitudeFrom + (_granularity * longitude)),
        tags);

    private OsmTags? Tags(TagLists lists)
    {
        OsmTags? tags = null;
        for (int i = 0; i < Math.Min(lists.Keys.Count, lists.Values.Count); i++)
        {
            (tags ??= [])[Text(lists.Keys[i])] = Text(lists.Values[i]);
        }

        return tags;
    }

    private string Text(long number)
    {
        if (_read.TryGetValue(number, out string? known))
        {
            return known;
        }

        if (number < 0 || number >= _texts.Count)
        {
            throw new OsmUnreadableException("damaged file: invalid string index");
        }

        string text = System.Text.Encoding.UTF8.GetString(_texts[(int)number]);
        _read.Add(number, text);
        return text;
    }

    /// <summary>The tags of an object: two lists of the same length.</summary>
    private sealed class TagLists
    {
        public List<long> Keys { get; } = [];

        public List<long> Values { get; } = [];

        public void Add(in ProtoFields fields)
        {
            if (fields.Field == 2)
            {
                fields.AddTo(Keys);
            }
            else if (fields.Field == 3)
            {
                fields.AddTo(Values);
            }
        }
    }
}
