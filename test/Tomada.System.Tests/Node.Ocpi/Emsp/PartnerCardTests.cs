using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Ocpp;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>What a station gets for the cards of a hub.</summary>
public sealed class PartnerCardTests : IAsyncDisposable
{
    private const string Abc = "FR-ABC";
    private const string Listed = "04A1B2C3";
    private const string Learned = "04C7D8E9";
    private const string New = "04D4E5F6";

    private readonly PartnerWorld _world = new();

    private OcppCharger Charger => _world.Charger;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task A_routing_error_is_no_decision_and_the_station_gets_the_next_one()
    {
        ScriptedHub hub = await StartAsync();
        Assert.NotNull((await TapAsync(Learned)).Reply);
        hub.RoutingError = 4001;
        Assert.Equal(ReplyCode.Unavailable, (await TapAsync(Learned)).Code);
        Assert.Equal(ReplyCode.Unavailable, (await TapAsync(New)).Code);
        Assert.NotNull(_world.Own.Cards.Cards.Find(Learned));

        hub.RoutingError = null;
        hub.Decisions["04000001"] = (Abc, "NO_CREDIT");
        Assert.Equal("Blocked", await Charger.AuthorizeAsync("04000001"));
        Assert.Equal("Invalid", await Charger.AuthorizeAsync("04000002"));
    }

    [Theory]
    [InlineData(Learned, false)]
    [InlineData(Listed, true)]
    public async Task Only_a_card_that_may_start_offline_stays_in_the_cache(string card, bool stays)
    {
        await StartAsync();
        Assert.Equal("Accepted", await Charger.AuthorizeAsync(card));
        AssertCache();
        int transaction = await Charger.StartAsync(card);
        AssertCache();
        Assert.Equal("Accepted", await Charger.AuthorizeAsync(card));
        AssertCache();
        await Charger.StopAsync(transaction, 100);

        // A station that has the card in its cache starts without an Authorize.
        await Charger.StartAsync(card);
        Assert.True(stays || !IsCached());

        void AssertCache() => Assert.Equal(stays, IsCached());

        bool IsCached() =>
            Charger.CachedUntil > TimeProvider.System.GetUtcNow() + (2 * OcppLimits.PlugInMax);
    }

    private Task<CardVerdict> TapAsync(string card) =>
        _world.Own.Cpo.Cards.AuthorizeAsync("CP", [PartnerWorld.Evse], new(card), OcpiWorld.Stop);

    private async Task<ScriptedHub> StartAsync()
    {
        await _world.StartAsync();
        ScriptedHub hub = await _world.ConnectAsync("NL-HUB", (Abc, Listed));
        await _world.SetAsync(new(hub.Name, [Abc], Enabled: true));
        hub.Decisions[Learned] = hub.Decisions[New] = (Abc, "ALLOWED");
        return hub;
    }
}
