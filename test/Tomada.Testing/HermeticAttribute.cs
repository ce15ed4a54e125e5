using System.Diagnostics;
using System.Diagnostics.Tracing;
using System.Reflection;
using System.Runtime.CompilerServices;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace Tomada.Testing;

/// <summary>
/// Fails a test that uses a socket or starts a real timer, also through a helper or the product.
/// Every project of <c>dotnet test</c> has this attribute (Directory.Build.targets).
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class HermeticAttribute : BeforeAfterTestAttribute
{
    private static readonly ConditionalWeakTable<ITest, string> s_firstUses = [];
    private static readonly Listener s_listener = new();

    // It must listen before the constructor of the first test class runs.
    public HermeticAttribute() => GC.KeepAlive(s_listener);

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (s_firstUses.Remove(test, out string? use))
        {
            Assert.Fail(use);
        }
    }

    private static void Record(ITest test, string what, string instead)
    {
        StackTrace callers = new(new StackTrace(fNeedFileInfo: true).GetFrames()
            .Where(frame => IsOurs(TypeOf(frame)) && !IsGuard(TypeOf(frame))));
        s_firstUses.TryAdd(
            test,
            $"This test uses {what}. Use {instead}, or move it to Tomada.System.Tests.\n{callers}");
    }

    private static Type? TypeOf(StackFrame frame) => frame.GetMethod()?.DeclaringType;

    private static bool IsGuard(Type? type) =>
        type == typeof(HermeticAttribute) || type == typeof(Listener);

    private static bool IsOurs(Type? type) =>
        type?.Namespace?.StartsWith("Tomada", StringComparison.Ordinal) == true;

    /// <summary>
    /// Libraries have timers that decide nothing in a test, such as SQLite's for idle connections.
    /// </summary>
    private static bool IsCalledByOurCode() => IsOurs(new StackTrace().GetFrames().Select(TypeOf)
        .FirstOrDefault(type => !IsGuard(type) && type?.Assembly != typeof(Timer).Assembly));

    /// <summary>The runtime raises these events on the thread that causes them.</summary>
    private sealed class Listener : EventListener
    {
        private const EventKeywords ThreadTransfers = (EventKeywords)0x10;
        private const int TimerTransfer = 1;

        protected override void OnEventSourceCreated(EventSource eventSource)
        {
            if (eventSource.Name == "System.Net.Sockets")
            {
                EnableEvents(eventSource, EventLevel.Informational);
            }

            if (eventSource.Name == "System.Diagnostics.Eventing.FrameworkEventSource")
            {
                EnableEvents(eventSource, EventLevel.Informational, ThreadTransfers);
            }
        }

        protected override void OnEventWritten(EventWrittenEventArgs eventData)
        {
            if (TestContext.Current.Test is not { } test)
            {
                return;
            }

            if (eventData.EventName is "ConnectStart" or "AcceptStart")
            {
                Record(test, "a socket", "a link in memory");
            }

            if (eventData is { EventName: "ThreadTransferSend", Payload: [_, TimerTransfer, ..] }
                && IsCalledByOurCode())
            {
                Record(test, "a real timer", "a FakeTimeProvider");
            }
        }
    }
}
