using Microsoft.Data.Sqlite;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Devices;
using Tomada.Node.Handlers;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.World;

/// <summary>The services of one company that take part in billing, with real databases.</summary>
internal sealed class SimulatedNode : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly NodeStore? _store;
    private readonly Task _running;
    private readonly ErrorLog _log;
    private DeviceHandlers? _devices;

    public SimulatedNode(SimulatedNetwork network, CompanyId self)
    {
        (LocalLedger shared, TimeProvider clock) = (network.Ledger, network.Time.Clock);
        (IPeerCalls calls, ErrorLog log) = (network.Calls.Join(self), network.Log);
        _log = log;
        Folder = Directory.CreateDirectory(Path.Combine(network.Folder, self.Value)).FullName;
        Directory.CreateDirectory(Path.Combine(Folder, Revision.FolderName));
        Ledger = shared.Desk with
        {
            Self = self,
            Submit = (body, _) => Task.FromResult(shared.Submit(self, body)),
        };
        Tasks = new Supervisor(clock, log, _stop.Token);
        Cards = new CardService(
            self, Folder, calls, () => new([.. shared.State.Members.Keys], true), clock, log);
        Emsp = new EmspService(
            Folder, Ledger, calls, Cards.Cards,
            self == SimulatedNetwork.EmspId ? shared.Sign : shared.SignAsOther,
            network.Legs.GetValueOrDefault, new(), () => false, clock, log);
        Tasks.Add(Worker.Loop("eMSP", Emsp.RunAsync));
        if (self == SimulatedNetwork.EmspId)
        {
            Cards.OnOfflineList = Emsp.Standing.SendAsync;
            Emsp.Standing.Changed += () => Cards.Own.Announce([]);
            Cards.AddWorkers(Tasks);
        }
        else
        {
            _store = NodeStore.Open(
                Folder,
                network.HasDeviceHandlers
                    ? [CpoStore.Extension, DeviceStore.Extension]
                    : [CpoStore.Extension]);
            Cpo = new CpoService(
                _store, Ledger, calls, Cards.Cards, clock, log,
                findEarlier: Emsp.Tariffs.FindEarlier, findRemoved: Emsp.Tariffs.FindRemoved,
                listSince: Emsp.Tariffs.ListSince);
            Cpo.AddWorkers(Tasks);
            Payers = network.HasOutsidePayers ? new OutsidePayers(this, log) : null;
        }

        _running = Tasks.RunAsync(CancellationToken.None);
    }

    public string Folder { get; }

    public HandlerLedger Ledger { get; }

    public Supervisor Tasks { get; }

    public CardService Cards { get; }

    public EmspService Emsp { get; }

    /// <summary>Only the CPO's node has it.</summary>
    public CpoService Cpo { get; } = null!;

    /// <summary>Present at the CPO's node if outside eMSPs pay.</summary>
    public OutsidePayers? Payers { get; }

    /// <summary>Present while the node runs its device handlers.</summary>
    public NodeBroker? Broker { get; private set; }

    public bool IsStopped => _stop.IsCancellationRequested;

    /// <summary>Returns a number that each synced change of a database raises by one.</summary>
    public int CountSyncs(string database)
    {
        using SqliteConnection db =
            SqliteFiles.Connect(Path.Combine(Folder, database), SqliteOpenMode.ReadOnly, "");
        return Revision.Of(db);
    }

    public async Task ServeDevicesAsync()
    {
        DeviceHandlersOptions options = new()
        {
            Ledger = Ledger,
            Store = _store!,
            DataDirectory = Folder,
            Cpo = Cpo,
            Logger = _log,
            CreateBroker = (log, describe) => Broker = new NodeBroker(log, describe, Ledger.Wall),
        };
        _devices = await DeviceHandlers.StartAsync(options, _stop.Token);
        _devices.AddWorkers(Tasks);
    }

    /// <summary>Stops the node, and throws what has made it fail.</summary>
    public async ValueTask DisposeAsync()
    {
        if (IsStopped)
        {
            return;
        }

        Broker = null;
        await _stop.CancelAsync();
        await _running;
        await (_devices?.DisposeAsync() ?? ValueTask.CompletedTask);
        Payers?.Dispose();
        await Emsp.DisposeAsync();
        await Cards.DisposeAsync();
        _store?.Dispose();
        Tasks.Dispose();
        _stop.Dispose();
    }
}
