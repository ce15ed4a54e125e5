using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Node.Configuration;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests.Broker;

/// <summary>A device's secret must not cross a network unencrypted.</summary>
public sealed class SecretRoutesTests
{
    [Theory]
    [InlineData(null, "192.0.2.1", "http", 403)]
    [InlineData(true, "192.0.2.1", "http", 403)]
    [InlineData(false, "192.0.2.1", "http", 200)]
    [InlineData(null, "192.0.2.1", "https", 200)]
    [InlineData(null, "192.0.2.1", "wss", 200)]
    [InlineData(null, "::ffff:127.0.0.1", "http", 200)]
    public async Task Only_loopback_and_a_proxy_with_TLS_are_served_by_default(
        bool? setting, string listener, string scheme, int status)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore();
        builder.Services.AddRoutingCore();
        await using WebApplication app = builder.Build();
        app.ForSecrets(new(MqttMode.Embedded, null, LocalWebSocket: setting))
            .MapGet("/", _ => Task.CompletedTask);
        DefaultHttpContext context = new() { RequestServices = app.Services };
        context.Connection.LocalIpAddress = IPAddress.Parse(listener);
        context.Request.Scheme = scheme;

        Endpoint route = ((IEndpointRouteBuilder)app).DataSources.Single().Endpoints.Single();
        await route.RequestDelegate!(context);

        Assert.Equal(status, context.Response.StatusCode);
    }
}
