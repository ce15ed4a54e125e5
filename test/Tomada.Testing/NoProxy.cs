using System.Net;
using Xunit.Sdk;
using Xunit.v3;

namespace Tomada.Testing;

/// <summary>
/// Tests connect only to their own servers, which the machine's proxy cannot reach. Every test
/// project starts with this class (Directory.Build.targets).
/// </summary>
public sealed class NoProxy : ITestPipelineStartup
{
    public ValueTask StartAsync(IMessageSink diagnosticMessageSink)
    {
        HttpClient.DefaultProxy = new WebProxy();
        return ValueTask.CompletedTask;
    }

    public ValueTask StopAsync() => ValueTask.CompletedTask;
}
