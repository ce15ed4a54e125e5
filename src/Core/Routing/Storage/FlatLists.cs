using System.Text;

namespace Tomada.Routing;

/// <summary>Many short lists in two arrays (compressed sparse rows).</summary>
/// <param name="Starts">The index of each list's first item, and then the number of items.</param>
/// <param name="Items">The items of all lists.</param>
public sealed record FlatLists<T>(ReadOnlyMemory<int> Starts, ReadOnlyMemory<T> Items)
    where T : unmanaged
{
    public int Count => Starts.Length - 1;

    public ReadOnlySpan<T> this[int list]
    {
        get
        {
            (int first, int end) = RangeOf(list);
            return Items.Span[first..end];
        }
    }

    public static FlatLists<T> Of(IEnumerable<IEnumerable<T>> lists)
    {
        List<int> starts = [0];
        List<T> items = [];
        foreach (IEnumerable<T> list in lists)
        {
            items.AddRange(list);
            starts.Add(items.Count);
        }

        return new(starts.ToArray(), items.ToArray());
    }

    /// <summary>Puts each item into its list, and keeps their order within a list.</summary>
    public static FlatLists<T> Group(int count, ReadOnlySpan<(int List, T Item)> all)
    {
        int[] starts = new int[count + 1];
        foreach ((int list, _) in all)
        {
            starts[list]++;
        }

        for (int list = 0; list < count; list++)
        {
            starts[list + 1] += starts[list];
        }

        T[] items = new T[all.Length];
        for (int i = all.Length - 1; i >= 0; i--)
        {
            items[--starts[all[i].List]] = all[i].Item;
        }

        return new(starts, items);
    }

    public (int First, int End) RangeOf(int list)
    {
        ReadOnlySpan<int> starts = Starts.Span;
        return (starts[list], starts[list + 1]);
    }

    internal static FlatLists<T> Read(ColumnReader reader)
    {
        FlatLists<T> lists = new(reader.Read<int>(), reader.Read<T>());
        ColumnReader.Require(lists.Count >= 0 && lists.Starts.Span[^1] == lists.Items.Length);
        return lists;
    }

    internal void Write(ColumnWriter writer)
    {
        writer.Write(Starts.Span);
        writer.Write(Items.Span);
    }
}

/// <summary>Texts in UTF-8, without an object for each.</summary>
internal sealed record FlatTexts(FlatLists<byte> Bytes)
{
    public int Count => Bytes.Count;

    public string this[int index] => Encoding.UTF8.GetString(Bytes[index]);

    public static FlatTexts Of(IEnumerable<string> texts) =>
        new(FlatLists<byte>.Of(texts.Select(Encoding.UTF8.GetBytes)));

    public static FlatTexts Read(ColumnReader reader) => new(FlatLists<byte>.Read(reader));

    public void Write(ColumnWriter writer) => Bytes.Write(writer);
}
