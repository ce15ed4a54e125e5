using System.Text.Json;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Turns CDRs into payments: disputes one CDR, closes the period, and pays the balances.
/// </summary>
internal sealed class DemoSettlement(DemoWorld world, DemoTrip trip)
{
    private const int Period = 1;

    private const long PeriodMs = 60_000;

    /// <summary>At this speed, the period ends within a second.</summary>
    private const int ClosingFactor = 60;

    public async Task RunAsync(CancellationToken stop)
    {
        world.Display.Chapter("The companies settle up");
        await DisputeAsync(await CdrsAsync(stop), stop);
        ProveSums(await CloseByRuleAsync(stop));
        await new DemoPayments(world, trip, Period).RunAsync(stop);

        JsonElement final = await world.UntilAsync(
            "the last payment to be confirmed",
            () => SettlementAsync(stop),
            seen => seen.GetProperty("state").GetString() == "FINAL",
            stop);
        world.Prove(Criterion.Exactly(
            "payments-confirmed",
            final.GetProperty("payments").EnumerateArray().Count(
                each => each.GetProperty("state").GetString() == "CONFIRMED"),
            final.GetProperty("payments").GetArrayLength(),
            "payments",
            "Each payment is reported by its payer and confirmed by its payee on the ledger."));
    }

    private void ProveSums(JsonElement closed)
    {
        JsonElement[] positions = [.. closed.GetProperty("positions").EnumerateArray()];
        var currencies = positions.GroupBy(
            each => each.GetProperty("net").GetProperty("currency").GetString());
        world.Prove(Criterion.Exactly(
            "settlement-sums-to-zero",
            currencies.Count(each => each.Sum(position => AmountOf(position, "net")) == 0),
            currencies.Count(),
            "currencies",
            "The settlement period ends, and netting leaves balances that add up to zero:"));
        foreach (JsonElement position in positions)
        {
            CompanyId company = CompanyId.Parse(position.GetProperty("company").GetString()!);
            long net = AmountOf(position, "net");
            world.Display.Copyable(
                $"{world.Company(company).Name,-20} {(net < 0 ? "pays" : "receives"),-8} "
                + $"{new Money(Math.Abs(net), Currency.Brl),10}");
        }
    }

    /// <summary>
    /// The eMSP admits half of a CDR, the CPO upholds it, and the third company decides.
    /// </summary>
    private async Task DisputeAsync(JsonElement[] legs, CancellationToken stop)
    {
        JsonElement leg = legs.First(each =>
            EvseId.Parse(each.GetProperty("evse").GetString()!).Company != world.A.Id);
        CompanyId owner = EvseId.Parse(leg.GetProperty("evse").GetString()!).Company;
        SessionId session = SessionId.Parse($"{trip.Id}/{leg.GetProperty("number").GetInt32()}/1");
        Money total = new(AmountOf(CdrOf(leg)!.Value, "total"), Currency.Brl);
        Money admitted = total with { Amount = total.Amount / 2 };
        Digest evidence = Digest.Of("what the car's own meter says"u8);
        await world.A.SubmitAsync(
            new DisputeCdr(session, DisputeReason.LessEnergy, evidence, admitted),
            world.Decisions,
            stop);
        await world.Company(owner).SubmitAsync(
            new UpholdCdr(session, evidence), world.Decisions, stop);
        DemoCompany judge =
            world.Companies.Single(each => each.Id != owner && each.Id != world.A.Id);
        await judge.SubmitAsync(new VoteDispute(session, false), world.Decisions, stop);
        JsonElement after =
            await world.TripAsync(world.B, trip.Id, seen => Legs(seen).Any(IsCredited), stop);
        world.Prove(Criterion.Exactly(
            "dispute-decided",
            Legs(after).Count(IsCredited),
            1,
            "charge",
            $"{world.A.Name} disputes a CDR of {total} from {world.Company(owner).Name}. "
            + $"{judge.Name}, which is not involved, decides that only {admitted} is due."));
    }

    private static bool IsCredited(JsonElement leg) =>
        CdrOf(leg)?.GetProperty("state").GetString() == "CREDITED";

    /// <summary>Lets the period end by itself, after a vote on its length.</summary>
    private async Task<JsonElement> CloseByRuleAsync(CancellationToken stop)
    {
        world.Clock.PeriodMs = PeriodMs;
        world.Clock.PaymentMs = DemoPayments.DueAfterMs;
        await world.Clock.SetAsync(ClosingFactor, stop);
        JsonElement closed = await world.UntilAsync(
            "the settlement period to end",
            () => SettlementAsync(stop),
            seen => seen.GetProperty("state").GetString() == "CLOSED",
            stop);
        // Hours will pass in seconds while a payment is late. No period may end during them.
        world.Clock.PeriodMs = null;
        world.Clock.PaymentMs = DemoPayments.LossAfterMs;
        await world.Clock.SetAsync(1, stop);
        return closed;
    }

    /// <summary>Checks that every leg has an accepted CDR within its price cap.</summary>
    private async Task<JsonElement[]> CdrsAsync(CancellationToken stop)
    {
        JsonElement seen = await world.TripAsync(
            world.B,
            trip.Id,
            all => Legs(all).All(leg => CdrOf(leg)?.GetProperty("state").GetString() == "ACCEPTED"),
            stop);
        JsonElement[] legs = [.. Legs(seen)];
        long total = legs.Sum(leg => AmountOf(CdrOf(leg)!.Value, "total"));
        world.Prove(Criterion.Exactly(
            "cdrs",
            legs.Count(leg => AmountOf(CdrOf(leg)!.Value, "total") <= AmountOf(leg, "priceCap")),
            legs.Length,
            "CDRs",
            $"Every node computes the same {legs.Length} charge detail records (CDRs) for Alice's "
            + "trip. Each is within its reserved price, and they total "
            + $"{new Money(total, Currency.Brl)}."));
        return legs;
    }

    private async Task<JsonElement> SettlementAsync(CancellationToken stop) =>
        await world.A.Public.GetAsync($"/v1/settlements/{Period}", stop)
        ?? throw DemoWorld.Failure($"Settlement period {Period} is not on the ledger.");

    private static JsonElement.ArrayEnumerator Legs(JsonElement trip) =>
        trip.GetProperty("legs").EnumerateArray();

    private static JsonElement? CdrOf(JsonElement leg) =>
        leg.TryGetProperty("cdr", out JsonElement cdr)
            && cdr.ValueKind == JsonValueKind.Object ? cdr : null;

    private static long AmountOf(JsonElement element, string name) =>
        element.GetProperty(name).GetProperty("amount").GetInt64();
}
