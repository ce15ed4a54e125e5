using System.Text.Json;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>
/// From CDRs to money: one is disputed, the rules end the period, and it is paid in the end.
/// </summary>
internal sealed class DemoSettlement(DemoWorld world, DemoTrip trip)
{
    private const int Period = 1;

    /// <summary>Periods of a minute take a second.</summary>
    private const int ClosingFactor = 60;

    public async Task RunAsync(CancellationToken stop)
    {
        world.Display.Title("Settlement");
        await CdrsAsync(stop);
        await DisputeAsync(stop);
        await CloseByRuleAsync(stop);
        await new DemoPayments(world, trip, Period).RunAsync(stop);

        JsonElement final = await world.UntilAsync(
            "the period to be final",
            () => SettlementAsync(stop),
            seen => seen.GetProperty("state").GetString() == "FINAL",
            stop);
        JsonElement[] positions = [.. final.GetProperty("positions").EnumerateArray()];
        var currencies = positions.GroupBy(
            each => each.GetProperty("net").GetProperty("currency").GetString());
        world.Prove(Criterion.Exactly(
            "settlement-sums-to-zero",
            currencies.Count(each => each.Sum(position => AmountOf(position, "net")) == 0),
            currencies.Count(),
            "currencies",
            string.Join(", ", positions.Select(Describe))));
        world.Prove(Criterion.Exactly(
            "payments-confirmed",
            final.GetProperty("payments").EnumerateArray().Count(
                each => each.GetProperty("state").GetString() == "CONFIRMED"),
            final.GetProperty("payments").GetArrayLength(),
            "payments",
            "reported by the debtor and confirmed by the creditor"));
    }

    /// <summary>
    /// The home company admits half of a charge, its owner stands by it, and the third decides.
    /// </summary>
    private async Task DisputeAsync(CancellationToken stop)
    {
        JsonElement leg = Legs(await DemoWorld.TripAsync(world.B, trip.Id, stop)).First(each =>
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
        await world.Companies.Single(each => each.Id == owner).SubmitAsync(
            new UpholdCdr(session, evidence), world.Decisions, stop);
        DemoCompany judge =
            world.Companies.Single(each => each.Id != owner && each.Id != world.A.Id);
        await judge.SubmitAsync(new VoteDispute(session, false), world.Decisions, stop);
        JsonElement after = await world.UntilAsync(
            "the dispute to be decided",
            () => DemoWorld.TripAsync(world.B, trip.Id, stop),
            seen => Legs(seen).Any(IsCredited),
            stop);
        world.Prove(Criterion.Exactly(
            "dispute-decided",
            Legs(after).Count(IsCredited),
            1,
            "charge",
            $"{world.A.Name} admitted {admitted} of {total}, and {judge.Name}, which is no party, "
            + "agreed"));
    }

    private static bool IsCredited(JsonElement leg) =>
        CdrOf(leg)?.GetProperty("state").GetString() == "CREDITED";

    /// <summary>Nobody closes the period: a quorum has said how long one is.</summary>
    private async Task CloseByRuleAsync(CancellationToken stop)
    {
        trip.PeriodMs = 60_000;
        trip.PaymentMs = DemoPayments.WindowMs;
        await trip.SetClockAsync(ClosingFactor, stop);
        await world.UntilAsync(
            "the rules to end the period",
            () => SettlementAsync(stop),
            seen => seen.GetProperty("state").GetString() == "CLOSED",
            stop);
        // Hours will pass in seconds while a payment is awaited: no period is to end in them.
        trip.PeriodMs = null;
        await trip.SetClockAsync(1, stop);
        world.Display.Step("the period has ended by the rules, and all debts are netted");
    }

    /// <summary>
    /// Every leg has a CDR within its price cap, accepted by the company that pays it.
    /// </summary>
    private async Task CdrsAsync(CancellationToken stop)
    {
        JsonElement seen = await world.UntilAsync(
            "every CDR to be accepted",
            () => DemoWorld.TripAsync(world.B, trip.Id, stop),
            all => Legs(all).All(leg => CdrOf(leg) is { } cdr
                && cdr.GetProperty("state").GetString() == "ACCEPTED"),
            stop);
        JsonElement[] legs = [.. Legs(seen)];
        long total = legs.Sum(leg => AmountOf(CdrOf(leg)!.Value, "total"));
        world.Prove(Criterion.Exactly(
            "cdrs",
            legs.Count(leg => AmountOf(CdrOf(leg)!.Value, "total") <= AmountOf(leg, "priceCap")),
            legs.Length,
            "CDRs",
            $"computed by the rules, within each cap: {new Money(total, Currency.Brl)} in all"));
    }

    private async Task<JsonElement> SettlementAsync(CancellationToken stop) =>
        await world.A.Public.GetAsync($"/v1/settlements/{Period}", stop)
        ?? throw UserException.Failed($"period {Period} is not on the ledger");

    private static JsonElement.ArrayEnumerator Legs(JsonElement trip) =>
        trip.GetProperty("legs").EnumerateArray();

    private static JsonElement? CdrOf(JsonElement leg) =>
        leg.TryGetProperty("cdr", out JsonElement cdr)
            && cdr.ValueKind == JsonValueKind.Object ? cdr : null;

    private static long AmountOf(JsonElement element, string name) =>
        element.GetProperty(name).GetProperty("amount").GetInt64();

    private static string Describe(JsonElement position) =>
        $"{position.GetProperty("company").GetString()} "
        + $"{new Money(AmountOf(position, "net"), Currency.Brl)}";
}
