using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Consensus;
using Tomada.Demo.Scenario;

namespace Tomada.Demo.Live;

/// <summary>What the live page shows besides the blocks. web/demo/state.ts has the same types.
/// </summary>
/// <param name="Mode">The reason for the clock's speed: a <see cref="PaceMode"/>.</param>
/// <param name="NowMs">The ledger time.</param>
/// <param name="Factor">The clock's speed.</param>
/// <param name="Busy">The action that is running, if any.</param>
/// <param name="Companies">The members.</param>
/// <param name="Towns">The towns that have chargers.</param>
/// <param name="Cars">The cars that have a trip.</param>
/// <param name="VisitorTown">The town of the visitor's next reserved stop, if any.</param>
/// <param name="Money">Null if no node responds.</param>
/// <param name="Result">The result of the last action, if any.</param>
/// <param name="Checks">The checks that have run, oldest first.</param>
/// <param name="Decisions">Null before the first transaction.</param>
/// <param name="Quorum">What the number of members implies.</param>
internal sealed record LiveState(
    string Mode, long NowMs, int Factor, string? Busy, CompanyView[] Companies, TownView[] Towns,
    CarView[] Cars, string? VisitorTown, MoneyView? Money, ActionResult? Result,
    CheckView[] Checks, DecisionView? Decisions, QuorumView Quorum);

/// <summary>A check. The page has a text for its ID, which shows the values.</summary>
internal sealed record CheckView(
    string Id, bool Passed, string Unit, string[] Page, Dictionary<string, double> Values)
{
    public static CheckView Of(DemoCheck check) => new(
        check.Criterion.Id, !check.Criterion.FailsRun, check.Criterion.Unit, check.Page,
        new(check.Values.ToDictionary())
        {
            ["n"] = check.Criterion.Measured,
            ["of"] = check.Criterion.Limit ?? 0,
        });
}

/// <summary>The times from submitting a transaction to its result, during the checks.</summary>
internal sealed record DecisionView(int Count, double MedianMs, double P95Ms)
{
    public static DecisionView? Of(Latencies times) =>
        times.Count == 0 ? null : new(times.Count, times.Percentile(50), times.Percentile(95));
}

/// <summary>How many members decide a block, and how many may fail or be Byzantine.</summary>
internal sealed record QuorumView(int Members, int Votes, int MayFail, int MayLie, bool IsFull)
{
    public static QuorumView Of(int members) => new(
        members, Quorum.Votes(members), Quorum.CrashesSurvived(members), Quorum.Faults(members),
        members >= DemoOptions.CompaniesMax);
}

/// <summary>A company, whose node is "up", "starting" or "down".</summary>
internal sealed record CompanyView(
    string Id, string Name, string Node, bool IsLeader, long? Height, string? StateRoot);

internal sealed record TownView(string Name, MapPosition At, ChargerView[] Chargers);

/// <summary>An EVSE with the OCPI status that its operator's node has.</summary>
internal sealed record ChargerView(string Company, string Status);

/// <summary>The netted debts of the open period, and the unpaid ones of closed periods.</summary>
internal sealed record MoneyView(int Period, DebtView[] Debts);

internal sealed record DebtView(int Period, string From, string To, long Amount, string Currency);

/// <summary>A sentence for the page: the key of a translated text, and its values.</summary>
internal sealed record ActionResult(string Code, Dictionary<string, string> Values)
{
    /// <summary>The name of the action, such as "stop/br-aaa".</summary>
    public string? Action { get; init; }

    /// <summary>The address of the explorer's page that shows the result, if one does.</summary>
    public string[]? Page { get; init; }

    /// <summary>The two trips of a race, the winner's first.</summary>
    public RaceTrip[]? Race { get; init; }

    public ForgeryView? Forgery { get; init; }

    public static ActionResult Of(string code, params (string Name, object Value)[] values) =>
        new(code, values.ToDictionary(each => each.Name, each => $"{each.Value}"));
}

internal sealed record RaceTrip(string Driver, string Trip, RaceStop[] Stops);

/// <summary>A stop, which is "reserved", "taken" by the other driver, or "released".</summary>
internal sealed record RaceStop(string Town, string Company, string State);

/// <summary>A changed amount, the block that the audit rejects, and its classes of findings.
/// </summary>
internal sealed record ForgeryView(
    long Height, long Original, long Forged, string Currency, string[] Reasons)
{
    public static ForgeryView Of(Tampering changed) => new(
        changed.Height, changed.Original.Amount, changed.Forged.Amount,
        changed.Original.Currency.Code,
        [.. changed.Findings.Select(each => $"{each.Class}").Distinct()]);
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(LiveState))]
internal sealed partial class LiveJson : JsonSerializerContext;
