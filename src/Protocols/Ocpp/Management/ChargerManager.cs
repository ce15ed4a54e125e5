using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>Executes operators' requests at one charging station.</summary>
internal sealed class ChargerManager
{
    private readonly ConcurrentDictionary<EvseId, PowerDemand> _demands = [];
    private readonly ChargerParts _parts;
    private readonly TransactionHandler _transactions;
    private readonly ConfigurationOrders _configuration;
    private readonly TransferOrders _transfers;
    private readonly LocalListOrders _localList;
    private readonly HashSet<int> _unmapped = [];
    private volatile ChargerLine? _line;

    public ChargerManager(
        ChargerParts parts, ConnectorHandler connectors, TransactionHandler transactions)
    {
        _parts = parts;
        _transactions = transactions;
        Password = new PasswordChange(parts);
        _configuration = new ConfigurationOrders(parts, Password);
        _localList = new LocalListOrders(parts);
        _transfers = new TransferOrders(parts);
        Connectors = connectors;
        Availability = new AvailabilityOrders(parts);
        Power = new ChargerPower(parts, WantsPower, StandbyOf);
        parts.HeldW = () => Power.HeldW;
        parts.Profile.Rebooted = () =>
        {
            Availability.Rebooted();
            Power.Forget();
        };
    }

    public ConnectorHandler Connectors { get; }

    public AvailabilityOrders Availability { get; }

    public ChargerPower Power { get; }

    public PasswordChange Password { get; }

    /// <summary>Whether <see cref="Look"/> may have work before the next message.</summary>
    public bool HasTimeouts => Connectors.HasTimeouts || Availability.HasUnsent;

    private int[] Numbers => [.. _parts.Config.Evses.SelectMany(each => each.Connectors)];

    public void Connected(ChargerLine line)
    {
        _line = line;
        Power.Connected();
    }

    /// <summary>Reads the notifications that belong to a request or a power limit.</summary>
    public void Hear(ChargerLine line, OcppFrame.Call call)
    {
        switch (call.Action)
        {
            case "FirmwareStatusNotification" or "SignedFirmwareStatusNotification":
                _transfers.Hear(isFirmware: true, call.Payload);
                break;
            case "DiagnosticsStatusNotification" or "LogStatusNotification":
                _transfers.Hear(isFirmware: false, call.Payload);
                break;
            case "NotifyReport":
                _configuration.Hear(line.Version.Management, call.Payload);
                break;
            case "MeterValues" or "TransactionEvent" when Power.HasProfile:
                Measure(call.Payload);
                break;
            default:
                break;
        }
    }

    /// <summary>Does the periodic work.</summary>
    public void Look()
    {
        Connectors.Look(HasTransaction);
        ConnectorStatusAt[] statuses = Connectors.All;
        _parts.Profile.Show(statuses);
        Availability.Look();
        if (Power.HasProfile)
        {
            Power.Look([.. Numbers.Where(HasSession)]);
        }

        foreach (int connector in statuses.Select(each => each.Connector))
        {
            if (connector != 0 && !_parts.Config.Has(connector) && _unmapped.Add(connector))
            {
                _parts.Odd($"connector {connector} has no EVSE; publish one, and run "
                    + "'tomada ocpp add' again with every EVSE of the station");
            }
        }
    }

    /// <summary>Keeps the station's local authorization list equal to the node's.</summary>
    public void Follow((LocalCard[] Cards, Digest Hash)? list)
    {
        if (_line is { } line)
        {
            _localList.Look(line.Version.Management, list);
        }
    }

    /// <summary>Whether no car is plugged in and no reservation is due.</summary>
    public bool IsIdle() => !HasTransaction(0)
        && !Connectors.All.Any(each => each.IsOccupied)
        && _parts.Config.Evses.All(each => _parts.Station.TurnOf(each.Id) is null);

    public async Task<OperatorAnswer> ExecuteAsync(OperatorOrder order)
    {
        if (WhyNot(order) is { } why)
        {
            return OperatorAnswer.Failed(why);
        }

        IOcppManagement version = _line!.Version.Management;
        return await (order.Kind switch
        {
            OperatorOrderKind.Reset => CallAsync(each => each.Reset(order.IsForced)),
            OperatorOrderKind.Unlock => CallAsync(each => each.Unlock(
                order.Connector, Connectors.StatusOf(order.Connector)?.ConnectorId)),
            OperatorOrderKind.GetConfiguration =>
                _configuration.GetAsync(version, order.Keys ?? []),
            OperatorOrderKind.SetConfiguration =>
                _configuration.SetAsync(version, order.Keys![0], order.Value!),
            OperatorOrderKind.Start => StartAsync(order),
            OperatorOrderKind.Stop => Task.FromResult(Stop(order.Connector)),
            OperatorOrderKind.SwitchOn or OperatorOrderKind.SwitchOff =>
                Availability.SwitchForOperatorAsync(
                    order.Connector == 0 ? Numbers : [order.Connector],
                    order.Kind == OperatorOrderKind.SwitchOn),
            OperatorOrderKind.UpdateFirmware => _transfers.UpdateFirmwareAsync(order),
            OperatorOrderKind.GetDiagnostics => _transfers.GetDiagnosticsAsync(order),
            OperatorOrderKind.Send => SendAsync(
                version, new Order(order.Keys![0], JsonNode.Parse(order.Value!)!.AsObject())),
            _ => Task.FromResult(OperatorAnswer.Failed(
                $"the gateway does not support request {order.Kind}. Upgrade it.")),
        }).ConfigureAwait(false);
    }

    private string? WhyNot(OperatorOrder order)
    {
        bool interrupts = order.Kind is OperatorOrderKind.Reset or OperatorOrderKind.Unlock
            || order is { Kind: OperatorOrderKind.UpdateFirmware, From: null };
        if (interrupts && !order.IsForced && HasTransaction(order.Connector))
        {
            return "a car is charging; add --force to interrupt it";
        }

        if (_line is null || !_parts.IsConnected)
        {
            return "the charging station is not connected";
        }

        bool needsEvse = order.Kind is OperatorOrderKind.Start or OperatorOrderKind.Stop;
        return needsEvse && !_parts.Config.Has(order.Connector)
            ? $"connector {order.Connector} has no EVSE. Use one of {string.Join(", ", Numbers)}."
            : null;
    }

    private async Task<OperatorAnswer> CallAsync(Func<IOcppVersion, Order> order) =>
        OperatorAnswer.Of(await _parts.CallAsync(order).ConfigureAwait(false));

    /// <summary>Sends any request, and notes what it changes for the gateway.</summary>
    private async Task<OperatorAnswer> SendAsync(IOcppManagement version, Order order)
    {
        if ((order.Payload["csChargingProfiles"] ?? order.Payload["chargingProfile"])
            is JsonObject profile && Power.YieldsTo($"{profile["chargingProfilePurpose"]}")
            && order.Action != "GetChargingProfiles")
        {
            return OperatorAnswer.Failed("this profile would override the location's power limit; "
                + "change that with 'tomada ocpp set-power-limit'");
        }

        // A BootNotification that was not expected would end the running transactions.
        bool triggersBoot = $"{order.Payload["requestedMessage"]}" == "BootNotification";
        if (triggersBoot)
        {
            _parts.Profile.ExpectBoot(true);
        }

        CallEnd end = await _configuration.SendAsync(version, order).ConfigureAwait(false);
        bool isRejected = end is { IsAnswered: true, IsAccepted: false };
        if (triggersBoot && isRejected)
        {
            _parts.Profile.ExpectBoot(false);
        }

        if (order.Action is "SetChargingProfile" or "ClearChargingProfile" && !isRejected)
        {
            Power.Forget(dropsOwn: order is { Action: "ClearChargingProfile", Payload.Count: 0 });
        }

        return end.Payload is { } response
            ? new OperatorAnswer(
                end.Status is null || end.IsAccepted, end.Status ?? "Accepted",
                Response: response.GetRawText())
            : OperatorAnswer.Of(end);
    }

    private async Task<OperatorAnswer> StartAsync(OperatorOrder order)
    {
        ChargerEvse evse = _parts.EvseAt(order.Connector)!;
        if (evse.Connectors.Any(HasTransaction))
        {
            return OperatorAnswer.Failed($"a session is already running at EVSE {evse.Id}");
        }

        PlugAnswer answer = await _parts.Starts
            .StartForOperatorAsync(evse with { Connectors = [order.Connector] }, order.Value)
            .ConfigureAwait(false);
        return new OperatorAnswer(
            answer.State is not (PlugState.Refused or PlugState.Unreachable), answer.Why);
    }

    private OperatorAnswer Stop(int connector) => _transactions.StopAt(connector)
        ? new OperatorAnswer(true, "Stopping")
        : OperatorAnswer.Failed($"no session is running at connector {connector}");

    /// <summary>Whether a transaction is open at a connector, or at any for number 0.</summary>
    private bool HasTransaction(int connector) =>
        _transactions.Has(each => each.IsOpen && (connector == 0 || each.Connector == connector));

    private bool HasSession(int connector) =>
        HasTransaction(connector) || Connectors.StatusOf(connector) is { IsCharging: true };

    private void Measure(JsonElement message)
    {
        // In OCPP 2.0.1, only one event of a transaction has to name the EVSE.
        string? name = Ocpp201.NameOf(message);
        int connector = message.Int("connectorId") ?? message.Int("evseId")
            ?? message.Field("evse")?.Int("id")
            ?? Array.Find(Numbers, number => _transactions.Has(
                each => each.IsOpen && each.Connector == number && each.Name == name));
        if (_parts.Config.Has(connector)
            && MeterValues.Parse(message, "meterValue") is [.., var newest])
        {
            Power.Measure(connector, newest);
        }
    }

    private PowerStandby StandbyOf(ChargerEvse evse) => evse.Connectors.Max(at => at switch
    {
        _ when HasSession(at) => PowerStandby.FullCar,
        _ when Connectors.StatusOf(at)?.State == ConnectorState.Preparing => PowerStandby.Preparing,
        _ => PowerStandby.NoCar,
    });

    private bool WantsPower(ChargerEvse evse)
    {
        CarDemand shown = evse.Connectors.Select(DemandAt).Max();
        TimeSpan now = _parts.Wall.GetElapsedTime(0);
        PowerDemand demand = _demands.AddOrUpdate(
            evse.Id, _ => default(PowerDemand).After(shown, now), (_, x) => x.After(shown, now));
        return shown != CarDemand.NoCar && !demand.Yields(now);
    }

    private CarDemand DemandAt(int connector)
    {
        var status = Connectors.StatusOf(connector);
        if (!HasSession(connector))
        {
            return CarDemand.NoCar;
        }

        // A station of OCPP 2.0.1 reports this in its transaction.
        DateTimeOffset now = _parts.Wall.GetUtcNow();
        bool Shows(PowerOffer offer) => PowerHistory.Of(status?.State) == offer
            || _transactions.Has(each => each.IsOpen && each.Connector == connector
                && each.Power?.OfferAt(now, OfferSource.ChargingState) == offer);
        if (Power.HeldW == 0 || Shows(PowerOffer.Withheld))
        {
            return CarDemand.Waiting;
        }

        return Shows(PowerOffer.Declined) ? CarDemand.Declining : CarDemand.Charging;
    }
}
