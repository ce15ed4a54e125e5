using System.Net;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Hub;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi;

/// <summary>The running bridge: its modules, its listener and the work for each backend.</summary>
internal sealed class OcpiBridge : IAsyncDisposable
{
    private static readonly TimeSpan s_reviewEvery = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_unregisterTimeout = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _stopping = new();
    private readonly List<OcpiModule> _modules;
    private readonly OcpiServer _server;
    private readonly Wakeup _added = new();

    /// <summary>Takes ownership of the context and the modules.</summary>
    public OcpiBridge(
        OcpiContext context, List<OcpiModule> modules, Func<bool> areCardsHeld,
        IPEndPoint? listen = null, PageOrigin? site = null)
    {
        (Context, _modules) = (context, modules);
        HubModule? hub = modules.OfType<HubModule>().SingleOrDefault();
        OcpiDispatcher dispatcher = new(Handshake, context.Routes, context.Logger, hub)
        {
            AreCardsHeld = areCardsHeld,
        };
        _server = new OcpiServer(context.Partners, dispatcher, _stopping.Token);
        Listener = new OcpiListener(context.Database, context.Partners, _server, listen, site);
        context.Partners.Changed += OnChanged;
    }

    public OcpiContext Context { get; }

    public OcpiHandshake Handshake => Context.Handshake;

    public OcpiListener Listener { get; }

    /// <summary>Whether every connection's work has started, and no request left any.</summary>
    public bool IsIdle => _added.IsIdle && _server.IsIdle;

    public T Module<T>()
        where T : OcpiModule => _modules.OfType<T>().Single();

    /// <summary>Registers at a backend, or renews the tokens; returns why that failed.</summary>
    public async Task<string?> BeginHandshakeAsync(
        OcpiPartner partner, (string Url, string Token)? start)
    {
        string? why = await Handshake.BeginAsync(partner, start, _stopping.Token);
        if (partner.Connection.Tokens.Offered is not null)
        {
            partner.Restart.Set();
        }

        return why;
    }

    /// <summary>Returns what the removal of a connection would lose; empty if nothing.</summary>
    public List<string> WhyNotRemove(OcpiPartner partner)
    {
        List<string> reasons = [.. _modules.Select(x => x.WhyNotRemove(partner)).OfType<string>()];
        if (Context.Outbox.CountMoney(partner.Name) is > 0 and var cdrs)
        {
            reasons.Add($"The backend has not confirmed {cdrs} CDR(s).");
        }

        if (Context.Problems.Count(partner.Name, onlyMoney: true) is > 0 and var problems)
        {
            reasons.Add($"'tomada ocpi problems' lists {problems} problem(s) about money.");
        }

        return reasons;
    }

    /// <summary>Starts the removal. It continues in the background, also after a restart.</summary>
    public async Task BeginRemovalAsync(OcpiPartner partner)
    {
        await Context.Partners.UpdateAsync(
            partner, each => each with { State = ConnectionState.Removing });
        partner.Restart.Set();
    }

    public async Task RunAsync(CancellationToken ct)
    {
        await using CancellationTokenRegistration stop = ct.Register(_stopping.Cancel);

        // The first steps can read much, and must not delay the node's start.
        await Task.Yield();
        List<Task> work =
        [
            Listener.RunAsync(ct),
            Context.Work.RunAsync("problem counts", _ => ReviewAsync(), ct),
            .. _modules.Select(each => each.RunAsync(ct)),
        ];
        Dictionary<OcpiPartner, Task> served = [];
        try
        {
            while (true)
            {
                foreach (OcpiPartner partner in Context.Partners.All.Except(served.Keys).ToList())
                {
                    served[partner] = ServeAsync(partner, ct);
                }

                await _added.WaitAsync(Due.WhenWoken, Context.Clock, ct);
                served = served.Where(each => !each.Value.IsCompleted).ToDictionary();
            }
        }
        finally
        {
            await Task.WhenAll([.. work, .. served.Values])
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Listener.DisposeAsync();
        await _server.DrainAsync();
        foreach (OcpiModule module in Enumerable.Reverse(_modules))
        {
            await ((module as IAsyncDisposable)?.DisposeAsync() ?? ValueTask.CompletedTask);
            (module as IDisposable)?.Dispose();
        }

        Context.Dispose();
        _stopping.Dispose();
    }

    private void OnChanged(OcpiPartner partner, PartnerChange change)
    {
        if (change == PartnerChange.Added)
        {
            _added.Set();
        }
        else if (change is PartnerChange.Registered or PartnerChange.Unregistered
            or PartnerChange.Configured)
        {
            partner.Restart.Set();
        }
    }

    /// <summary>Runs the work for a backend's state, and again whenever that changes.</summary>
    private async Task ServeAsync(OcpiPartner partner, CancellationToken ct)
    {
        await using ChildWork work = new();
        await Context.Work.RunAsync($"connection {partner.Name}", StepAsync, partner.Restart, ct);

        async Task<Due> StepAsync(CancellationToken stop)
        {
            await work.StopAsync();
            if (partner.Connection.State == ConnectionState.Removing)
            {
                await RemoveAsync(partner, stop);
                return Due.Done;
            }

            work.Start(run => Task.WhenAll(StartWork(partner, run)), stop);
            return Due.WhenWoken;
        }
    }

    private IEnumerable<Task> StartWork(OcpiPartner partner, CancellationToken ct)
    {
        if (partner.Connection.Tokens.Offered is not null)
        {
            yield return Handshake.ResumeAsync(partner, ct);
        }

        if (!partner.IsRegistered)
        {
            yield break;
        }

        yield return partner.WatchAsync(ct);
        yield return Context.Outbox.RunAsync(partner, ct);
        yield return Context.Pulls.RunAsync(partner, OcpiRole.Cpo, ct);
        yield return Context.Pulls.RunAsync(partner, OcpiRole.Emsp, ct);
        foreach (OcpiModule module in _modules)
        {
            yield return module.RunAsync(partner, ct);
        }
    }

    private async Task RemoveAsync(OcpiPartner partner, CancellationToken ct)
    {
        await partner.WaitForRequestsAsync(ct);
        OcpiConnection connection = partner.Connection;
        if (connection.Tokens.Incoming is not null
            && connection.UrlOf(ModuleIds.Credentials, OcpiSide.Sender) is { } url)
        {
            // A backend that misses this gets HTTP 401 from now on.
            await partner.Client.SendAsync(
                connection, url,
                OcpiClient.Setup(HttpMethod.Delete) with { Timeout = s_unregisterTimeout }, ct);
        }

        foreach (OcpiModule module in Enumerable.Reverse(_modules))
        {
            await module.RemoveAsync(partner, ct);
        }

        await Context.Partners.DeleteAsync(partner);
        Context.Pulls.Forget(partner);
        Context.Logger.ConnectionChanged(partner.Name, "The connection was removed.");
    }

    /// <summary>Health checks and metrics read only memory, so this counts for them.</summary>
    private async Task<Due> ReviewAsync()
    {
        foreach (OcpiPartner partner in Context.Partners.All)
        {
            partner.Backlog = new OcpiBacklog(
                Context.Outbox.Count(partner.Name), Context.Problems.Count(partner.Name),
                Context.Problems.Count(partner.Name, onlyMoney: true));
        }

        if (Context.Partners.All.Any(x => x.Backlog.Problems > OcpiLimits.ProblemsPerKindMax))
        {
            await Context.Problems.TrimAsync();
        }

        return Due.In(s_reviewEvery);
    }
}
