using System.Collections.Immutable;

namespace Tomada.Node.Common;

/// <summary>The stable codes of the health checks. Alerts and scripts depend on them.</summary>
public static class HealthCodes
{
    public const string NoQuorum = "no-quorum";
    public const string ChainStalled = "chain-stalled";
    public const string MemberNotVoting = "member-not-voting";
    public const string MemberUnreachable = "member-unreachable";
    public const string ClockSkew = "clock-skew";
    public const string LedgerAhead = "ledger-ahead";
    public const string DiskSlow = "disk-slow";
    public const string DiskHung = "disk-hung";
    public const string DiskFull = "disk-full";
    public const string BrokerLost = "broker-lost";
    public const string DeviceLoginsRejected = "device-logins-rejected";
    public const string OpenFiles = "open-files";
    public const string DuplicateNode = "duplicate-node";
    public const string RuleParked = "rule-parked";
    public const string PaymentOverdue = "payment-overdue";
    public const string PaymentDue = "payment-due";
    public const string CreditLimit = "credit-limit";
    public const string BackupOld = "backup-old";
    public const string SingleDisk = "single-disk";
    public const string LastFullLog = "last-full-log";
    public const string ShippingBehind = "shipping-behind";
    public const string EventsDiverged = "events-diverged";
    public const string PostgresBehind = "postgres-behind";
    public const string StandbyNotReady = "standby-not-ready";
    public const string DataLost = "data-lost";
    public const string RestoreUnconfirmed = "restore-unconfirmed";
    public const string KeyChangePending = "key-change-pending";
    public const string KeysOutdated = "keys-outdated";
    public const string UpgradeNeeded = "upgrade-needed";
    public const string RecoveryNeeded = "recovery-needed";
    public const string RecoveryConflict = "recovery-conflict";
    public const string FollowerBehind = "follower-behind";
    public const string SourceUnusable = "source-unusable";
    public const string NodeBehind = "node-behind";
    public const string RuleFailed = "rule-failed";
    public const string MemberFaulty = "member-faulty";
    public const string PeerMismatch = "peer-mismatch";
    public const string NoPeers = "no-peers";
    public const string CheckFailed = "check-failed";
    public const string OcppGatewayDown = "ocpp-gateway-down";
    public const string OcppCertificate = "ocpp-certificate";
    public const string PowerLimit = "power-limit";
    public const string StationDown = "station-down";
    public const string OcpiBackendOffline = "ocpi-backend-offline";
    public const string OcpiReviewNeeded = "ocpi-review-needed";
    public const string PlannerLimit = "planner-limit";
    public const string SpendingLimit = "spending-limit";
    public const string TaskFailing = "task-failing";
    public const string NotificationFailing = "notification-failing";
    public const string SessionHeld = "session-held";
    public const string DisputeWaiting = "dispute-waiting";
    public const string VoteWaiting = "vote-waiting";
    public const string SessionRequested = "session-requested";
    public const string CdrUnaccepted = "cdr-unaccepted";
    public const string PaymentUnconfirmed = "payment-unconfirmed";
    public const string AgreementWaiting = "agreement-waiting";
    public const string RebateOpen = "rebate-open";
    public const string PlanExcludes = "plan-excludes";
    public const string SettlementRulesMissing = "settlement-rules-missing";
    public const string AuditBecomingPublic = "audit-becoming-public";

    /// <summary>Any other task for staff. Its <see cref="Duty.Action"/> names it.</summary>
    public const string TaskOpen = "task-open";

    /// <summary>Every check, the critical ones first. Each has an entry in the runbook.</summary>
    public static ImmutableArray<HealthCheck> All { get; } =
    [
        new(NoQuorum, HealthSeverity.Critical),
        new(ChainStalled, HealthSeverity.Critical),
        new(LedgerAhead, HealthSeverity.Critical),
        new(DiskHung, HealthSeverity.Critical),
        new(DiskFull, HealthSeverity.Critical),
        new(BrokerLost, HealthSeverity.Critical),
        new(OcppGatewayDown, HealthSeverity.Critical),
        new(DuplicateNode, HealthSeverity.Critical),
        new(KeyChangePending, HealthSeverity.Critical),
        new(KeysOutdated, HealthSeverity.Critical),
        new(UpgradeNeeded, HealthSeverity.Critical),
        new(RecoveryNeeded, HealthSeverity.Critical),
        new(RecoveryConflict, HealthSeverity.Critical),
        new(FollowerBehind, HealthSeverity.Critical),
        new(CheckFailed, HealthSeverity.Critical),
        new(MemberUnreachable, HealthSeverity.Warning),
        new(MemberNotVoting, HealthSeverity.Warning),
        new(MemberFaulty, HealthSeverity.Warning),
        new(NodeBehind, HealthSeverity.Warning),
        new(SourceUnusable, HealthSeverity.Warning),
        new(ClockSkew, HealthSeverity.Warning),
        new(DiskSlow, HealthSeverity.Warning),
        new(DeviceLoginsRejected, HealthSeverity.Warning),
        new(OpenFiles, HealthSeverity.Warning),
        new(RuleFailed, HealthSeverity.Warning),
        new(RuleParked, HealthSeverity.Warning),
        new(PaymentOverdue, HealthSeverity.Warning),
        new(BackupOld, HealthSeverity.Warning),
        new(LastFullLog, HealthSeverity.Warning),
        new(ShippingBehind, HealthSeverity.Warning),
        new(EventsDiverged, HealthSeverity.Warning),
        new(StandbyNotReady, HealthSeverity.Warning),
        new(DataLost, HealthSeverity.Warning),
        new(RestoreUnconfirmed, HealthSeverity.Warning),
        new(PostgresBehind, HealthSeverity.Warning),
        new(PeerMismatch, HealthSeverity.Warning),
        new(NoPeers, HealthSeverity.Warning),
        new(OcppCertificate, HealthSeverity.Warning),
        new(PowerLimit, HealthSeverity.Warning),
        new(OcpiBackendOffline, HealthSeverity.Warning),
        new(OcpiReviewNeeded, HealthSeverity.Warning),
        new(SpendingLimit, HealthSeverity.Warning),
        new(PlannerLimit, HealthSeverity.Warning),
        new(TaskFailing, HealthSeverity.Warning),
        new(NotificationFailing, HealthSeverity.Warning),
        new(StationDown, HealthSeverity.Notice),
        new(PaymentDue, HealthSeverity.Notice),
        new(CreditLimit, HealthSeverity.Notice),
        new(DisputeWaiting, HealthSeverity.Notice),
        new(VoteWaiting, HealthSeverity.Notice),
        new(SessionHeld, HealthSeverity.Notice),
        new(SessionRequested, HealthSeverity.Notice),
        new(CdrUnaccepted, HealthSeverity.Notice),
        new(PaymentUnconfirmed, HealthSeverity.Notice),
        new(AgreementWaiting, HealthSeverity.Notice),
        new(RebateOpen, HealthSeverity.Notice),
        new(PlanExcludes, HealthSeverity.Notice),
        new(SettlementRulesMissing, HealthSeverity.Notice),
        new(AuditBecomingPublic, HealthSeverity.Notice),
        new(TaskOpen, HealthSeverity.Notice),
        new(SingleDisk, HealthSeverity.Notice),
    ];
}

/// <summary>One health check.</summary>
/// <param name="Code">Its stable code.</param>
/// <param name="Severity">How urgent a failure is.</param>
public sealed record HealthCheck(string Code, HealthSeverity Severity);

/// <summary>How urgent a failed health check is.</summary>
public enum HealthSeverity
{
    /// <summary>The node serves its users, but someone must act during working hours.</summary>
    Warning,

    /// <summary>The service is down or in danger, and someone must act now.</summary>
    Critical,

    /// <summary>The node is healthy, but staff have something to decide.</summary>
    Notice,
}
