using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Why the rules refused a transaction: which rule, and the values that it saw.</summary>
/// <param name="Code">The rule.</param>
/// <param name="Values">In the order of the names in the reason's sentence.</param>
public sealed partial record Reason(ReasonCode Code, ImmutableArray<ReasonValue> Values)
{
    private const int ValuesMax = 8;

    public static Codec<Reason> Codec { get; } = RecordCodec<Reason>.Part()
        .Field(1, "code", x => x.Code, Codecs.Enum<ReasonCode>())
        .Field(2, "values", x => x.Values, Codecs.List(ReasonValue.Codec, 0, ValuesMax));

    /// <summary>The values by their names, for programs.</summary>
    public IEnumerable<KeyValuePair<string, ReasonValue>> Named =>
        Names(ReasonSentences.FormOf(Code).Text).Zip(Values, KeyValuePair.Create);

    /// <summary>In English.</summary>
    public override string ToString() => ReasonSentences.English(this);

    /// <summary>A text with the values in the places of their names.</summary>
    internal string Fill(string text)
    {
        string[] names = [.. Names(ReasonSentences.FormOf(Code).Text)];
        return Name().Replace(
            text, name => Values[Array.IndexOf(names, name.Groups[1].Value)].ToString()!);
    }

    internal static IEnumerable<string> Names(string text) =>
        Name().Matches(text).Select(each => each.Groups[1].Value);

    [GeneratedRegex(@"\{(\w+)\}", RegexOptions.CultureInvariant)]
    private static partial Regex Name();
}

/// <summary>What goes with a reason.</summary>
/// <param name="Outcome">The kind of refusal that it is.</param>
/// <param name="Text">In English, with a {name} for each value.</param>
internal sealed record ReasonForm(OutcomeCode Outcome, string Text);
