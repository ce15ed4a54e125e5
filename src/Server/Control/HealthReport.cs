using System.Collections.Immutable;
using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Turns the list of problems into the control API's responses.</summary>
internal sealed class HealthReport(
    NodeConfig config, HealthMonitor monitor, NodePhase phase, Started<LastBackup> backup)
{
    private static readonly string[] s_troubles =
    [
        HealthCodes.NoQuorum, HealthCodes.ChainStalled, HealthCodes.DuplicateNode,
        HealthCodes.MemberUnreachable, HealthCodes.MemberNotVoting, HealthCodes.ClockSkew,
        HealthCodes.PeerMismatch, HealthCodes.NoPeers,
    ];

    private static readonly string[] s_ofStandby =
    [
        HealthCodes.DiskHung, HealthCodes.DiskFull, HealthCodes.FollowerBehind,
        HealthCodes.CheckFailed, HealthCodes.SourceUnusable, HealthCodes.DiskSlow,
        HealthCodes.StandbyNotReady, HealthCodes.PostgresBehind, HealthCodes.PlannerLimit,
        HealthCodes.TaskFailing,
    ];

    /// <summary>The control listener's address. The system may have chosen its port.</summary>
    public IPEndPoint Listener { get; set; } = config.Control.Listen;

    public HealthProbes Probes => new(ListNotActive, ListNotReady);

    private ImmutableArray<HealthProblem> Problems => monitor.Problems;

    /// <summary>Notifications link to a host name, because their readers use passkeys.</summary>
    public HealthProblemAnswer[] ListProblems() =>
        [.. Problems.Select(each => Link(each, new($"http://localhost:{Listener.Port}")))];

    /// <summary>Returns the messages for the network's <c>troubles</c> field.</summary>
    public string[] ListTroubles() =>
        [.. Problems.Where(each => s_troubles.Contains(each.Code)).Select(each => each.Message)];

    /// <summary>Returns why the node is not ready; empty if it is.</summary>
    public string[] ListNotReady() =>
        phase.HasStarted ? monitor.ListOutages() : [HealthProbes.Starting];

    /// <summary>Links to the address at which <c>tomada company open</c> signs in.</summary>
    public HealthAnswer Describe() => Describe(
        config.Company, monitor, phase.HasStarted, ListNotReady() is [], IsOfMember, IsSetUp,
        each => Link(each, PageAddress.Of(Listener)));

    /// <summary>Describes a standby that has started.</summary>
    public static HealthAnswer DescribeStandby(
        CompanyId company, HealthMonitor monitor, bool isReady) => Describe(
        company, monitor, hasStarted: true, isReady, check => s_ofStandby.Contains(check.Code),
        _ => true, Describe);

    private static HealthAnswer Describe(
        CompanyId company, HealthMonitor monitor, bool hasStarted, bool isReady,
        Func<HealthCheck, bool> runs, Func<string, bool> isSetUp,
        Func<HealthProblem, HealthProblemAnswer> describe)
    {
        ImmutableArray<HealthProblem> problems = monitor.Problems;
        return new HealthAnswer(
            company.Value,
            hasStarted,
            isReady,
            [.. problems.Select(describe)],
            [
                .. HealthCodes.All.Where(runs).Select(check => new HealthCheckAnswer(
                    check.Code,
                    NameOf(check.Severity),
                    problems.All(each => each.Code != check.Code),
                    isSetUp(check.Code))),
            ],
            [
                .. monitor.Changes.Select(each => new HealthChangeAnswer(
                    Format(each.At), each.HasEnded, describe(each.Problem))),
            ]);
    }

    private string[] ListNotActive() => phase switch
    {
        { IsHandingOver: true } => ["handing-over"],
        { HasStarted: false } => [HealthProbes.Starting],
        _ => [],
    };

    private static bool IsOfMember(HealthCheck check) =>
        check.Code is not (HealthCodes.FollowerBehind or HealthCodes.SourceUnusable);

    private bool IsSetUp(string code) => code switch
    {
        HealthCodes.BackupOld => backup.Current is { Exists: true },
        HealthCodes.ShippingBehind => config.Backup?.ShipTo is not null,
        HealthCodes.StandbyNotReady => config.Standby is not null,
        _ => true,
    };

    private static HealthProblemAnswer Describe(HealthProblem problem) => new(
        problem.Code, problem.Subject, NameOf(problem.Severity), problem.Message,
        Format(problem.Since), Link: null, problem.Duty?.Action, problem.Duty?.Partner?.Value,
        problem.Duty?.Amount, problem.Duty?.Deadline, problem.Duty?.Count);

    private static string PageOf(HealthProblem problem) => problem switch
    {
        { Duty: { } duty } => duty.Page,
        { Code: HealthCodes.MemberUnreachable or HealthCodes.MemberFaulty } => "network",
        { Code: HealthCodes.SettlementRulesMissing } => "network/rules",
        { Code: HealthCodes.SessionHeld or HealthCodes.SessionRequested } => "sessions?show=review",
        { Code: HealthCodes.PlanExcludes } => "plans",
        { Code: HealthCodes.OcpiBackendOffline or HealthCodes.OcpiReviewNeeded } => "ocpi",
        { Code: HealthCodes.StationDown or HealthCodes.PowerLimit, Subject: not "…" } =>
            $"locations/{Uri.EscapeDataString(problem.Subject)}",
        _ => "settings/health",
    };

    private HealthProblemAnswer Link(HealthProblem problem, Uri local)
    {
        Uri site = config.Staff is { } staff ? new Uri($"{staff.Url}") : local;
        return Describe(problem) with
        {
            Link = $"{new Uri(site, StaffSite.Page)}#/{PageOf(problem)}",
        };
    }

    private static string NameOf(HealthSeverity severity) => severity switch
    {
        HealthSeverity.Critical => "critical",
        HealthSeverity.Notice => HealthProblemAnswer.Notice,
        _ => "warning",
    };

    private static string Format(DateTimeOffset time) =>
        new Timestamp(time.ToUnixTimeMilliseconds()).ToString();
}
