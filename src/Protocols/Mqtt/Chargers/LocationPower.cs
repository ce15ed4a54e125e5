using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Node.Chargers;

/// <summary>
/// Reads and changes the power limits in the gateway's file. Every method throws
/// <see cref="UserException"/> for invalid input or an invalid file.
/// </summary>
public static class LocationPower
{
    public static PowerLimitAnswer[] Read(string dataDirectory)
    {
        string file = GatewayFile.PathOf(dataDirectory);
        if (!File.Exists(file))
        {
            return [];
        }

        GatewayConfig config = GatewayFile.Load(file);
        ILookup<LocationId?, ChargerConfig> chargers =
            config.Chargers.ToLookup(each => each.Location);
        return
        [
            .. from limit in config.PowerLimits ?? []
               let all = chargers[limit.Location].Select(x => ShareOf(x, limit, file)).ToArray()
               let draw = limit.DrawOf([.. all.Select(each => (each.Load, each.ShareW))])
               select new PowerLimitAnswer(
                   $"{limit.Location}", limit.LimitW, limit.VoltageV,
                   draw.PowerW, [.. all.Select(each => each.Answer)],
                   limit.LoadMax / PhaseLoad.Phases, draw.Load / PhaseLoad.Phases),
        ];
    }

    public static async Task<PowerLimitAnswer[]> RemoveAsync(
        string dataDirectory, string location, CancellationToken stop)
    {
        LocationId id = Parse(location);
        if (!Read(dataDirectory).Any(each => each.Location == $"{id}"))
        {
            throw UserException.Failed(
                $"Location {id} has no power limit. 'tomada ocpp power-limits' lists the limits.");
        }

        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        GatewayConfig config = GatewayFile.Load(GatewayFile.PathOf(dataDirectory));
        ImmutableArray<PowerLimit> rest = Without(config, id);
        GatewayFile.Save(
            dataDirectory, config with { PowerLimits = rest.IsEmpty ? null : rest },
            config.Chargers);
        return Read(dataDirectory);
    }

    /// <summary>Sets a limit, and updates each station's location from the ledger.</summary>
    public static async Task<PowerLimitAnswer[]> SetAsync(
        string dataDirectory, PowerLimitRequest request, LedgerState state, CancellationToken stop)
    {
        Validate(request);
        LocationId location = Parse(request.Location);
        string file = GatewayFile.PathOf(dataDirectory);
        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        GatewayConfig? config = File.Exists(file) ? GatewayFile.Load(file) : null;
        PowerLimit? known = config?.PowerLimits?.FirstOrDefault(each => each.Location == location);
        PowerLimit limit = new(
            location, request.LimitW,
            request.VoltageV ?? known?.VoltageV ?? PowerLimitRequest.DefaultVoltageV,
            request.PhaseA ?? known?.PhaseA);
        ImmutableArray<ChargerConfig> chargers =
            [.. (config?.Chargers ?? []).Select(each => Locate(each, state))];
        if (config is null || !chargers.Any(each => each.Location == limit.Location))
        {
            throw UserException.Failed(
                $"Location {limit.Location} has no OCPP charging station. Check its ID with "
                + "'tomada company list', or add a station with 'tomada ocpp add'.");
        }

        GatewayFile.Save(
            dataDirectory, config with { PowerLimits = Without(config, limit.Location).Add(limit) },
            chargers);
        return Read(dataDirectory);
    }

    /// <summary>Copies a station's location and phases from its EVSEs on the ledger.</summary>
    internal static ChargerConfig Locate(ChargerConfig charger, LedgerState state)
    {
        PutEvse[] evses = [.. charger.Evses
            .Select(each => state.Evses.GetValueOrDefault(each.Id)?.Published).OfType<PutEvse>()];
        if (evses.Length == 0)
        {
            return charger;
        }

        PowerType[] types =
            [.. evses.SelectMany(each => each.Connectors).Select(each => each.PowerType)];

        // Several single-phase EVSEs may each be wired to a different phase.
        bool isSingle = IsSinglePhase(evses);
        int phases = isSingle ? Math.Min(evses.Length, PhaseLoad.Phases) : PhaseLoad.Phases;
        return charger with
        {
            Location = evses[0].Location,
            Phases = types.Contains(PowerType.Dc) ? 0 : phases,
            PhaseMaxW = types.All(each => PhasesOf(each) == PhaseLoad.Phases)
                ? null
                : evses.Sum(evse => evse.Connectors.Max(
                    each => ((each.MaxPowerW - 1L) / PhasesOf(each.PowerType)) + 1)),
            GridPhase = isSingle ? charger.GridPhase : null,
        };
    }

    internal static bool IsSinglePhase(PutEvse[] evses) =>
        evses.All(evse => evse.Connectors.All(each => each.PowerType == PowerType.Ac1Phase));

    private static int PhasesOf(PowerType type) => type switch
    {
        PowerType.Ac1Phase => 1,
        PowerType.Ac2Phase or PowerType.Ac2PhaseSplit => 2,
        _ => PhaseLoad.Phases,
    };

    private static void Validate(PowerLimitRequest request)
    {
        if (request.LimitW is < 0 or > ManagementLimits.PowerLimitMaxW)
        {
            throw UserException.Usage(
                $"The limit of {request.LimitW} W is invalid. Use 0 to "
                + $"{ManagementLimits.PowerLimitMaxW} W.");
        }

        if (request.VoltageV is < ManagementLimits.VoltageMinV or > ManagementLimits.VoltageMaxV)
        {
            throw UserException.Usage(
                $"The voltage of {request.VoltageV} V is invalid. Use the voltage from phase to "
                + $"neutral, {ManagementLimits.VoltageMinV} to {ManagementLimits.VoltageMaxV} V.");
        }

        if (request.PhaseA is < 0 or > ManagementLimits.PhaseLimitMaxA)
        {
            throw UserException.Usage(
                $"The limit of {request.PhaseA} A is invalid. Use 0 to "
                + $"{ManagementLimits.PhaseLimitMaxA} A.");
        }
    }

    private static LocationId Parse(string location)
    {
        try
        {
            return LocationId.Parse(location);
        }
        catch (FormatException)
        {
            throw UserException.Usage(
                $"'{location}' is not a location ID. Write COMPANY/LOCATION, like br-aaa/site.");
        }
    }

    internal static ImmutableArray<PowerLimit> Without(GatewayConfig config, LocationId location) =>
        (config.PowerLimits ?? []).RemoveAll(each => each.Location == location);

    private static (PowerShareAnswer Answer, PhaseLoad Load, long ShareW) ShareOf(
        ChargerConfig charger, PowerLimit limit, string file)
    {
        string folder = Gateway.FolderOf(Path.GetDirectoryName(file)!, charger.Station);
        PowerState state = PowerState.Read(folder);
        ChargerSeen? seen = ChargerSeen.Read(folder);
        bool isCounted = state.HasProfile || seen is { HasConnected: true };
        bool isOnline = seen?.IsOnline(TimeProvider.System.GetUtcNow()) == true;
        PowerScale scale = new(charger, state, limit);
        long shareW = isCounted ? scale.CountedW + (state.ExcessW ?? 0) : 0;
        long? GridW(long? watts) => watts is { } known ? scale.Load.GridW(known) : null;
        PowerShareAnswer answer = new(
            charger.Id, scale.Load.GridW(shareW), state.HeldW is not null, isOnline, state.Error,
            GridW(state.MeasuredW), isOnline && state.HeldW == 0 && seen!.HasCar ? true : null,
            GridW(scale.OwnMaxW));
        return (answer, scale.Load, shareW);
    }
}
