using Xunit.v3;

namespace Tomada.Testing;

/// <summary>
/// Leaves tests to <c>./check --full</c>, because they are slow or need more than .NET and Node.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
public sealed class FullCheckAttribute : Attribute, ITraitAttribute
{
    internal const string Trait = "level";
    internal const string Value = "full";

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, Value)];
}
