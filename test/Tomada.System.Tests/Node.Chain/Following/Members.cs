using Microsoft.Extensions.DependencyInjection;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Following;

/// <summary>A network of two whole nodes in the test process.</summary>
public sealed class Members : IAsyncLifetime
{
    private readonly TestNetwork _network = new(founders: 2);
    private int _directories;

    internal static CancellationToken Stop => TestContext.Current.CancellationToken;

    internal Member A { get; private set; } = null!;

    internal Member B { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        (A, B) = (Add(0), Add(1));
        await _network.StartAsync(Stop);
        await GrowAsync();
    }

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    /// <summary>Returns the path of a directory that does not exist yet.</summary>
    internal string NewDirectory() =>
        Path.Combine(_network.Folder, $"follower-{Interlocked.Increment(ref _directories)}");

    /// <summary>Publishes a location, and returns the height of its block.</summary>
    internal Task<long> GrowAsync() => A.ApplyAsync(new PutLocation(
        new LocationId(A.Company, "posto"), $"Posto {A.Ledger.State.Height}", "BR-324", "Salvador",
        -12_971_111, -38_510_833, "America/Bahia"));

    private Member Add(int index) => _network.Own(new Member(
        TestNetwork.CompanyAt(index),
        _network.CreateData(config => config with { Log = new(LogThreshold.Error) })));

    internal sealed class Member(CompanyId company, string data) : InProcessNode(data)
    {
        public CompanyId Company => company;

        public Uri Url => new($"http://{Addresses!.Http}");

        public NodeKeys Keys => Services.GetRequiredService<NodeKeys>();

        public async Task<long> ApplyAsync(Body body)
        {
            TransactionResult result = await Ledger.SubmitAsync(body, Stop);
            Assert.True(result.IsApplied, result.Explain());
            return Ledger.State.Height;
        }
    }
}
