using System.Reflection;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace Tomada.Testing;

/// <summary>Like <c>InlineData</c>, for a row that only <c>./check --full</c> runs.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class FullCheckDataAttribute(params object?[] data) : DataAttribute
{
    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(
        MethodInfo testMethod, DisposalTracker disposalTracker) => new(
        [new TheoryDataRow(data).WithTrait(FullCheckAttribute.Trait, FullCheckAttribute.Value)]);

    public override bool SupportsDiscoveryEnumeration() => true;
}
