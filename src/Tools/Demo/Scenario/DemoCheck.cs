using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>The explorer's page that shows what a check has found.</summary>
/// <param name="Page">The parts of its address, such as "trips" and an ID.</param>
/// <param name="DecisionMs">The time from a request to its result, if the step measured it.</param>
internal sealed record EvidenceLink(string[] Page, double? DecisionMs = null)
{
    public static EvidenceLink Network { get; } = new(["consensus"]);

    public static EvidenceLink Members { get; } = new(["companies"]);

    public static EvidenceLink Stations { get; } = new(["stations"]);

    public static EvidenceLink Ledger { get; } = new(["ledger"]);

    public static EvidenceLink Transactions { get; } = new(["transactions"]);

    public static EvidenceLink Block(long height) => new(["blocks", $"{height}"]);

    public static EvidenceLink Trip(string id) => new(["trips", id]);

    public static EvidenceLink Transaction(string id) => new(["transactions", id]);

    public static EvidenceLink Cdr(SessionId id) => new(["bills", $"{id}"]);

    public static EvidenceLink Period(int number) => new(["settlements", $"{number}"]);

    public EvidenceLink DecidedIn(double ms) => this with { DecisionMs = Math.Round(ms) };
}

/// <summary>A result that the demo shows with a check mark, in the terminal and on its page.
/// </summary>
internal sealed record DemoCheck(Criterion Criterion, EvidenceLink Evidence);
