namespace Tomada.Api.Tests;

/// <summary>The tests that read one running company.</summary>
[CollectionDefinition(nameof(SharedCompany))]
public sealed class SharedCompany : ICollectionFixture<OneCompany>;
