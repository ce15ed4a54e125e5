using System.Collections.Concurrent;
using System.Reflection;
using System.Text;
using System.Xml.Linq;

namespace Tomada.Testing;

/// <summary>What the comments in the code say of records and their fields.</summary>
internal static class Comments
{
    private static readonly ConcurrentDictionary<Assembly, Dictionary<string, XElement>> s_files =
        [];

    /// <summary>The summary of a type; null without one.</summary>
    public static string? Of(Type type) => TextOf(Find(type.Assembly, "T:" + NameOf(type)));

    /// <summary>That of a property, or of the constructor's parameter that it comes from.</summary>
    public static string? Of(PropertyInfo property)
    {
        Type type = property.DeclaringType!;
        return TextOf(Find(type.Assembly, $"P:{NameOf(type)}.{property.Name}"))
            ?? Text(Find(type.Assembly, "T:" + NameOf(type))?.Elements("param")
                .FirstOrDefault(each => (string?)each.Attribute("name") == property.Name));
    }

    /// <summary>Returns the summary of a constant or an enum value; null without one.</summary>
    public static string? Of(FieldInfo field) => TextOf(
        Find(field.DeclaringType!.Assembly, $"F:{NameOf(field.DeclaringType)}.{field.Name}"));

    private static string NameOf(Type type) =>
        (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName!.Replace('+', '.');

    private static XElement? Find(Assembly assembly, string member) =>
        s_files.GetOrAdd(assembly, Read).GetValueOrDefault(member);

    private static Dictionary<string, XElement> Read(Assembly assembly) =>
        XDocument.Load(Path.ChangeExtension(assembly.Location, ".xml")).Descendants("member")
            .ToDictionary(each => (string)each.Attribute("name")!);

    private static string? TextOf(XElement? member) => Text(member?.Element("summary"));

    private static string? Text(XElement? element)
    {
        if (element is null)
        {
            return null;
        }

        StringBuilder text = new();
        foreach (XNode node in element.Nodes())
        {
            text.Append(node switch
            {
                XText words => words.Value,
                // Names in the code, for readers who do not see it.
                XElement { Name.LocalName: "see" } see =>
                    ((string?)see.Attribute("cref"))?.Split('.')[^1] ?? see.Value,
                XElement other => other.Value,
                _ => string.Empty,
            });
        }

        return string.Join(' ', text.ToString().Split((char[]?)null, SplitOptions));
    }

    private const StringSplitOptions SplitOptions = StringSplitOptions.RemoveEmptyEntries;
}
