using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Hosting;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>The control listener of a node whose features have not started.</summary>
internal sealed class ControlListener : ILoggerFactory, IAsyncDisposable
{
    private readonly Supervisor _tasks;
    private readonly ILogger _logger;
    private readonly ServiceProvider _services;

    public ControlListener(string data, NodeConfig config, TimeProvider wall, ILogger logger)
    {
        _logger = logger;
        _tasks = new(wall, logger, CancellationToken.None);
        _services = NodeHost.Compose(
            new(data, config, wall, SnapshotLook.Default), new(data, config, wall, logger), _tasks,
            this);
        Server = ControlServer.Build(data, _services);
    }

    /// <summary>The server, which does not listen yet.</summary>
    public WebApplication Server { get; }

    /// <summary>Returns the settings of a company that listens on free loopback ports.</summary>
    public static NodeConfig ConfigOf(CompanyId company)
    {
        IPEndPoint any = new(IPAddress.Loopback, 0);
        return new(
            company, "Aratu", new("alone", "abra-te-sesamo", null, 1, true), null, new(any),
            new(MqttMode.Embedded, any), new(any), new(any));
    }

    /// <summary>Supplies a service as if its feature had started.</summary>
    public void Provide<T>(T service)
        where T : class => _services.GetRequiredService<Started<T>>().Set(service);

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
