using System.Diagnostics.Metrics;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Postgres;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>What differs between a voting node and a follower for <see cref="PostgresFeature"/>.
/// </summary>
/// <param name="Config">The settings; null if the feature is off.</param>
/// <param name="Ledger">Returns the ledger once it is loaded.</param>
internal sealed record PostgresSource(PostgresConfig? Config, Func<LedgerClient> Ledger)
{
    /// <inheritdoc cref="PostgresWriter.IsNodeCurrent"/>
    public Func<bool> IsCurrent { get; init; } = () => true;
}

/// <summary>Writes the ledger's history to PostgreSQL if that is configured.</summary>
internal sealed class PostgresFeature(
    PostgresSource source,
    NodeStore store,
    HealthSources health,
    DiskWatch disk,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<PostgresWriter> logger) : NodeFeature
{
    private PostgresWriter? _writer;

    /// <summary>The first block that must not be pruned.</summary>
    public long FirstNeeded => _writer?.FirstNeeded(disk.Space) ?? long.MaxValue;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (source.Config is null)
        {
            return Task.CompletedTask;
        }

        Parts parts = Own(new Parts(new PostgresTarget(source.Config, store.DataDirectory)));
        PostgresCheckFeature.Remember(store, parts.Target);
        LedgerClient ledger = source.Ledger();
        PostgresWriter writer = new(parts.Target, store, () => ledger.State, clock, logger)
        {
            IsNodeCurrent = source.IsCurrent,
        };
        parts.Meter.CreateObservableGauge(
            "tomada.postgres.height",
            () => writer.Height is { } height ? [new(height)] : (Measurement<long>[])[],
            description: "The last block that has been written to PostgreSQL.");
        _writer = writer;
        health.Add(writer.Check);
        tasks.Add(writer.CreateWorker());
        return Task.CompletedTask;
    }

    private sealed record Parts(PostgresTarget Target) : IAsyncDisposable
    {
        public Meter Meter { get; } = new(NodeMetrics.MeterName);

        public ValueTask DisposeAsync()
        {
            Meter.Dispose();
            return Target.DisposeAsync();
        }
    }
}
