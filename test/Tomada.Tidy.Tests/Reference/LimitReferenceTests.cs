using System.Reflection;
using System.Text.RegularExpressions;
using Xunit;

namespace Tomada.Tidy.Tests.Reference;

/// <summary>Generates the page of limits from the classes whose names end in Limits.</summary>
public partial class LimitReferenceTests
{
    private const BindingFlags Static =
        BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>The page's sections in order. Those that users meet come first.</summary>
    private static readonly (string Heading, string Project, string Class)[] s_areas =
    [
        ("MQTT API", "DeviceApi", "DeviceLimits"),
        ("Public API", "Node", "PublicApiLimits"),
        ("Restricted audit", "Node", "ReaderLimits"),
        ("Staff accounts and the audit log", "Node", "StaffLimits"),
        ("Dashboard and EVSE history", "Node", "EvseLimits"),
        ("Ledger", "Ledger", "LedgerLimits"),
        ("Clearing", "Ledger", "ClearingLimits"),
        ("Bank files and accounts", "Settlement", "BankFileLimits"),
        ("Bank journal", "Settlement", "BankJournalLimits"),
        ("Keys", "Ledger", "KeyLimits"),
        ("Vouchers", "Ledger", "VoucherLimits"),
        ("Admission, reservations, faults and billing", "Charging", "ChargingLimits"),
        ("Reservations and sessions in a node", "Node", "HandlerLimits"),
        ("Retries of transactions", "Node", "SubmitLimits"),
        ("Ad hoc charging at your EVSEs", "Node", "CpoLimits"),
        ("OCPI: charging at a CPO backend", "Node", "BackendChargingLimits"),
        ("OCPI: reservations at a CPO backend", "Node", "BackendReservationLimits"),
        ("Cards", "Node", "CardLimits"),
        ("Sessions of your drivers", "Node", "EmspLimits"),
        ("OCPI: locations and tariffs of your backend", "Node", "SiteLimits"),
        ("OCPI: reading paged lists", "Import", "PagingLimits"),
        ("Driver app", "Node", "DriverAppLimits"),
        ("OCPP gateway", "Ocpp", "OcppLimits"),
        ("Metering", "Ocpp", "MeterLimits"),
        ("Locations and tariffs sent by OCPI", "Node", "FeedLimits"),
        ("OCPI bookings", "Node", "BookingLimits"),
        ("OCPI connections", "Node", "OcpiLimits"),
        ("Cards, commands and CDRs of an eMSP backend", "Node", "EmspModuleLimits"),
        ("OCPI simulator", "OcpiSimulator", "SimulatorLimits"),
        ("Signed meter values", "Node", "SignedValueLimits"),
        ("Drivers and imports in the staff app", "Node", "SetupLimits"),
        ("Session list", "Node", "SessionHistoryLimits"),
        ("Statements and reconciliation", "Settlement", "StatementLimits"),
        ("Statements in disputes", "Node", "DisputeLimits"),
        ("Invoices", "Settlement", "InvoiceLimits"),
        ("Managing OCPP stations", "Ocpp", "ManagementLimits"),
        ("MQTT broker", "Node", "BrokerLimits"),
        ("Car and station clients", "Devices", "ClientLimits"),
        ("Trip planner", "Routing", "RoutingLimits"),
        ("Trip planning in a node", "Node", "TripPlanLimits"),
        ("Map", "Node", "MapLimits"),
        ("Road import", "Import", "OsmLimits"),
        ("Audit", "Audit", "AuditLimits"),
        ("Node startup and database", "Node", "NodeLimits"),
        ("Health checks", "Node", "HealthLimits"),
        ("Backup and restore", "Node", "BackupLimits"),
        ("Log and metrics", "Node", "TelemetryLimits"),
        ("Shipping local events", "Node", "ShippingLimits"),
        ("PostgreSQL", "Node", "PostgresLimits"),
        ("Standby and handovers", "Node", "StandbyLimits"),
        ("Followers", "Node", "FollowLimits"),
        ("Creating a network", "Replication", "FoundingLimits"),
        ("Connections between nodes", "Node", "PeerLimits"),
        ("Calls between members", "Node", "CallLimits"),
        ("Replication", "Replication", "ReplicationLimits"),
        ("Consensus", "Consensus", "Limits"),
        ("Availability forecasts", "Replication", "OutlookLimits"),
        ("Cosigning", "Replication", "CosigningLimits"),
        ("Public log", "Node", "LogLimits"),
        ("Proofs", "Transparency", "TreeLimits"),
        ("History index", "Node", "HistoryLimits"),
        ("Uptime", "Node", "OutageLimits"),
        ("State history", "Node", "StateHistoryLimits"),
        ("Evidence", "Node", "EvidenceLimits"),
        ("Vote log", "Node", "VoteLogLimits"),
    ];

    /// <summary>Parses the speed limits of roads, and holds no limits of Tomada.</summary>
    private const string RoadSpeeds = "SpeedLimits";

    [Fact]
    public void The_page_of_limits_is_current() => GeneratedPage.AssertCurrent(
        "docs/reference/limits.md",
        string.Concat(s_areas.Select(area => Section(area.Heading, ClassOf(area)))));

    [Fact]
    public void Every_class_of_limits_has_a_section() => Assert.Equal(
        Repository.Files("src", ".cs")
            .SelectMany(Repository.Lines)
            .SelectMany(line => LimitsClass().Matches(line))
            .Select(match => match.Groups[1].Value)
            .Where(name => name != RoadSpeeds)
            .Order(StringComparer.Ordinal),
        s_areas.Select(area => area.Class).Order(StringComparer.Ordinal));

    [Fact]
    public void Every_limit_has_a_comment() => Faults.AssertNone(
        from area in s_areas
        from limit in LimitsOf(ClassOf(area))
        where string.IsNullOrEmpty(limit.Comment)
        select $"{area.Class}.{limit.Name} has no comment");

    [Theory]
    [InlineData("NoShowMs", 900_000, "15 min")]
    [InlineData("leadMs", 86_400_000, "1 day")]
    [InlineData("PayloadBytesMax", 65_536, "64 KiB")]
    [InlineData("EntryBytesMax", 65_535, "65,535 bytes")]
    [InlineData("RangeMMax", 10_000_000, "10,000 km")]
    [InlineData("NearLimitPermille", 1, "0.1%")]
    [InlineData("MembersMax", 10_000, "10,000")]
    public void A_value_is_shown_in_the_unit_that_its_name_gives(
        string name, int value, string shown) => Assert.Equal(shown, Units.Show(name, value));

    private static Type ClassOf((string Heading, string Project, string Class) area) =>
        Assembly.Load($"Tomada.{area.Project}").GetTypes().Single(type => type.Name == area.Class);

    private static string Section(string heading, Type type) =>
        $"## {heading}\n\n" + Markdown.Paragraph($"{Comments.Of(type)} Source: `{type.Name}`.")
        + Markdown.Table(
            ["Name", "Value", "Description"],
            from limit in LimitsOf(type)
            let value = Units.Show(limit.Name, limit.Value)
            select new[] { $"`{limit.Name}`", value, limit.Comment ?? "" });

    private static IEnumerable<(string Name, object Value, string? Comment)> LimitsOf(Type type) =>
    [
        .. from field in type.GetFields(Static)
           where !field.IsPrivate
           orderby field.MetadataToken
           select (field.Name, field.GetValue(null)!, Comments.Of(field)),
        .. from property in type.GetProperties(Static)
           orderby property.MetadataToken
           select (property.Name, property.GetValue(null)!, Comments.Of(property)),
    ];

    [GeneratedRegex(@"\bstatic (?:partial )?class (\w*Limits)\b")]
    private static partial Regex LimitsClass();
}
