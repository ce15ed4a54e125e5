using Microsoft.Data.Sqlite;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Handlers;
using Tomada.Node.Hosting;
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
    private readonly SimulatedNetwork _network;
    private readonly BusinessNode _node;

    public SimulatedNode(SimulatedNetwork network, CompanyId self)
    {
        _network = network;
        (LocalLedger shared, bool isCpo) = (network.Ledger, self == SimulatedNetwork.CpoId);
        Folder = Directory.CreateDirectory(Path.Combine(network.Folder, self.Value)).FullName;
        Directory.CreateDirectory(Path.Combine(Folder, Revision.FolderName));
        Store = BusinessNode.OpenStore(Folder);
        HandlerLedger ledger = network.Time.Traffic.Delay(shared.Desk with
        {
            Self = self,
            Submit = (body, _) => Task.FromResult(shared.Submit(self, body)),
            Prepare = body => shared.Prepare(self, body),
        });
        _node = new(Store, ledger, isCpo ? shared.SignAsOther : shared.Sign, network.Time.Clock)
        {
            Calls = network.Calls.Join(self),
            Log = network.Log,
            Adjust = wired => wired with
            {
                Sessions = network.Sessions,
                AdjustCpo = cpo => cpo with
                {
                    SessionsOf = trip => cpo.SessionsOf(trip).Concat(network.OtherCharges),
                },
            },
            Devices = (isCpo ? network.HasDeviceHandlers : network.HasCars) ? UseMemory : null,
        };
        Started = StartAsync(isCpo && network.HasOutsidePayers);
    }

    /// <summary>It is complete at once, unless the node starts from restored data.</summary>
    public Task Started { get; }

    public string Folder { get; }

    public NodeStore Store { get; }

    public HandlerLedger Ledger => _node.Ledger;

    public Supervisor Tasks => _node.Tasks;

    public BusinessServices Services => _node.Services;

    public CardService Cards => Services.Cards;

    public EmspService Emsp => Services.Emsp;

    public CpoService Cpo => Services.Cpo;

    /// <summary>Present at the CPO's node if outside eMSPs pay.</summary>
    public OutsidePayers? Payers { get; private set; }

    /// <summary>Present while the node runs its device handlers.</summary>
    public NodeBroker? Broker { get; private set; }

    public bool IsStopped => _node.IsStopped;

    /// <summary>Returns a number that each synced change of a database raises by one.</summary>
    public int CountSyncs(string database)
    {
        using SqliteConnection db =
            SqliteFiles.Connect(Path.Combine(Folder, database), SqliteOpenMode.ReadOnly, "");
        return Revision.Of(db);
    }

    /// <summary>Stops the node, and throws what has made it fail.</summary>
    public async ValueTask DisposeAsync()
    {
        if (IsStopped)
        {
            return;
        }

        Broker = null;
        await _node.DisposeAsync();
        Payers?.Dispose();
        Store.Dispose();
    }

    private async Task StartAsync(bool hasPayers)
    {
        await _node.StartAsync();
        Emsp.AddLegSource(_network.Legs.GetValueOrDefault);
        Payers = hasPayers ? new OutsidePayers(this, _network.Log) : null;
    }

    private DeviceHandlersOptions UseMemory(DeviceHandlersOptions wired) => wired with
    {
        CreateBroker = (log, describe) => Broker = new NodeBroker(log, describe, wired.Wall),
    };
}
