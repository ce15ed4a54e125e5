namespace Tomada.Settlement.Banks.Reading;

/// <summary>A small element of an XML file that is held in memory, without namespaces.</summary>
internal sealed class XmlPart(string name)
{
    private List<XmlPart>? _children;

    public string Name => name;

    /// <summary>The element's own text, as written.</summary>
    public string Text { get; set; } = "";

    /// <summary>The attribute Ccy.</summary>
    public string? Currency { get; init; }

    public void Add(XmlPart child) => (_children ??= []).Add(child);

    /// <summary>Follows the first child of each name.</summary>
    public XmlPart? At(params ReadOnlySpan<string> path)
    {
        XmlPart? at = this;
        foreach (string step in path)
        {
            at = at?.Child(step);
        }

        return at;
    }

    /// <summary>Returns the trimmed text at a path; null if it is missing or empty.</summary>
    public string? TextAt(params ReadOnlySpan<string> path) =>
        At(path)?.Text.Trim() is { Length: > 0 } text ? text : null;

    /// <summary>Returns the text at a path in upper case.</summary>
    public string? CodeAt(params ReadOnlySpan<string> path) => TextAt(path)?.ToUpperInvariant();

    public IEnumerable<XmlPart> All(string childName) =>
        _children?.Where(each => each.Name == childName) ?? [];

    /// <summary>Adds the texts of the wanted elements, in or below this one.</summary>
    public void Collect(Func<XmlPart, bool> isWanted, List<string> texts)
    {
        if (Text.Length > 0 && isWanted(this))
        {
            texts.Add(Text.Trim());
        }

        for (int i = 0; i < _children?.Count; i++)
        {
            _children[i].Collect(isWanted, texts);
        }
    }

    private XmlPart? Child(string childName)
    {
        for (int i = 0; i < _children?.Count; i++)
        {
            if (_children[i].Name == childName)
            {
                return _children[i];
            }
        }

        return null;
    }
}
