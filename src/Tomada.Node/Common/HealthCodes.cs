namespace Tomada.Node.Common;

/// <summary>The stable codes of the health checks. Alerts and scripts depend on them.</summary>
public static class HealthCodes
{
    public const string NoQuorum = "no-quorum";
    public const string ChainStalled = "chain-stalled";
    public const string MemberNotVoting = "member-not-voting";
    public const string MemberUnreachable = "member-unreachable";
    public const string ClockSkew = "clock-skew";
    public const string DiskSlow = "disk-slow";
    public const string DiskHung = "disk-hung";
    public const string DiskFull = "disk-full";
    public const string BrokerLost = "broker-lost";
    public const string DeviceLoginsRejected = "device-logins-rejected";
    public const string DuplicateNode = "duplicate-node";
    public const string RuleParked = "rule-parked";
    public const string PaymentOverdue = "payment-overdue";
    public const string BackupOld = "backup-old";
    public const string ShippingBehind = "shipping-behind";
    public const string RestoreUnconfirmed = "restore-unconfirmed";
    public const string KeyChangePending = "key-change-pending";
}
