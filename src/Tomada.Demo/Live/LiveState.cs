using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Demo.Scenario;

namespace Tomada.Demo.Live;

/// <summary>What the live page shows besides the blocks. web/demo/state.ts has the same types.
/// </summary>
/// <param name="Mode">The reason for the clock's speed: a <see cref="PaceMode"/>.</param>
/// <param name="NowMs">The ledger time.</param>
/// <param name="Factor">The clock's speed.</param>
/// <param name="Busy">The action that is running, if any.</param>
/// <param name="Companies">The three companies.</param>
/// <param name="Towns">The towns that have chargers.</param>
/// <param name="Cars">The cars that have a trip.</param>
/// <param name="VisitorTown">The town of the visitor's next reserved stop, if any.</param>
/// <param name="Money">Null if no node responds.</param>
/// <param name="Results">The results of the last actions, newest first.</param>
internal sealed record LiveState(
    string Mode, long NowMs, int Factor, string? Busy, CompanyView[] Companies, TownView[] Towns,
    CarView[] Cars, string? VisitorTown, MoneyView? Money, ActionResult[] Results);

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
    public long Id { get; init; }

    public static ActionResult Of(string code, params (string Name, object Value)[] values) =>
        new(code, values.ToDictionary(each => each.Name, each => $"{each.Value}"));
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(LiveState))]
internal sealed partial class LiveJson : JsonSerializerContext;
