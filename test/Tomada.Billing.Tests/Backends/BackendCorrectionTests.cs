using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Backends;

/// <summary>Each session has its own energy, by which it is found. A kWh costs 2.00.</summary>
public sealed class BackendCorrectionTests : IAsyncLifetime
{
    private const string Never = BackendWorld.OnlineCard;

    private readonly BackendWorld _world = new();
    private DateTimeOffset _now;
    private int _ids;

    public async ValueTask InitializeAsync()
    {
        await _world.StartAsync();
        _now = _world.Time.Now;
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task Totals_credits_clocks_and_IDs_never_cause_a_wrong_bill()
    {
        await AskForLessAsync();
        await CreditAsync();
        await CorrectAsync();
        await ReuseIdsAsync();
        await RepeatStartAsync();
        await UseWrongClocksAsync();
        await NameOnlyTheUidAsync();
        await RepeatHeldCdrAsync();
        await InvalidateNextSessionAsync();
        await DelayFirstUpdateAsync();
        await CreditOverlappedAsync();
        await OvertakeCreditWithoutIdsAsync();
        await OvertakeSessionWithoutIdsAsync();
        await WriteOffDuplicateAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_total_of_0_counts_once_the_backend_has_shown_prices(bool hasNegativePrice)
    {
        await BillAsync(With(Cdr(-2, 1), ("total_cost", Cost(0))));
        Assert.Equal(
            "CDRs with a total of 0",
            Assert.Single(_world.Problems(CdrBilling.DifferenceProblem)).Key);
        JsonObject tariff = With(_world.Link.Lists[ModuleIds.Tariffs].AsObject(), ("id", "SPOT"));
        foreach (decimal price in (decimal[])[hasNegativePrice ? -0.1m : 0.2m, 0.1m])
        {
            tariff["elements"]![0]!["price_components"]![0]!["price"] = price;
            await _world.SendAsync("PUT", "receiver/tariffs/BR/CPO/SPOT", tariff);
        }

        await (hasNegativePrice ? Task.CompletedTask : BillAsync(Cdr(-4, 2)));
        await PostAsync(With(Cdr(-6, 3), ("total_cost", Cost(0))));

        await WaitForAmountAsync(3_000, 0);
        Assert.Contains(
            _world.Problems(CdrBilling.DifferenceProblem),
            each => each.Text.Contains("by 6.00 BRL in all", StringComparison.Ordinal));
    }

    private static JsonObject With(JsonObject json, params (string Name, JsonNode? Value)[] changes)
    {
        JsonObject copy = json.DeepClone().AsObject();
        Array.ForEach(changes, each => copy[each.Name] = each.Value);
        return copy;
    }

    private static JsonObject Cost(decimal total) => new() { ["excl_vat"] = total };

    private static TimeSpan LengthOf(CpoSession session) => session.Total.At.Since(session.Start);

    private async Task AskForLessAsync()
    {
        await PostAsync(With(Cdr(-2, 1), ("total_cost", Cost(1))));
        await WaitForAmountAsync(1_000, 100);
        await PostAsync(With(Cdr(-4, 2), ("total_cost", Cost(-4))));
        await _world.WaitForAsync(2_000, CpoState.Held);
        Assert.Single(_world.Cdrs);
    }

    private async Task CreditAsync()
    {
        JsonObject cdr = await BillAsync(Cdr(-6, 3));
        await CreditAsync(cdr, 1);
        await WaitForAmountAsync(3_000, 500);
        await CreditAsync(cdr, 5);
        await _world.WaitForAsync(3_000, CpoState.WrittenOff);

        JsonObject late = Cdr(-8, 4);
        await CreditAsync(late, 2);
        Assert.Single(_world.Problems(ChargeIntake.WaitingProblem));
        await PostAsync(late);
        await WaitForAmountAsync(4_000, 600);
        await RetryAsync();
        Assert.Empty(_world.Problems(ChargeIntake.WaitingProblem));

        JsonObject invalid = await BillAsync(Cdr(-10, 5));
        await PutAsync(invalid, "INVALID");
        await _world.WaitForAsync(5_000, CpoState.WrittenOff);
    }

    private async Task CorrectAsync()
    {
        await CreditAsync(await BillAsync(Cdr(-12, 6)), 12);
        JsonObject cheaper = With(Cdr(-12, 7), ("total_cost", Cost(3)));
        await PostAsync(cheaper);
        await WaitForAmountAsync(7_000, 300);

        // The correction overtakes the credit, and the first voucher does not cover its start.
        JsonObject earlier = With(Cdr(-12.5, 8), ("session_id", $"{cheaper["session_id"]}"));
        await PostAsync(earlier);
        await CreditAsync(cheaper, 3);
        await _world.WaitForAsync(7_000, CpoState.WrittenOff);
        await RetryAsync();
        Assert.Equal(TimeSpan.FromHours(1), LengthOf(await _world.WaitForAsync(8_000)));
        Assert.Empty(_world.Problems(CdrBilling.SecondCdrProblem));

        await CreditAsync(earlier, 16);
        await PostAsync(With(Cdr(-12.5, 9), ("total_cost", Cost(0))));
        await WaitForAmountAsync(9_000, 0);
    }

    private async Task ReuseIdsAsync()
    {
        JsonObject[] cdrs =
        [
            .. new[] { Cdr(-16, 10), Cdr(-15.9, 11, "LOC1-2") }
                .Select(each => With(each, ("id", "1"), ("session_id", "1"))),
        ];
        await PutAsync(cdrs[0], "ACTIVE");
        await PutAsync(cdrs[1], "ACTIVE");
        OcpiReply patched = await _world.Link.CallAsync(
            "PATCH", "receiver/sessions/BR/CPO/1", new JsonObject { ["kwh"] = 99 });
        Assert.Equal(404, patched.HttpStatus);
        await _world.WaitForAsync(10_000, CpoState.Charging);
        await BillAsync(cdrs[1]);
        await BillAsync(cdrs[0]);
        await BillAsync(With(Cdr(-18, 12), ("session_id", "1")));
    }

    private async Task RepeatStartAsync()
    {
        (JsonObject unused, JsonObject used) = (Cdr(-20, 0), Cdr(-20, 13));
        int sessions = _world.Sessions.Count;
        await PutAsync(unused, "ACTIVE");
        await PutAsync(used, "ACTIVE");
        await PutAsync(unused, "INVALID");
        await _world.WaitForAsync(13_000, CpoState.Charging);
        await BillAsync(used);
        await PostAsync(Cdr(-20, 13));
        Assert.Empty(_world.Problems(CdrBilling.SecondCdrProblem));
        await PostAsync(Cdr(-20, 13.5m));
        Assert.Single(_world.Problems(CdrBilling.SecondCdrProblem));
        Assert.Equal(sessions + 1, _world.Sessions.Count);
    }

    private async Task UseWrongClocksAsync()
    {
        (double Hours, string Card, string Evse, bool IsAsked)[] scenes =
        [
            (1, Never, "LOC2-1", true), (-1, Never, "LOC2-2", true),
            (1, BackendWorld.Card, "LOC1-1", false), (-1, BackendWorld.Card, "LOC1-2", true),
        ];
        foreach ((int at, (double hours, string card, string evse, bool isAsked)) in scenes.Index())
        {
            JsonObject cdr = Cdr(hours, (at + 101) / 1_000m, evse, card, seconds: 1);
            cdr["authorization_reference"] = isAsked ? await TapAsync(card, evse) : null;
            await PutAsync(cdr, "ACTIVE");
            await PostAsync(cdr);

            CpoSession session = await _world.WaitForAsync(at + 101);
            Assert.Equal((TimeSpan.FromSeconds(1), null), (LengthOf(session), session.Stop));
        }
    }

    private async Task NameOnlyTheUidAsync()
    {
        JsonObject token = new() { ["uid"] = Never, ["contract_id"] = Never };
        await PostAsync(With(Cdr(-40, 14, "LOC2-1"), ("cdr_token", token.DeepClone())));
        Assert.Equal(1, _world.IgnoredCdrs);

        // Both this session and the previous one at the EVSE move to their authorization.
        Timestamp free = (await _world.WaitForAsync(101)).Period.Until;
        await _world.Time.PassUntilAsync(free.ToDateTimeOffset().AddSeconds(1));
        await TapAsync(Never, "LOC2-1");
        await BillAsync(With(Cdr(-3, 0.105m, "LOC2-1", seconds: 1), ("cdr_token", token)));
    }

    /// <summary>The overlap check ignores a held session, so it would not hold the second CDR.
    /// </summary>
    private async Task RepeatHeldCdrAsync()
    {
        await PostAsync(With(Cdr(-44, 15), ("total_cost", Cost(-1)), ("session_id", null)));
        await _world.WaitForAsync(15_000, CpoState.Held);
        JsonObject second = With(Cdr(-43.9, 16), ("total_cost", Cost(5)));
        await PostAsync(second);
        CpoSession held = await _world.WaitForAsync(16_000, CpoState.Held);
        Assert.Contains("may repeat", held.Review, StringComparison.Ordinal);
        Assert.Equal(500, held.Cost?.Amount);

        // The doubt stays if a correction needs a new voucher.
        await CreditAsync(second, 5);
        await PostAsync(With(Cdr(-44.2, 22), ("session_id", $"{second["session_id"]}")));
        await _world.WaitForAsync(22_000, CpoState.Held);
    }

    /// <summary>The next driver's session has the same ID, and overlaps by a wrong clock.</summary>
    private async Task InvalidateNextSessionAsync()
    {
        JsonObject first = await BillAsync(Cdr(-54, 20));
        JsonObject next =
            With(Cdr(-53.1, 21, card: Never), ("session_id", $"{first["session_id"]}"));
        await PutAsync(next, "ACTIVE");
        await _world.WaitForAsync(21_000, CpoState.Charging);
        await PutAsync(next, "INVALID");
        await _world.WaitForAsync(21_000, CpoState.WrittenOff);
        await _world.WaitForAsync(20_000);
    }

    private async Task DelayFirstUpdateAsync()
    {
        JsonObject cdr = await BillAsync(Cdr(-58, 23));
        string start = OcpiJson.Time(_now.AddHours(-58).AddSeconds(-10));
        int sessions = _world.Sessions.Count;
        await PutAsync(
            With(
                cdr, ("start_date_time", start), ("end_date_time", null), ("last_updated", start),
                ("total_energy", 0)),
            "ACTIVE");
        Assert.Equal(sessions, _world.Sessions.Count);
    }

    private async Task CreditOverlappedAsync()
    {
        JsonObject first = await BillAsync(Cdr(-62, 24));
        await PostAsync(Cdr(-61.9, 25));
        await _world.WaitForAsync(25_000, CpoState.Held);
        await CreditAsync(first, 48);
        await WaitForAmountAsync(25_000, 5_000);
    }

    private async Task OvertakeCreditWithoutIdsAsync()
    {
        JsonObject wrong = await BillAsync(With(Cdr(-66, 26), ("session_id", null)));
        await PostAsync(With(Cdr(-65.9, 27), ("session_id", null)));
        await _world.WaitForAsync(27_000, CpoState.Held);
        await CreditAsync(wrong, 52);
        await _world.WaitForAsync(26_000, CpoState.WrittenOff);
        await RetryAsync();
        await WaitForAmountAsync(27_000, 5_400);
    }

    private async Task OvertakeSessionWithoutIdsAsync()
    {
        (JsonObject misplaced, JsonObject own, _) = await MisplaceAsync(-70, -69.8, 28);
        await CreditAsync(misplaced, 58);
        await _world.WaitForAsync(29_000, CpoState.WrittenOff);
        await PostAsync(own);
        await WaitForAmountAsync(30_000, 6_000);

        // Without a credit, the doubt stays whatever start the session's own CDR has.
        (_, own, _) = await MisplaceAsync(-73.8, -74, 31);
        await PostAsync(With(Cdr(-73.95, 34), ("session_id", $"{own["session_id"]}")));
        CpoSession held = await _world.WaitForAsync(34_000, CpoState.Held);
        Assert.Contains("may repeat", held.Review, StringComparison.Ordinal);
    }

    /// <summary>Staff learn of a credit or a CDR that follows their write-off.</summary>
    private async Task WriteOffDuplicateAsync()
    {
        const string Late = "the backend's CDR came after staff had closed the session";
        (JsonObject misplaced, JsonObject own, CpoSession held) =
            await MisplaceAsync(-78, -77.8, 35);
        await WriteOffAsync(held);
        await CreditAsync(misplaced, 72);
        await PostAsync(own);
        Assert.Equal(Late, await ReviewOfAsync(held));
        Assert.Null((await _world.Cpo.Review.BillAsync(held.Id, null, null, null)).Why);
        await WaitForAmountAsync(37_000, 7_400);

        (_, own, held) = await MisplaceAsync(-82, -81.8, 38);
        await WriteOffAsync(held);
        await PostAsync(own);
        Assert.StartsWith(
            $"{Late}; also, it may repeat", await ReviewOfAsync(held), StringComparison.Ordinal);

        (misplaced, own, held) = await MisplaceAsync(-86, -85.8, 41);
        await PostAsync(With(own, ("total_energy", 44), ("total_cost", Cost(88))));
        await WriteOffAsync(await _world.WaitForAsync(44_000, CpoState.Held));
        await CreditAsync(misplaced, 84);
        Assert.Contains(
            "credited an overlapping CDR", await ReviewOfAsync(held), StringComparison.Ordinal);
    }

    private async Task WriteOffAsync(CpoSession held)
    {
        Assert.Null((await _world.Cpo.Review.WriteOffAsync(held.Id, null)).Why);
        await _world.Time.RunUntilAsync(
            () => _world.Cpo.Store.Find(held.Id) is { State: CpoState.WrittenOff, Next: null });
    }

    private async Task<string?> ReviewOfAsync(CpoSession session)
    {
        await _world.Time.RunUntilAsync(() => _world.Cpo.Store.Find(session.Id)!.Review != null);
        return _world.Cpo.Store.Find(session.Id)!.Review;
    }

    /// <summary>
    /// Sends a session, a CDR without IDs, and an overlapping session. The CDR has the energy of
    /// neither, so it may be the second one's.
    /// </summary>
    private async Task<(JsonObject Misplaced, JsonObject Own, CpoSession Held)> MisplaceAsync(
        double otherHours, double ownHours, int kwh)
    {
        await PutAsync(Cdr(otherHours, kwh), "COMPLETED");
        JsonObject misplaced =
            await BillAsync(With(Cdr(otherHours + 0.002, kwh + 1), ("session_id", null)));

        JsonObject own = Cdr(ownHours, kwh + 2);
        await PutAsync(own, "COMPLETED");
        CpoSession held = await _world.WaitForAsync((kwh + 2) * 1_000, CpoState.Held);
        Assert.Contains("may repeat", held.Review, StringComparison.Ordinal);
        return (misplaced, own, held);
    }

    private JsonObject Cdr(
        double hours, decimal kwh, string evse = "LOC1-1", string card = BackendWorld.Card,
        int seconds = 3_600) => new()
        {
            ["id"] = $"C{++_ids}",
            ["session_id"] = $"S{_ids}",
            ["start_date_time"] = OcpiJson.Time(_now.AddHours(hours)),
            ["end_date_time"] = OcpiJson.Time(_now.AddHours(hours).AddSeconds(seconds)),
            ["cdr_token"] = _world.Link.Tokens[card].DeepClone(),
            ["cdr_location"] = new JsonObject { ["id"] = evse[..4], ["evse_uid"] = evse },
            ["currency"] = "BRL",
            ["total_cost"] = Cost(2 * kwh),
            ["total_energy"] = kwh,
            ["last_updated"] = OcpiJson.Time(_now),
        };

    private async Task<string?> TapAsync(string card, string evse) =>
        (string?)(await _world.SendAsync(
            "POST", $"sender/tokens/{card}/authorize",
            new JsonObject { ["location_id"] = evse[..4] })).Data!["authorization_reference"];

    private async Task PostAsync(JsonObject cdr) =>
        await _world.SendAsync("POST", "receiver/cdrs", cdr);

    private async Task PutAsync(JsonObject cdr, string status)
    {
        JsonNode place = cdr["cdr_location"]!;
        JsonObject session = With(
            cdr, ("id", $"{cdr["session_id"]}"), ("status", status), ("cdr_location", null),
            ("kwh", cdr["total_energy"]!.DeepClone()), ("location_id", $"{place["id"]}"),
            ("evse_uid", $"{place["evse_uid"]}"));
        await _world.SendAsync("PUT", $"receiver/sessions/BR/CPO/{session["id"]}", session);
    }

    private async Task<JsonObject> BillAsync(JsonObject cdr)
    {
        await PostAsync(cdr);
        await _world.WaitForAsync((long)(cdr["total_energy"]!.GetValue<decimal>() * 1_000));
        return cdr;
    }

    private Task CreditAsync(JsonObject cdr, decimal amount) => PostAsync(With(
        cdr, ("id", $"C{++_ids}"), ("credit", true), ("credit_reference_id", $"{cdr["id"]}"),
        ("total_cost", Cost(-amount))));

    private Task RetryAsync() =>
        _world.Link.Bridge.Module<ChargingModule>().RunRoundAsync(CancellationToken.None);

    private Task WaitForAmountAsync(long energyWh, long amount) => _world.Time.RunUntilAsync(
        () => _world.Cdrs.Any(each => each.EnergyWh == energyWh && each.Total.Amount == amount));
}
