using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Hosting;

namespace Tomada.Testing.Nodes;

/// <summary>The control listener of a node whose features have not started.</summary>
internal sealed class ControlListener : ILoggerFactory, IAsyncDisposable
{
    private readonly NodeTasks _tasks = new(CancellationToken.None);
    private readonly ILogger _logger;
    private readonly ServiceProvider _services;

    public ControlListener(string data, NodeConfig config, TimeProvider wall, ILogger logger)
    {
        _logger = logger;
        _services = NodeHost.Compose(new(data, config, SnapshotLook.Default), _tasks, wall, this);
        Server = ControlServer.Build(data, _services);
    }

    /// <summary>The server, which does not listen yet.</summary>
    public WebApplication Server { get; }

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        await _services.DisposeAsync();
        _tasks.Dispose();
    }

    ILogger ILoggerFactory.CreateLogger(string categoryName) => _logger;

    void ILoggerFactory.AddProvider(ILoggerProvider provider) => provider.Dispose();

    void IDisposable.Dispose() => _tasks.Dispose();
}
