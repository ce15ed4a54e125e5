using System.Net.WebSockets;
using System.Security.Authentication;
using System.Text;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>Who may connect, and what he must show (OCPP security profiles 0 to 2).</summary>
public class SecurityTests
{
    private const string Password = "0123456789abcdef0123456789abcdef";

    [Fact]
    public async Task Only_a_known_charger_with_its_password_is_let_in()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(2, Password);
        foreach ((string id, string? password, string status) in
            (ValueTuple<string, string?, string>[])
            [
                ("CP-1", null, "401"), ("CP-1", "wrong", "401"), ("CP-9", Password, "404"),
            ])
        {
            WebSocketException refused = await Assert.ThrowsAsync<WebSocketException>(
                () => TestCharger.ConnectAsync(world.AddressOf(id), password: password));
            Assert.Contains(status, refused.Message, StringComparison.Ordinal);
        }

        await using TestCharger first =
            await TestCharger.ConnectAsync(world.AddressOf("CP-1"), password: Password);
        await first.CallAsync("Heartbeat", "{}");
        await using TestCharger open = await TestCharger.ConnectAsync(world.AddressOf("CP-2"));
        await open.CallAsync("Heartbeat", "{}");
    }

    [Fact]
    public async Task Who_guesses_passwords_is_refused_and_fills_no_log()
    {
        const int Guesses = 100;
        await using GatewayWorld world = await GatewayWorld.StartAsync(2, Password);
        await using TestCharger other = await TestCharger.ConnectAsync(world.AddressOf("CP-2"));
        for (int i = 0; i < Guesses; i++)
        {
            WebSocketException refused = await Assert.ThrowsAsync<WebSocketException>(
                () => TestCharger.ConnectAsync(world.AddressOf("CP-1"), password: $"guess {i}"));
            Assert.Contains("401", refused.Message, StringComparison.Ordinal);
            await other.CallAsync("Heartbeat", "{}");
        }

        await using TestCharger owner =
            await TestCharger.ConnectAsync(world.AddressOf("CP-1"), password: Password);
        await owner.CallAsync("Heartbeat", "{}");
        Assert.InRange(
            world.Heard.All.OfType<ChargerEvent.TurnedAway>().Count(),
            1, Guesses - 1);
    }

    [Theory]
    [InlineData(SslProtocols.Tls12)]
    [InlineData(SslProtocols.Tls13)]
    public async Task Both_newer_versions_of_TLS_are_spoken(SslProtocols version) =>
        Assert.Equal(version, await TlsWorld.ConnectAsync(version));

    [Fact]
    public void A_password_is_random_and_known_in_both_of_its_forms()
    {
        string password = ChargerPassword.New();
        Assert.Matches("^[0-9a-f]{32}$", password);
        Assert.NotEqual(password, ChargerPassword.New());
        Digest hash = ChargerPassword.HashOf(password);
        Assert.True(IsRight(Encoding.ASCII.GetBytes(password)));
        Assert.True(IsRight(Convert.FromHexString(password)));
        Assert.False(IsRight([]));
        Assert.False(ChargerPassword.IsRight("Basic ?", hash));
        Assert.False(ChargerPassword.IsRight("Bearer x", hash));
        Assert.False(ChargerPassword.IsRight("Basic " + new string('A', 4_000), hash));

        bool IsRight(byte[] shown) => ChargerPassword.IsRight(
            "Basic " + Convert.ToBase64String([.. "me:"u8, .. shown]), hash);
    }

    [Fact]
    public void A_plug_code_is_read_as_people_type_it()
    {
        string code = PlugCode.Of([.. Enumerable.Range(0, 20).Select(each => (byte)(each * 13))]);
        Assert.Equal(PlugCode.Length, code.Length);
        string typed = $" {code[..10].ToLowerInvariant()}-{code[10..]}";
        Assert.True(PlugCode.TryParse(typed, out string? read));
        Assert.Equal(code, read);
        Assert.True(PlugCode.TryParse("OIL00000000000000000", out string? likeness));
        Assert.Equal("01100000000000000000", likeness);
        Assert.False(PlugCode.TryParse(code + "0", out _));
        Assert.False(PlugCode.TryParse(code[1..], out _));
        Assert.False(PlugCode.TryParse("U" + code[1..], out _));
        Assert.False(PlugCode.TryParse(null, out _));
    }
}
