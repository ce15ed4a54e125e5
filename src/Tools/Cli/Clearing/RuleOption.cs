using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Cli.Clearing;

/// <summary>The option of <c>tomada company set-rules</c> for one network rule.</summary>
/// <param name="Name">The option.</param>
/// <param name="Field">The rule's name in JSON. For a number, its ending gives the unit.</param>
/// <param name="Range">The values that the ledger allows, for people.</param>
/// <param name="Help">What the rule means.</param>
internal sealed partial record RuleOption(string Name, string Field, string Range, string Help)
{
    private const string Off = "off";
    private const string On = "on";

    /// <summary>Every rule except the version, edition, heartbeat and auditors.</summary>
    public static RuleOption[] All { get; } =
    [
        new("--period", "periodMs", "1m to 366d, or off",
            "The length of a settlement period, after which it closes automatically"),
        new("--calendar-months", "periodTimeZone",
            "a time zone such as America/Sao_Paulo, or off",
            "Close a period at the end of each calendar month, instead of using --period"),
        new("--month-end", "monthEnd", "on or off",
            "Without the two above, close a period when each month ends in UTC"),
        new("--payment-time", "paymentMs", "1m to 90d, or off",
            "The time from the end of a period until its payments are overdue"),
        new("--acceptance-time", "acceptanceMs", "1m to 90d",
            "The time to accept a CDR, to respond to a dispute, and to vote on one"),
        new("--credit-limit-minor", "creditLimit", "a whole number from 0 to 10^15",
            "The most that a company can owe, in minor units (cents) of each currency"),
        new("--reverse-charge", "reverseCharge", "on or off",
            "Leave the tax out of what an eMSP owes a CPO in another country"),
        new("--restricted-audit", "restrictedAudit", "on or off",
            "Serve the ledger's entries only to members and admitted auditors"),
        new("--break-penalty", "breakPenaltyPermille", "0.1% to 100%, or off",
            "The penalty for failing to honor a reservation, as a share of its price"),
        new("--idle-cap", "idleCapPermille", "0.1% to 1000%, or off",
            "The most that staying after the window can cost, as a share of the price cap"),
        new("--lead-time", "leadMs", "0s to 1d",
            "How long before a reservation window the EVSE shows RESERVED"),
        new("--grid", "gridMs", "1m to 1h",
            "Reservation windows start and end on multiples of this time"),
        new("--horizon", "horizonMs", "1d to 366d",
            "How far ahead a reservation window can end"),
        new("--decision-time", "decisionMaxMs", "1s to 1h",
            "The longest time that a trip can give CPOs to accept its legs"),
        new("--session-grace", "sessionGraceMs", "1m to 30d",
            "How long after its window a session can still reach the ledger"),
        new("--report-time", "reportMs", "1d to 90d",
            "How long a CPO can report an ad hoc session"),
        new("--key-delay", "keyDelayMs", "1s to 6d",
            "How long a new identity key or first recovery key waits"),
        new("--validity", "validityMaxMs", "1m to 1d",
            "The longest time that a transaction can stay valid"),
        new("--archive-threshold", "archiveThreshold", "0 to 100000000",
            "How many finished sessions and trips stay in memory before the oldest are archived"),
        new("--clock-factor", "clockFactor", "1 to 7200",
            "The speed of the ledger clock in a simulated network"),
    ];

    /// <summary>The placeholder for the option's value in the help.</summary>
    public string ValueName => this switch
    {
        { IsDuration: true } => "duration",
        { IsShare: true } => "percent",
        { IsZone: true } => "zone",
        { IsSwitch: true } => "on|off",
        _ => "n",
    };

    private bool IsDuration => Field.EndsWith("Ms", StringComparison.Ordinal);

    private bool IsShare => Field.EndsWith("Permille", StringComparison.Ordinal);

    private bool IsZone => Field == "periodTimeZone";

    private bool IsSwitch => Field is "reverseCharge" or "restrictedAudit" or "monthEnd";

    /// <summary>Returns the rule's value as it is typed.</summary>
    public string Show(Rules rules) => this switch
    {
        { IsZone: true } => rules.PeriodTimeZone ?? Off,
        { IsSwitch: true } => (bool?)JsonOf(rules)[Field] == true ? On : Off,
        _ => ShowNumber(rules),
    };

    private string ShowNumber(Rules rules) => (long?)JsonOf(rules)[Field] switch
    {
        null when Field == "reportMs" => Typed.Duration(rules.ReportTimeMs),
        null when Field == "keyDelayMs" => Typed.Duration(rules.KeyDelayTimeMs),
        null when Field == "archiveThreshold" => $"{ArchiveLimits.ThresholdDefault}",
        null => Off,
        { } ms when IsDuration => Typed.Duration(ms),
        { } permille when IsShare =>
            string.Create(CultureInfo.InvariantCulture, $"{permille / 10m:0.#}%"),
        { } number => number.ToString(CultureInfo.InvariantCulture),
    };

    /// <summary>Returns the rules with this one changed. The ledger's codec checks the range.
    /// </summary>
    public Rules Apply(Rules rules, string text)
    {
        JsonObject json = JsonOf(rules);
        json.Remove(Field);
        if (text != Off)
        {
            json[Field] = Parse(text);
        }
        else if (Field == "monthEnd" && rules.MonthEnd == true)
        {
            // A vote that omits this rule keeps it.
            json[Field] = false;
        }

        using JsonDocument changed = JsonDocument.Parse(json.ToJsonString());
        return Rules.Codec.TryReadJson(changed.RootElement, out Rules? result, out _)
            ? result
            : throw NotAllowed(text);
    }

    private static JsonObject JsonOf(Rules rules) =>
        JsonNode.Parse(Rules.Codec.EncodeJson(rules))!.AsObject();

    private JsonValue Parse(string text) => this switch
    {
        { IsZone: true } when LocalClock.IsZone(text) => JsonValue.Create(text),
        { IsSwitch: true } when text == On => JsonValue.Create(true),
        { IsZone: true } or { IsSwitch: true } => throw NotAllowed(text),
        _ => JsonValue.Create(ParseNumber(text)),
    };

    private long ParseNumber(string text)
    {
        if (IsDuration)
        {
            return Typed.Duration(Name, text);
        }

        if (IsShare && ShareForm().IsMatch(text))
        {
            return (long)(decimal.Parse(text.AsSpan()[..^1], CultureInfo.InvariantCulture) * 10);
        }

        return !IsShare
            && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            ? number
            : throw NotAllowed(text);
    }

    private UserException NotAllowed(string text) =>
        Typed.Error($"{Name}: '{text}' is not allowed; use {Range}");

    [GeneratedRegex(@"^[0-9]{1,4}(\.[0-9])?%\z")]
    private static partial Regex ShareForm();
}
