using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Lab.Bench.Operations;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.OcpiSimulator;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>Three companies with one role each, so that a node's cost is a role's cost.</summary>
internal sealed class SessionsNetwork : IAsyncDisposable
{
    public const int OcppNode = 0;
    public const int EmspNode = 1;
    public const int OcpiNode = 2;

    /// <summary>A CDR counts as missing when none has been accepted for this long.</summary>
    private static readonly TimeSpan s_silenceMax = TimeSpan.FromMinutes(2);

    private readonly SessionsOptions _options;

    public SessionsNetwork(SessionsOptions options, FileInfo? program, string folder)
    {
        _options = options;
        System = new(folder, nodes: 3)
        {
            Name = program?.FullName ?? "this build",
            Program = program,
            Configure = AddGateway,
        };
        CardStations = new(System, OcppCpo);
        ReservedStations = new(System, OcpiCpo);
        Standby = new(System, OcppNode, folder);
    }

    public TomadaSystem System { get; }

    /// <summary>Has the <see cref="CardStations"/> and the <see cref="Standby"/>.</summary>
    public DemoCompany OcppCpo => System.Companies[OcppNode];

    /// <summary>Pays for every session.</summary>
    public DemoCompany Emsp => System.Companies[EmspNode];

    /// <summary>Has the <see cref="Backend"/> and the <see cref="ReservedStations"/>.</summary>
    public DemoCompany OcpiCpo => System.Companies[OcpiNode];

    public GatewayFleet CardStations { get; }

    public GatewayFleet ReservedStations { get; }

    public BenchStandby Standby { get; }

    /// <summary>Null if the load has no OCPI sessions.</summary>
    public SimulatedBackend? Backend { get; private set; }

    public SessionTotals Totals { get; } = new();

    public async Task StartAsync(CancellationToken stop)
    {
        await BenchRun.StartAsync(System, stop);
        await System.LiftLimitsAsync(stop);
        await ShareCardsAsync(stop);
        await CardStations.AddAsync(_options.Stations, _options.AgedTransactions, stop);
        await ChargeModelAsync(stop);

        BenchRun.Say($"Adding {_options.AgedSessions} earlier sessions, and creating the standby");
        AgedSessions aged =
            new(_options.AgedSessions, [.. CardStations.Stations.Select(each => each.Evse)], stop);
        await System.RestartAsync(
            EmspNode, () => aged.AddToEmsp(Emsp.DataDirectory, _options.Cards), stop);
        await Standby.StartAsync(() => aged.AddToCpo(OcppCpo.DataDirectory), stop);
        await Task.WhenAll(WaitUntilListedAsync(Emsp, stop), WaitUntilListedAsync(OcppCpo, stop));
        await Standby.WaitUntilCurrentAsync(Standby.DataDirectory, stop);

        await ConnectBackendAsync(stop);
        if (_options.EvsesFor(SessionKind.Reserved) is > 0 and var reserved)
        {
            await ReservedStations.AddAsync(reserved, agedTransactions: 0, stop);
            await ReservedStations.ConnectAsync(reserved, stop);
        }

        BenchRun.Say($"{OcppCpo.Id}: connecting the stations");
        await CardStations.ConnectAsync(_options.Stations, stop);
    }

    public SessionKind KindOf(Cdr cdr) => cdr switch
    {
        { Voucher: null } => SessionKind.Reserved,
        _ => cdr.Evse.Company == OcppCpo.Id ? SessionKind.Ocpp : SessionKind.Ocpi,
    };

    /// <summary>Returns a node's accepted CDRs once it has enough, or no more arrive.</summary>
    public async Task<List<Cdr>> WaitForCdrsAsync(
        DemoCompany company, int count, CancellationToken stop)
    {
        List<Cdr> accepted = [];
        Stopwatch silence = Stopwatch.StartNew();
        await System.WaitAsync("the CDRs to be accepted", HasAllAsync, stop);
        return accepted;

        async Task<bool> HasAllAsync()
        {
            List<Cdr> all = [];
            long? before = null;
            do
            {
                CdrPageAnswer page = await company.Control.CdrsAsync(before, stop);
                all.AddRange(page.Items);
                before = page.Before;
            }
            while (before is not null);

            int known = accepted.Count;
            accepted = all.FindAll(each => each.AcceptedAt is not null && each.Home == Emsp.Id);
            if (accepted.Count > known)
            {
                silence.Restart();
            }

            return accepted.Count >= Math.Max(count, all.Count) || silence.Elapsed > s_silenceMax;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await CardStations.DisposeAsync();
        await ReservedStations.DisposeAsync();
        await Standby.DisposeAsync();
        await System.DisposeAsync();
        await (Backend?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private NodeConfig AddGateway(int node, NodeConfig config) => node switch
    {
        OcppNode => config with { Ocpp = new(CardStations.Listen) },
        OcpiNode => config with { Ocpp = new(ReservedStations.Listen) },
        _ => config,
    };

    private async Task ShareCardsAsync(CancellationToken stop)
    {
        await CardsBench.ImportAsync(
            Emsp, Path.Combine(Emsp.Folder, "cards.csv"), _options.Cards, stop);
        await Emsp.Control.ShareCardsAsync(
            new(Companies: [$"{OcppCpo.Id}", $"{OcpiCpo.Id}"]), stop);
        foreach (DemoCompany cpo in (DemoCompany[])[OcppCpo, OcpiCpo])
        {
            await System.WaitAsync(
                "the cards to reach the CPOs",
                async () => (await cpo.Control.CardStatusAsync(stop)).Members
                    .Any(each => each.Received?.Cards == _options.Cards),
                stop);
        }
    }

    /// <summary>Runs the session whose records <see cref="AgedSessions"/> copies.</summary>
    private async Task ChargeModelAsync(CancellationToken stop)
    {
        SessionPlan plan =
            new(0, CardsBench.IdOf(0), TimeSpan.FromSeconds(2), SessionsOptions.Minutes);
        await CardStations.ConnectAsync(1, stop);
        await using OcppStation station = CardStations.Stations[0];
        await System.WaitAsync(
            "the first card", () => station.IsAuthorizedAsync(plan.Card, stop), stop);
        Totals.Expect(SessionKind.Ocpp, plan.EnergyWh);
        await station.ChargeAsync(plan.Card, plan, stop);
        if (await WaitForCdrsAsync(Emsp, 1, stop) is [])
        {
            throw UserException.Failed("The first session got no CDR. Check the logs.");
        }

        await System.WaitAsync(
            "the first session to be stored",
            () => Task.FromResult(AgedSessions.HasModel(OcppCpo.DataDirectory, Emsp.DataDirectory)),
            stop);
    }

    /// <summary>A node adds the aged sessions to its list once. That is no cost of the load.
    /// </summary>
    private async Task WaitUntilListedAsync(DemoCompany company, CancellationToken stop)
    {
        using NodeHttp http = new(company);
        await System.WaitAsync(
            $"{company.Id} to list its earlier sessions",
            async () => (bool)(await http.CallAsync("session-history?limit=1", null, stop))
                ["complete"]!,
            stop);
    }

    private async Task ConnectBackendAsync(CancellationToken stop)
    {
        if (_options.EvsesFor(SessionKind.Ocpi) is > 0 and var evses)
        {
            Backend = await OcpiBenchNetwork.StartBackendAsync(
                OcpiCpo, BackendRoles.Cpo, evses + OcpiBenchNetwork.EvsesPerLocation - 1, cards: 0);
            await OcpiBenchNetwork.PublishAsync(System, OcpiCpo, Backend, stop);
            await System.WaitAsync(
                "the cards to reach the backend",
                () => Task.FromResult(Backend.Cpo.Tokens.Count >= _options.Cards), stop);
        }
    }
}
