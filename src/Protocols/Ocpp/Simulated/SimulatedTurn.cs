using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>One car's turn at a simulated charger: the transaction from start to end.</summary>
internal sealed class SimulatedTurn(
    SimulatedCharger charger, SimulatedChargerOptions options, ChargerEvse evse, IPlug plug,
    long startWh)
{
    private readonly int _connector = evse.Connectors[0];
    private long _saidAt;
    private long _flowedWh;

    /// <summary>What the meter shows afterwards.</summary>
    public async Task<long> RunAsync(CancellationToken ct)
    {
        try
        {
            if (await plug.ReadAsync(ct).ConfigureAwait(false) is { Kind: CableKind.Plug } said)
            {
                await charger.StatusAsync(_connector, "Preparing", ct).ConfigureAwait(false);
                await ChargeAsync(said, ct).ConfigureAwait(false);
            }
        }
        catch (IOException)
        {
            // The plug was pulled while a line was written.
        }

        await charger.StatusAsync(_connector, "Available", ct).ConfigureAwait(false);
        return startWh + _flowedWh;
    }

    private async Task ChargeAsync(CableLine said, CancellationToken ct)
    {
        if (await TagAsync(said, ct).ConfigureAwait(false) is not { } tag)
        {
            return;
        }

        JsonElement started = await charger.SayAsync(
            "StartTransaction",
            new JsonObject
            {
                ["connectorId"] = _connector,
                ["idTag"] = tag,
                ["meterStart"] = startWh,
                ["timestamp"] = Now,
            },
            ct).ConfigureAwait(false);
        int number = started.Int("transactionId") ?? 0;
        if (started.Field("idTagInfo")?.Text("status") != "Accepted")
        {
            await RefuseAsync("the gateway did not authorize", ct).ConfigureAwait(false);
            await StopAsync(number, "DeAuthorized", ct).ConfigureAwait(false);
            return;
        }

        options.Tell($"charging started at {evse.Id}");
        await plug.SendAsync(
            new CableLine(
                CableKind.Started, MaxPowerW: evse.PowerMaxW, Session: $"{number}",
                AtMs: said.AtMs ?? options.Wall.GetUtcNow().ToUnixTimeMilliseconds()),
            ct).ConfigureAwait(false);
        await FollowAsync(number, ct).ConfigureAwait(false);
    }

    /// <summary>Returns the tag that starts the transaction; null if the car was rejected.
    /// </summary>
    private async Task<string?> TagAsync(CableLine said, CancellationToken ct)
    {
        string? early = charger.TakeEarlyStart(_connector);
        if (said.Card is { } card)
        {
            JsonElement answer = await charger.SayAsync(
                "Authorize", new JsonObject { ["idTag"] = card }, ct).ConfigureAwait(false);
            if (answer.Field("idTagInfo")?.Text("status") == "Accepted")
            {
                return card;
            }

            await RefuseAsync("the card was rejected", ct).ConfigureAwait(false);
            return null;
        }

        if (said.Secret is not { } secret)
        {
            return early ?? "WALK-IN";
        }

        Task<string> told = charger.ToldToStartAsync(_connector, ct);
        Task<PlugReply> showing = charger.ShowAsync(evse, secret, ct);

        // The page responds only when power flows, so waiting for it would never start.
        if (await Task.WhenAny(told, showing).ConfigureAwait(false) == showing
            && await showing.ConfigureAwait(false) is { State: "REFUSED" or "UNREACHABLE" } shown)
        {
            charger.StopWaiting(_connector);
            await RefuseAsync(shown.Why, ct).ConfigureAwait(false);
            return null;
        }

        return await told.ConfigureAwait(false);
    }

    private async Task FollowAsync(int number, CancellationToken ct)
    {
        Task off = charger.ToldToStopAsync(number);
        bool isOff = false;
        while (true)
        {
            Task<CableLine?> read = plug.ReadAsync(ct);
            if (!isOff && await Task.WhenAny(read, off).ConfigureAwait(false) == off)
            {
                isOff = true;
                await plug.SendAsync(
                    new CableLine(CableKind.Stop, Why: "stopped by the gateway"), ct)
                    .ConfigureAwait(false);
            }

            CableLine? line = await read.ConfigureAwait(false);
            _flowedWh = Math.Max(_flowedWh, line?.EnergyWh ?? 0);
            if (isOff || line is not { Kind: CableKind.Draw })
            {
                await StopAsync(number, isOff ? "Remote" : "EVDisconnected", ct)
                    .ConfigureAwait(false);
                options.Tell($"{_flowedWh} Wh delivered at {evse.Id}");
                await plug.SendAsync(
                    new CableLine(CableKind.Ended, EnergyWh: _flowedWh), ct).ConfigureAwait(false);
                return;
            }

            await MeterAsync(number, line, ct).ConfigureAwait(false);
        }
    }

    private async Task MeterAsync(int number, CableLine line, CancellationToken ct)
    {
        if (options.Wall.GetElapsedTime(_saidAt) < options.MeterPause)
        {
            return;
        }

        _saidAt = options.Wall.GetTimestamp();
        await charger.SayAsync(
            "MeterValues",
            new JsonObject
            {
                ["connectorId"] = _connector,
                ["transactionId"] = number,
                ["meterValue"] = new JsonArray(new JsonObject
                {
                    ["timestamp"] = Now,
                    ["sampledValue"] = new JsonArray(
                        Sample("Energy.Active.Import.Register", startWh + _flowedWh),
                        Sample("Power.Active.Import", line.PowerW ?? 0),
                        Sample("SoC", (line.SocPermille ?? 0) / 10)),
                }),
            },
            ct).ConfigureAwait(false);
    }

    private Task<JsonElement> StopAsync(
        int number, string reason, CancellationToken ct) => charger.SayAsync(
        "StopTransaction",
        new JsonObject
        {
            ["transactionId"] = number,
            ["meterStop"] = startWh + _flowedWh,
            ["timestamp"] = Now,
            ["reason"] = reason,
        },
        ct);

    private Task RefuseAsync(string why, CancellationToken ct)
    {
        options.Tell($"charging rejected at {evse.Id}: {why}");
        return plug.SendAsync(new CableLine(CableKind.Refused, Why: why), ct);
    }

    private static JsonObject Sample(string measurand, long value) => new()
    {
        ["measurand"] = measurand,
        ["value"] = value.ToString(CultureInfo.InvariantCulture),
    };

    private string Now => OcppTime.Write(options.Wall.GetUtcNow());
}
