using System.Collections.Immutable;
using System.Net;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Following;

/// <summary>A network of two whole nodes in the test process.</summary>
public sealed class Members : IAsyncLifetime
{
    private readonly TempDirectory _root = new();
    private int _directories;

    internal static CancellationToken Stop => TestContext.Current.CancellationToken;

    internal Member A { get; private set; } = null!;

    internal Member B { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        A = Launch("br-aaa", null);
        await UntilAsync(() => A.Endpoints?.Peer is not null);
        B = Launch("br-bbb", [HostPort.Parse(A.Endpoints!.Peer!)]);
        await UntilAsync(() => A.IsStarted && B.IsStarted);
        await GrowAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(A.StopAsync(), B.StopAsync());
        _root.Dispose();
    }

    /// <summary>Returns the path of a directory that does not exist yet.</summary>
    internal string NewDirectory() =>
        Path.Combine(_root.Path, $"follower-{Interlocked.Increment(ref _directories)}");

    /// <summary>Publishes a location, and returns the height of its block.</summary>
    internal Task<long> GrowAsync() => A.ApplyAsync(new PutLocation(
        new LocationId(A.Company, "posto"), $"Posto {A.Ledger.State.Height}", "BR-324", "Salvador",
        -12_971_111, -38_510_833, "America/Bahia"));

    internal static Task UntilAsync(
        Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        UntilAsync(() => Task.FromResult(condition()), what);

    internal static async Task UntilAsync(
        Func<Task<bool>> condition, [CallerArgumentExpression(nameof(condition))] string what = "")
    {
        long started = TimeProvider.System.GetTimestamp();
        using PeriodicTimer poll = new(TimeSpan.FromMilliseconds(25));
        while (!await condition())
        {
            Assert.True(
                TimeProvider.System.GetElapsedTime(started).TotalSeconds < 60, $"Timeout: {what}");
            await poll.WaitForNextTickAsync(Stop);
        }
    }

    private Member Launch(string id, ImmutableArray<HostPort>? seeds)
    {
        CompanyId company = CompanyId.Parse(id);
        string data = Path.Combine(_root.Path, id);
        IPEndPoint any = new(IPAddress.Loopback, 0);
        new NodeConfig(
            company, id, new("test", "abra-te-sesamo", null, 2, true), null, new(any),
            new(MqttMode.Embedded, any), new(any), new(any), seeds,
            Log: new(LogThreshold.Error)).Save(data);
        NodeKeys.Create(data, company, TimeProvider.System).Dispose();
        return new Member(company, data);
    }

    internal sealed class Member
    {
        private readonly Func<Task> _stop;
        private volatile IServiceProvider? _services;

        public Member(CompanyId company, string directory)
        {
            (Company, Directory) = (company, directory);
            CancellationTokenSource stop = new();
            Task running = Task.Run(
                () => NodeHost.RunAsync(directory, false, all =>
                {
                    Ledger = all.GetRequiredService<LedgerFeature>().Client;
                    _services = all;
                }, stop.Token),
                CancellationToken.None);
            _stop = async () =>
            {
                await stop.CancelAsync();
                await running;
            };
        }

        public CompanyId Company { get; }

        public string Directory { get; }

        public bool IsStarted => _services is not null;

        public NodeEndpoints? Endpoints => NodeEndpoints.TryLoad(Directory);

        public Uri Url => new($"http://{Endpoints!.Http}");

        public LedgerClient Ledger { get; private set; } = null!;

        public NodeKeys Keys => _services!.GetRequiredService<NodeKeys>();

        public async Task<long> ApplyAsync(Body body)
        {
            TransactionResult result = await Ledger.SubmitAsync(body, Stop);
            Assert.True(result.IsApplied, result.Explain());
            return Ledger.State.Height;
        }

        public Task StopAsync() => _stop();
    }
}
