using System.Runtime.InteropServices;
using Google.Protobuf;
using Google.Protobuf.Collections;
using Tomada.Import.Osm.Pbf;

namespace Tomada.Import.Osm;

/// <summary>
/// Decodes one block of an .osm.pbf after another. It reuses its messages, and decodes the tags
/// only of objects that can matter, so that buildings and their nodes allocate nothing.
/// </summary>
internal sealed class PbfBlock(OsmReader reader)
{
    private const double DegreesPerNano = 1e-9;

    private readonly MessageParser<WayKeys> _wayKeys = Reusing(new WayKeys());
    private readonly MessageParser<WayRest> _wayRests = Reusing(new WayRest());
    private readonly MessageParser<DenseNodes> _denseNodes = Reusing(new DenseNodes());
    private readonly OsmTags _tags = [];
    private readonly RepeatedField<long> _keys = [];
    private readonly RepeatedField<long> _values = [];
    private readonly List<long> _ids = [];
    private BlockTables _tables = new();
    private string[] _texts = [];

    /// <summary>Lists the texts and inner messages of a message, without copying them.</summary>
    public static IEnumerable<(int Field, ArraySegment<byte> Bytes)> Parts(ArraySegment<byte> whole)
    {
        using CodedInputStream input = new(whole.Array, whole.Offset, whole.Count);
        for (uint tag; (tag = input.ReadTag()) != 0;)
        {
            int start = (int)input.Position - whole.Offset;
            input.SkipLastField();
            if (WireFormat.GetTagWireType(tag) == WireFormat.WireType.LengthDelimited)
            {
                // The content follows its length, whose last byte is the first below 128.
                start += whole.AsSpan(start).IndexOfAnyInRange<byte>(0, 127) + 1;
                int end = (int)input.Position - whole.Offset;
                yield return (WireFormat.GetTagFieldNumber(tag), whole[start..end]);
            }
        }
    }

    /// <summary>Reads a PrimitiveBlock, and returns whether it has nodes.</summary>
    /// <param name="block">Its bytes.</param>
    /// <param name="readsNodes">Whether to read its nodes, or else its ways and relations.</param>
    public bool Read(ArraySegment<byte> block, bool readsNodes)
    {
        _tables = BlockTables.Parser.WithDiscardUnknownFields(true).ParseFrom(block);
        _texts = [.. (_tables.Table?.Texts ?? []).Select(each => each.ToStringUtf8())];
        bool hasNodes = false;
        foreach ((int field, ArraySegment<byte> bytes) in
            Parts(block).Where(each => each.Field == 2).SelectMany(group => Parts(group.Bytes)))
        {
            hasNodes |= field is 1 or 2;
            switch (field)
            {
                case 1 when readsNodes:
                    SingleNode node = SingleNode.Parser.ParseFrom(bytes);
                    AddNode(node.Id, node.Latitude, node.Longitude, node.Keys, node.Values);
                    break;
                case 2 when readsNodes:
                    ReadDense(_denseNodes.ParseFrom(bytes));
                    break;
                case 3 when !readsNodes:
                    ReadWay(bytes);
                    break;
                case 4 when !readsNodes:
                    ReadRelation(Relation.Parser.ParseFrom(bytes));
                    break;
            }
        }

        return hasNodes;
    }

    /// <summary>Creates a parser that adds to one message, which its caller must clear.</summary>
    private static MessageParser<T> Reusing<T>(T message)
        where T : IMessage<T> => new MessageParser<T>(() => message).WithDiscardUnknownFields(true);

    private static void Clear(params ReadOnlySpan<RepeatedField<long>> lists)
    {
        foreach (RepeatedField<long> list in lists)
        {
            list.Clear();
        }
    }

    private void ReadDense(DenseNodes nodes)
    {
        (int count, RepeatedField<long> tags) = (nodes.IdDeltas.Count, nodes.Tags);
        if (nodes.LatitudeDeltas.Count != count || nodes.LongitudeDeltas.Count != count)
        {
            throw new OsmUnreadableException("damaged file: nodes without coordinates");
        }

        (long id, long latitude, long longitude) = (0, 0, 0);
        for (int i = 0, at = 0; i < count; i++, at++)
        {
            for (; at + 1 < tags.Count && tags[at] != 0; at += 2)
            {
                _keys.Add(tags[at]);
                _values.Add(tags[at + 1]);
            }

            id = unchecked(id + nodes.IdDeltas[i]);
            latitude = unchecked(latitude + nodes.LatitudeDeltas[i]);
            longitude = unchecked(longitude + nodes.LongitudeDeltas[i]);
            AddNode(id, latitude, longitude, _keys, _values);
            if (_keys.Count > 0)
            {
                Clear(_keys, _values);
            }
        }

        Clear(nodes.IdDeltas, nodes.LatitudeDeltas, nodes.LongitudeDeltas, tags);
    }

    private void AddNode(
        long id, long latitude, long longitude, RepeatedField<long> keys,
        RepeatedField<long> values)
    {
        bool matters = keys.Count > 0 && (Has(keys, "place") || Has(keys, "barrier"));
        double granularity = _tables.HasGranularity ? _tables.Granularity : 100;
        reader.AddNode(
            id,
            DegreesPerNano * (_tables.LatitudeFrom + (granularity * latitude)),
            DegreesPerNano * (_tables.LongitudeFrom + (granularity * longitude)),
            matters ? Tags(keys, values) : null);
    }

    private void ReadWay(ReadOnlySpan<byte> message)
    {
        WayKeys way = _wayKeys.ParseFrom(message);
        if (Has(way.Keys, "highway") || Has(way.Keys, "route"))
        {
            WayRest rest = _wayRests.ParseFrom(message);
            reader.AddWay(way.Id, Ids(rest.NodeDeltas), Tags(way.Keys, rest.Values));
            Clear(rest.Values, rest.NodeDeltas);
        }
        else
        {
            reader.AddWay(way.Id, [], null);
        }

        way.Id = 0;
        way.Keys.Clear();
    }

    private void ReadRelation(Relation relation)
    {
        if (!Has(relation.Values, "restriction"))
        {
            return;
        }

        Span<long> ids = Ids(relation.MemberDeltas);
        if (relation.Roles.Count != ids.Length || relation.Kinds.Count != ids.Length)
        {
            throw new OsmUnreadableException("damaged file: members without a role or type");
        }

        List<OsmMember> members = [];
        for (int i = 0; i < ids.Length; i++)
        {
            long type = relation.Kinds[i];
            OsmKind kind = type is 0 or 1 ? (OsmKind)type : OsmKind.Relation;
            members.Add(new OsmMember(ids[i], Text(relation.Roles[i]), kind));
        }

        reader.AddRelation(relation.Id, members, Tags(relation.Keys, relation.Values));
    }

    private Span<long> Ids(RepeatedField<long> deltas)
    {
        _ids.Clear();
        for (int i = 0; i < deltas.Count; i++)
        {
            _ids.Add(unchecked(deltas[i] + (i == 0 ? 0 : _ids[^1])));
        }

        return CollectionsMarshal.AsSpan(_ids);
    }

    private bool Has(RepeatedField<long> numbers, string text)
    {
        for (int i = 0; i < numbers.Count; i++)
        {
            if (Text(numbers[i]) == text)
            {
                return true;
            }
        }

        return false;
    }

    private OsmTags Tags(RepeatedField<long> keys, RepeatedField<long> values)
    {
        _tags.Clear();
        for (int i = 0; i < Math.Min(keys.Count, values.Count); i++)
        {
            _tags[Text(keys[i])] = Text(values[i]);
        }

        return _tags;
    }

    private string Text(long number) => number >= 0 && number < _texts.Length
        ? _texts[number]
        : throw new OsmUnreadableException("damaged file: invalid string index");
}
