using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Hosting;

/// <summary>The surroundings of a company's business services, in a node or a simulation.</summary>
internal sealed record BusinessOptions
{
    public required HandlerLedger Ledger { get; init; }

    /// <summary>Takes a check that returns why the ledger must not get a transaction.</summary>
    public required Action<Func<Body, string?>> GuardSubmissions { get; init; }

    /// <summary>Signs with the company's identity key.</summary>
    public required SignMessage Sign { get; init; }

    public required IPeerCalls Calls { get; init; }

    /// <summary>Gives the services their clock, and takes their workers. It must not run yet.
    /// </summary>
    public required Supervisor Tasks { get; init; }

    /// <summary>The data directory, opened with <see cref="BusinessServices.Tables"/>.</summary>
    public required NodeStore Store { get; init; }

    public required SessionsConfig Sessions { get; init; }

    public required HealthSources Health { get; init; }

    public required ILoggerFactory Logs { get; init; }

    /// <summary>Returns the members whose nodes do not respond.</summary>
    public Func<ImmutableSortedSet<CompanyId>> Unreachable { get; init; } = () => [];

    public int CardsMax { get; init; } = CardLimits.CardsMax;

    /// <summary>False lets a test respond to the company's CDRs itself.</summary>
    public bool AcceptsCdrs { get; init; } = true;

    /// <summary>Lets a test of the eMSP's service replace single parts of its wiring.</summary>
    public Func<EmspOptions, EmspOptions> AdjustEmsp { get; init; } = wired => wired;

    /// <summary>Lets a test of the CPO's service replace single parts of its wiring.</summary>
    public Func<CpoOptions, CpoOptions> AdjustCpo { get; init; } = wired => wired;
}
