using System.Net;
using Tomada.Api.Control;
using Tomada.Faults.Lan;
using Tomada.Primitives;

namespace Tomada.Faults;

/// <summary>One company: the machine of its active node, and possibly a standby.</summary>
public sealed class Site : IDisposable
{
    private readonly TcpRelay _devices;
    private volatile Machine _active;

    internal Site(CompanyId id, Machine[] machines)
    {
        (Id, Machines, _active) = (id, machines, machines[0]);
        _devices = new TcpRelay(() => Active.Mqtt);
    }

    public CompanyId Id { get; }

    public IReadOnlyList<Machine> Machines { get; }

    /// <summary>The machine whose node votes. It changes at a handover.</summary>
    public Machine Active
    {
        get => _active;
        internal set
        {
            _active = value;
            _devices.Reset();
        }
    }

    /// <summary>The other machine, or null if the company has only one.</summary>
    public Machine? Standby => Machines.FirstOrDefault(each => each != Active);

    /// <summary>The data directory of the active node.</summary>
    public string DataDirectory => Active.DataDirectory;

    /// <summary>A fixed address that leads to the active node's embedded MQTT broker.</summary>
    public IPEndPoint Devices => _devices.Address;

    /// <summary>Waits until the active node votes, has caught up and serves its clients.</summary>
    public Task ReadyAsync(CancellationToken stop) => Wait.UntilAsync(
        $"{Active} to vote and catch up",
        async limit => IsReady(await Active.TryStatusAsync(limit))
            && Api.NodeEndpoints.TryLoad(DataDirectory)?.Http is not null,
        stop);

    public override string ToString() => Id.Value;

    public void Dispose() => _devices.Dispose();

    // The status of a busy network is often a block or two behind.
    private static bool IsReady(StatusAnswer? status) =>
        status is { Phase: "RUNNING", NotVoting: "" } && status.NetworkHeight <= status.Height + 2;
}
