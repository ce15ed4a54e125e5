using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi;

/// <summary>
/// What the OCPI modules need from the rest of the node. A test sets only the parts that it uses.
/// </summary>
/// <param name="DataDirectory">The node's directory.</param>
/// <param name="Clock">The wall clock.</param>
/// <param name="Logger">The node's log.</param>
internal sealed record OcpiParts(string DataDirectory, TimeProvider Clock, ILogger Logger)
{
    public Supervisor Tasks { get; init; } = new(Clock, Logger, CancellationToken.None);

    public HandlerLedger Ledger { get; init; } = null!;

    public IPeerCalls Calls { get; init; } = null!;

    /// <summary>Whether a company is this one, or its node has a link to this node.</summary>
    public Func<CompanyId, bool> IsConnected { get; init; } = _ => true;

    /// <summary>The main database, with the blocks and the history index.</summary>
    public NodeStore Store { get; init; } = null!;

    public Func<HistoryView> History { get; init; } = null!;

    /// <summary>What the company's stations show.</summary>
    public ReadStations Stations { get; init; } = null!;

    /// <summary>Adds the backends' EVSEs to those stations; null removes them.</summary>
    public Action<Sites.BackendEvses?> ShowEvses { get; init; } = _ => { };

    public CardService Cards { get; init; } = null!;

    public CpoService Cpo { get; init; } = null!;

    public EmspService Emsp { get; init; } = null!;

    public SignedValueService SignedValues { get; init; } = null!;

    /// <summary>Whether the modules run without a connection too.</summary>
    public bool IsAlwaysOn { get; init; }

    public ITripServices Trips { get; init; } = null!;

    /// <summary>Replaces the network in tests.</summary>
    public HttpMessageHandler? Http { get; init; }
}
