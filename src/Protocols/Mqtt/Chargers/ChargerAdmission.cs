using System.Collections.Immutable;
using System.Net;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Node.Chargers;

/// <summary>Adds and removes OCPP charging stations, one request at a time.</summary>
internal sealed class ChargerAdmission(
    string dataDirectory, Started<LedgerClient> client, Started<CompanyDevices> devices,
    NodeConfig node)
{
    private const int WhPerKwh = 1_000;

    private static readonly IPEndPoint s_defaultListen = new(IPAddress.Loopback, 9_000);

    public string DataDirectory => dataDirectory;

    private StationAddress Address => StationAddress.Read(dataDirectory, node);

    /// <exception cref="UserException">The request is rejected. Charging stations that were added
    /// earlier are not affected.</exception>
    public async Task<ChargerAccessAnswer> AddAsync(
        AddChargerRequest request, CancellationToken stop)
    {
        string id = request.Charger;
        string station = GatewayFile.DeviceIdOf(id);
        ImmutableArray<EvseMapping> evses = EvseMapping.Parse(request.Evses);
        Validate(request);
        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        GatewayConfig config = LoadOrCreateConfig();
        ImmutableArray<ChargerConfig> others = GatewayFile.Without(config, id);
        RequireFree(others, id, evses);
        ChargerConfig? known = GatewayFile.Find(config, id);
        if (request.KeepPassword && known is null)
        {
            throw UserException.Usage(
                $"Cannot keep the password of '{id}'. Use --keep-password only for a charging "
                + "station that was added before.");
        }

        (LedgerClient ledger, DeviceRegistry registry) = RequireRunning();
        PutEvse[] published = [.. evses.Select(each => RequirePublished(ledger, each.Id))];
        if (request.GridPhase > 0 && !LocationPower.IsSinglePhase(published))
        {
            throw UserException.Usage(
                $"Cannot set the phase of '{id}', because not all its connectors are AC_1_PHASE. "
                + "Omit --phase.");
        }

        await PublishKeyAsync(ledger, station, published, stop);
        bool keepsPassword = known is not null && KeepsPassword(request, known, evses);
        string? password = request.NoPassword || keepsPassword
            ? null
            : request.Password ?? ChargerPassword.New();
        ChargerConfig charger = new(
            id, station, registry.Enroll(DeviceKind.Station, station),
            [.. evses.Zip(published, (wanted, evse) => new ChargerEvse(
                wanted.Id, evse.Connectors.Max(each => each.MaxPowerW), wanted.Connectors))],
            keepsPassword ? known!.PasswordHash
                : password is null ? null : ChargerPassword.HashOf(password),
            request.MeterKwh ? WhPerKwh : request.NoMeterKwh ? null : known?.MeterUnitWh,
            request.FreeCharging ?? known?.FreeCharging,
            GridPhase: request.GridPhase == 0 ? null : request.GridPhase ?? known?.GridPhase,
            CardReader: request.CardReader == CardReaders.Standard
                ? null
                : request.CardReader ?? known?.CardReader,
            LocalList: (request.LocalList ?? known?.LocalList) == true ? true : null,
            PublicUrl: password is null ? known?.PublicUrl : Address.NewMark);
        GatewayFile.Save(
            dataDirectory, config, [.. others, LocationPower.Locate(charger, ledger.State)]);
        if (!keepsPassword)
        {
            File.Delete(Path.Combine(FolderOf(station), ChargerPassword.ChangeFileName));
        }

        return new(
            Address.UrlOf(config, charger), id, request.Password is null ? password : null,
            Path.GetFullPath(dataDirectory));
    }

    /// <summary>
    /// Adds or changes many stations with one write of the gateway's file. Their EVSEs must be
    /// published with their keys. A known station keeps its other settings.
    /// </summary>
    /// <exception cref="UserException">No station was changed.</exception>
    public async Task AddAllAsync(IReadOnlyList<WantedCharger> wanted, CancellationToken stop)
    {
        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        GatewayConfig config = LoadOrCreateConfig();
        (LedgerClient ledger, DeviceRegistry registry) = RequireRunning();
        Dictionary<string, ChargerConfig> all = config.Chargers.ToDictionary(each => each.Station);
        ILookup<EvseId, string> served = WantedCharger.StationsByEvse(config.Chargers);
        if (wanted.FirstOrDefault(each => each.IsNew == all.ContainsKey(each.Station)
            || each.Evses.Any(evse => served[evse.Id].Any(id => id != each.Id))) is { } changed)
        {
            throw UserException.Failed(
                $"The charging station '{changed.Id}' or one of its EVSEs was changed during the "
                + "import. Import the file again.");
        }

        string[] added = [.. wanted.Where(each => each.IsNew).Select(each => each.Station)];
        Dictionary<string, string> secrets =
            added.Zip(registry.EnrollAll(DeviceKind.Station, added)).ToDictionary();
        foreach (ChargerConfig each in Configure(config, wanted))
        {
            string secret = secrets.GetValueOrDefault(each.Station, each.Secret);
            all[each.Station] = LocationPower.Locate(each with { Secret = secret }, ledger.State);
        }

        GatewayFile.Save(dataDirectory, config, [.. all.Values]);
        foreach (WantedCharger each in wanted.Where(each => each.Password is not null))
        {
            File.Delete(Path.Combine(FolderOf(each.Station), ChargerPassword.ChangeFileName));
        }
    }

    /// <summary>Returns the URLs that these stations have once they are added.</summary>
    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    public string[] AddressesOf(IEnumerable<WantedCharger> wanted)
    {
        GatewayConfig config = LoadOrCreateConfig();
        StationAddress address = Address;
        return [.. Configure(config, wanted).Select(each => address.UrlOf(config, each))];
    }

    /// <summary>Returns the settings of each station. A new one has no secret yet.</summary>
    private IEnumerable<ChargerConfig> Configure(
        GatewayConfig config, IEnumerable<WantedCharger> wanted)
    {
        bool? mark = Address.NewMark;
        Dictionary<string, ChargerConfig> all = config.Chargers.ToDictionary(each => each.Station);
        foreach (WantedCharger each in wanted)
        {
            ChargerConfig known =
                all.GetValueOrDefault(each.Station) ?? new(each.Id, each.Station, "", []);
            yield return each.Password is null ? known with { Evses = each.Evses } : known with
            {
                Evses = each.Evses,
                PasswordHash = ChargerPassword.HashOf(each.Password),
                PublicUrl = mark,
            };
        }
    }

    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    public ImmutableArray<ChargerConfig> ListChargers()
    {
        string path = GatewayFile.PathOf(dataDirectory);
        return File.Exists(path) ? GatewayFile.Load(path).Chargers : [];
    }

    /// <summary>Returns the key of a station that has a folder already, or else null.</summary>
    public PublicKey? FindKey(string station)
    {
        using StationKey? key = Directory.Exists(FolderOf(station)) ? LoadKey(station) : null;
        return key?.Public;
    }

    /// <exception cref="UserException">The request is invalid.</exception>
    public Task<PowerLimitAnswer[]> SetPowerLimitAsync(
        PowerLimitRequest request, CancellationToken stop) =>
        LocationPower.SetAsync(dataDirectory, request, RequireRunning().Ledger.State, stop);

    /// <exception cref="UserException">No charging station has this identity.</exception>
    public async Task<RemovedChargerAnswer> RemoveAsync(string id, CancellationToken stop)
    {
        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        GatewayConfig config = GatewayFile.Load(GatewayFile.PathOf(dataDirectory));
        ChargerConfig known = GatewayFile.Require(config, id);
        (_, DeviceRegistry registry) = RequireRunning();
        GatewayFile.Save(dataDirectory, config, GatewayFile.Without(config, id));
        registry.Revoke(DeviceKind.Station, known.Station);
        return new RemovedChargerAnswer(known.Id);
    }

    /// <summary>Lists the EVSEs that the gateway serves, with their station's location.</summary>
    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    public (EvseId Evse, LocationId? Location)[] ListEvses() =>
    [
        .. from charger in ListChargers()
           from evse in charger.Evses
           select (evse.Id, charger.Location),
    ];

    /// <summary>Takes EVSEs from their charging stations. Removes and returns the stations that
    /// have no other EVSE, and removes the power limit of a location that has no station left.
    /// </summary>
    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    public async Task<string[]> RemoveEvsesAsync(EvseId[] evses, CancellationToken stop)
    {
        string path = GatewayFile.PathOf(dataDirectory);
        if (!evses.Any(each => ChargerList.Find(dataDirectory, each) is not null))
        {
            return [];
        }

        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        GatewayConfig config = GatewayFile.Load(path);
        (LedgerClient ledger, DeviceRegistry registry) = RequireRunning();
        ChargerConfig[] all = [.. config.Chargers.Select(Without)];
        ChargerConfig[] unused = Array.FindAll(all, each => each.Evses.IsEmpty);
        ImmutableArray<ChargerConfig> kept = [.. all.Where(each => !each.Evses.IsEmpty)];
        foreach (LocationId location in unused.Select(each => each.Location)
            .Except(kept.Select(each => each.Location)).OfType<LocationId>())
        {
            config = config with { PowerLimits = LocationPower.Without(config, location) };
        }

        GatewayFile.Save(dataDirectory, config, kept);
        Array.ForEach(unused, each => registry.Revoke(DeviceKind.Station, each.Station));
        return [.. unused.Select(each => each.Id)];

        ChargerConfig Without(ChargerConfig charger) => LocationPower.Locate(
            charger with { Evses = charger.Evses.RemoveAll(each => evses.Contains(each.Id)) },
            ledger.State);
    }

    /// <summary>Makes the node run the gateway on an address, or stop it if that is null.</summary>
    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    public async Task SetListenAsync(IPEndPoint? listen, CancellationToken stop)
    {
        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        if (listen is not null)
        {
            GatewayConfig config = LoadOrCreateConfig() with { Listen = listen.ToString() };
            GatewayFile.Save(dataDirectory, config, config.Chargers);
        }

        GatewaySwitch.Write(dataDirectory, listen);
    }

    /// <summary>Returns the key of a charging station, and creates it if necessary.</summary>
    public StationKey LoadKey(string station) => StationKey.LoadOrCreate(FolderOf(station));

    private string FolderOf(string station) =>
        Gateway.FolderOf(Path.GetDirectoryName(GatewayFile.PathOf(dataDirectory))!, station);

    /// <summary>A request that names no setting and the same EVSEs can only be for a password.
    /// </summary>
    private static bool KeepsPassword(
        AddChargerRequest request, ChargerConfig known, ImmutableArray<EvseMapping> evses)
    {
        bool hasSetting = request is not
        {
            MeterKwh: false, NoMeterKwh: false, FreeCharging: null, CardReader: null,
            GridPhase: null, LocalList: null,
        };
        bool hasSameEvses = evses.Length == known.Evses.Length && evses.All(
            wanted => known.Evses.Any(each =>
                each.Id == wanted.Id && each.Connectors.SequenceEqual(wanted.Connectors)));
        return request is { NewPassword: false, NoPassword: false, Password: null }
            && (request.KeepPassword || hasSetting || !hasSameEvses);
    }

    private void Validate(AddChargerRequest request)
    {
        if (request.NoPassword)
        {
            Address.RequirePrivatePort(request.Charger);
        }

        bool[] choices =
        [
            request.Password is not null, request.NoPassword, request.KeepPassword,
            request.NewPassword,
        ];
        if (choices.Count(isChosen => isChosen) > 1)
        {
            throw UserException.Usage(
                "Use only one of --password-file, --new-password, --keep-password and "
                + "--no-password.");
        }

        if (request.Password is { Length: 0 or > ManagementLimits.PasswordLengthMax } password)
        {
            throw UserException.Usage(
                $"The password has {password.Length} characters. Use 1 to "
                + $"{ManagementLimits.PasswordLengthMax}.");
        }

        if (request.MeterKwh && request.NoMeterKwh)
        {
            throw UserException.Usage(
                "Use either --meter-kwh or --no-meter-kwh, not both.");
        }

        if (request.CardReader?.Length > DeviceLimits.TextMax
            || CardReaders.Parse(request.CardReader) is null)
        {
            throw UserException.Usage(
                $"The card reader '{request.CardReader}' is invalid. Use {CardReaders.Allowed}.");
        }

        if (request.GridPhase is { } phase and not 0 && !PhaseLoad.IsGridPhase(phase))
        {
            throw UserException.Usage(
                $"The phase {phase} is invalid. Use {PhaseLoad.GridPhasesAllowed}, or 0 if it is "
                + "unknown.");
        }
    }

    private (LedgerClient Ledger, DeviceRegistry Registry) RequireRunning() =>
        client.Current is { } ledger && devices.Current?.Registry is { } registry
            ? (ledger, registry)
            : throw UserException.Failed(ControlProblem.NotReadyText);

    private GatewayConfig LoadOrCreateConfig()
    {
        string path = GatewayFile.PathOf(dataDirectory);
        if (File.Exists(path))
        {
            return GatewayFile.Load(path);
        }

        string broker = NodeEndpoints.TryLoad(dataDirectory)?.Mqtt
            ?? throw UserException.Unreachable(ControlProblem.NotReadyText);
        DeviceListener? external = DeviceListener.Find(dataDirectory, node.Mqtt);
        string? authority = external?.AuthorityFile is { } pem
            ? Path.GetRelativePath(Path.GetDirectoryName(path)!, pem)
            : null;
        return new GatewayConfig(
            node.Company, (node.Ocpp?.Listen ?? s_defaultListen).ToString(),
            external?.Address.ToString() ?? broker, null, authority, []);
    }

    private static PutEvse RequirePublished(LedgerClient ledger, EvseId id) =>
        id.Company == ledger.Self
        && ledger.State.Evses.GetValueOrDefault(id) is { IsWithdrawn: false } evse
            ? evse.Published
            : throw UserException.Failed(
                $"EVSE {id} is not on the ledger as an EVSE of {ledger.Self}. Publish it "
                + "first; 'tomada ocpp --help' shows how.");

    /// <summary>Republishes the EVSEs that do not have the charging station's key yet.</summary>
    private async Task PublishKeyAsync(
        LedgerClient ledger, string station, PutEvse[] evses, CancellationToken stop)
    {
        using StationKey key = LoadKey(station);
        foreach (PutEvse each in evses.Where(each => each.StationKey != key.Public))
        {
            TransactionResult result =
                await ledger.SubmitAsync(each with { StationKey = key.Public }, stop);
            if (!result.IsApplied)
            {
                throw UserException.Failed(
                    $"Cannot publish EVSE {each.Evse} with the charging station's key: "
                    + result.Explain());
            }
        }
    }

    /// <summary>Checks that no other charging station has this device ID or these EVSEs.</summary>
    private static void RequireFree(
        ImmutableArray<ChargerConfig> others, string id, ImmutableArray<EvseMapping> evses)
    {
        string station = GatewayFile.DeviceIdOf(id);
        foreach (ChargerConfig other in others)
        {
            string remove = $"'tomada ocpp remove {ShellWord.Of(other.Id)}'";
            if (other.Station == station)
            {
                throw UserException.Failed(
                    $"'{id}' would get the device ID {station}, which '{other.Id}' already has. "
                    + $"Choose another name, or run {remove}.");
            }

            if (evses.FirstOrDefault(each => other.Evses.Any(one => one.Id == each.Id))
                is { } taken)
            {
                throw UserException.Failed(
                    $"EVSE {taken.Id} belongs to the charging station '{other.Id}'. Choose "
                    + $"another EVSE, or run {remove}.");
            }
        }
    }
}
