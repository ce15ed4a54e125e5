namespace Tomada.Routing;

/// <summary>A link between two nodes that stay, seen from one of them.</summary>
/// <param name="Takes">What it takes (<see cref="Routing.Takes"/>).</param>
/// <param name="To">The number of the other node in the core.</param>
internal readonly record struct CoreLink(ulong Takes, int To);

/// <summary>
/// The nodes that stay when all others are joined away, numbered from 0, with the links between
/// them side by side in memory.
/// </summary>
internal sealed class ShortcutCore
{
    private readonly int[] _nodes;
    private readonly int[] _numberOf;
    private readonly int[] _firstOut;
    private readonly CoreLink[] _out;
    private readonly int[] _firstIn;
    private readonly CoreLink[] _in;

    public ShortcutCore(Shortcuts shortcuts, int[] nodes)
    {
        _nodes = nodes;
        _numberOf = new int[shortcuts.Arcs.NodeCount];
        Array.Fill(_numberOf, -1);
        for (int number = 0; number < nodes.Length; number++)
        {
            _numberOf[nodes[number]] = number;
        }

        (_firstOut, _out) = Links(shortcuts, isBackward: false);
        (_firstIn, _in) = Links(shortcuts, isBackward: true);
    }

    public int Count => _nodes.Length;

    public int NodeOf(int number) => _nodes[number];

    /// <summary>The number of a node in the core; negative when it was taken out.</summary>
    public int NumberOf(int node) => _numberOf[node];

    /// <summary>The links that leave a node, or come to it.</summary>
    public ReadOnlySpan<CoreLink> Of(int number, bool isBackward)
    {
        int[] first = isBackward ? _firstIn : _firstOut;
        return (isBackward ? _in : _out).AsSpan(first[number], first[number + 1] - first[number]);
    }

    /// <summary>
    /// Leaves out each link that takes more than a way over one other node: no shortest way has it.
    /// </summary>
    private (int[] First, CoreLink[] Links) Links(Shortcuts shortcuts, bool isBackward)
    {
        int[] first = new int[_nodes.Length + 1];
        List<CoreLink> all = new(_nodes.Length * 4);
        ulong[] least = new ulong[_nodes.Length];
        for (int number = 0; number < _nodes.Length; number++)
        {
            ReadOnlySpan<Link> links = shortcuts.Of(_nodes[number]);
            foreach (ref readonly Link link in links)
            {
                least[_numberOf[link.Node]] = TakesOf(link, isBackward);
            }

            foreach (ref readonly Link link in links)
            {
                ulong there = TakesOf(link, isBackward);
                foreach (ref readonly Link then in shortcuts.Of(link.Node))
                {
                    ref ulong known = ref least[_numberOf[then.Node]];
                    if (known != 0)
                    {
                        known = Math.Min(
                            known, Takes.Sum(there, TakesOf(then, isBackward)));
                    }
                }
            }

            foreach (ref readonly Link link in links)
            {
                int to = _numberOf[link.Node];
                ulong takes = TakesOf(link, isBackward);
                if (takes < Takes.Never && takes == least[to])
                {
                    all.Add(new CoreLink(takes, to));
                }

                least[to] = 0;
            }

            first[number + 1] = all.Count;
        }

        return (first, [.. all]);
    }

    private static ulong TakesOf(in Link link, bool isBackward) =>
        isBackward ? link.In : link.Out;
}
