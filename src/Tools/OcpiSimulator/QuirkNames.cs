using System.Text.Json;

namespace Tomada.OcpiSimulator;

/// <summary>Converts quirks to and from their names on the command line, such as no-link.</summary>
public static class QuirkNames
{
    public static IReadOnlyDictionary<string, Quirks> All { get; } = Enum.GetValues<Quirks>()
        .Where(quirk => quirk != Quirks.None)
        .ToDictionary(quirk => JsonNamingPolicy.KebabCaseLower.ConvertName($"{quirk}"));

    /// <exception cref="FormatException">There is no such quirk.</exception>
    public static Quirks Parse(string name) => All.TryGetValue(name, out Quirks quirk)
        ? quirk
        : throw new FormatException(
            $"There is no quirk '{name}'. 'tomada ocpi simulate --list-quirks' shows the names.");
}
