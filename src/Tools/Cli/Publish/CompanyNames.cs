using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary>Shows companies by name, with the ID that commands take.</summary>
internal sealed class CompanyNames(IReadOnlyDictionary<string, string> names)
{
    /// <summary>Returns "Aratu Energia (br-aaa)", or the ID alone if there is no name.</summary>
    public string this[CompanyId company] =>
        names.TryGetValue(company.Value, out string? name) && name != company.Value
            ? $"{name} ({company})"
            : company.Value;

    public string List(IEnumerable<CompanyId> companies) =>
        string.Join(", ", companies.Select(each => this[each]));
}
