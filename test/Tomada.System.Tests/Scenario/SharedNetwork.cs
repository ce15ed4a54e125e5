using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>The scenarios that take turns on one network, and leave no lasting change.</summary>
[CollectionDefinition(nameof(SharedNetwork))]
public sealed class SharedNetwork : ICollectionFixture<OutsideNetwork>;
