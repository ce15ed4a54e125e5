using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Handlers;

/// <summary>What makes the desks look again; one at a time.</summary>
internal abstract record HandlerInput
{
    private HandlerInput()
    {
    }

    public sealed record Device(Received Message) : HandlerInput;

    public sealed record Block(AppliedBlock Applied) : HandlerInput;

    /// <summary>
    /// More blocks passed than a follower can get one by one; this is where they led.
    /// </summary>
    public sealed record Skipped(LedgerState State) : HandlerInput;

    /// <summary>Time passed: commands are repeated and deadlines looked at.</summary>
    public sealed record Tick : HandlerInput;

    /// <summary>Code from another thread that needs the handlers' state.</summary>
    public sealed record Run(Action Work) : HandlerInput;

    /// <summary>Background work failed, so the node must stop.</summary>
    public sealed record Failed(Exception Why) : HandlerInput;

    /// <summary>Of a refused reservation: its final reply, with another plan or without.</summary>
    public sealed record Replanned(string Key, Reply Reply) : HandlerInput;
}
