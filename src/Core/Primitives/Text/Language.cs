namespace Tomada.Primitives;

/// <summary>A language in which people read Tomada's texts.</summary>
public sealed class Language
{
    private Language()
    {
    }

    public static Language English { get; } = new();

    /// <summary>Brazilian Portuguese.</summary>
    public static Language Portuguese { get; } = new();

    /// <summary>The ISO 639-1 code.</summary>
    public string Code => this["en", "pt"];

    /// <summary>Chooses this language's form of a phrase.</summary>
    public string this[string english, string portuguese] => this == English ? english : portuguese;

    /// <summary>Returns the language with this code, or null if there is none.</summary>
    public static Language? Find(string? code) =>
        Array.Find([English, Portuguese], each => each.Code == code);

    public override string ToString() => Code;
}
