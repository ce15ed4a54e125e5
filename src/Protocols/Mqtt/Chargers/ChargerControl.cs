using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Node.Chargers;

/// <summary>
/// Validates operators' requests and passes them to the OCPP gateway. It needs only the data
/// directory, so the commands also work with a separate gateway while the node is stopped.
/// Every method throws <see cref="UserException"/> for invalid input or if no gateway runs.
/// </summary>
public sealed class ChargerControl(string dataDirectory)
{
    private const int CardLengthMax = 36;
    private const string NoGateway =
        "no gateway responded. Start the node, or 'tomada ocpp --config'.";

    public Task<ChargerResultAnswer> ResetAsync(
        ChargerResetRequest request, CancellationToken stop) =>
        OrderAsync(request.Charger, new(OperatorOrderKind.Reset, IsForced: request.Force), stop);

    public Task<ChargerResultAnswer> UnlockAsync(
        ChargerUnlockRequest request, CancellationToken stop) => OrderAsync(
        request.Charger,
        new(OperatorOrderKind.Unlock, Connector(request.Connector), request.Force),
        stop);

    public async Task<ChargerConfigurationAnswer> ReadAsync(
        ChargerReadRequest request, CancellationToken stop)
    {
        string[] keys = request.Keys ?? [];
        if (keys.Length > ManagementLimits.KeysMax || keys.Any(string.IsNullOrEmpty))
        {
            throw Usage($"Name at most {ManagementLimits.KeysMax} keys, none of them empty. "
                + "To read all settings, name none.");
        }

        OperatorAnswer answer = await SubmitAsync(
            request.Charger, new(OperatorOrderKind.GetConfiguration, Keys: keys), stop);
        return answer.Entries is { } entries
            ? new ChargerConfigurationAnswer(request.Charger, [.. entries.Select(each =>
                new ChargerSettingAnswer(each.Key, each.Value, each.IsReadOnly, each.Error))])
            : throw UserException.Failed(
                $"Cannot read the settings of {request.Charger}: {answer.Why}");
    }

    public Task<ChargerResultAnswer> ChangeAsync(
        ChargerSettingRequest request, CancellationToken stop) => OrderAsync(
        request.Charger,
        new(OperatorOrderKind.SetConfiguration, Keys: [request.Key], Value: request.Value),
        stop);

    public Task<ChargerResultAnswer> StartAsync(ChargerStartRequest request, CancellationToken stop)
    {
        if (request.Free == request.Card is not null)
        {
            throw Usage("Give either the card that pays (--card) or --free.");
        }

        if (request.Card is { Length: 0 or > CardLengthMax } card)
        {
            throw Usage($"The card ID has {card.Length} characters. Use 1 to {CardLengthMax}.");
        }

        return OrderAsync(
            request.Charger,
            new(OperatorOrderKind.Start, Connector(request.Connector), Value: request.Card),
            stop);
    }

    public Task<ChargerResultAnswer> StopAsync(
        ChargerStopRequest request, CancellationToken stop) => OrderAsync(
        request.Charger, new(OperatorOrderKind.Stop, Connector(request.Connector)), stop);

    public Task<ChargerResultAnswer> SetAvailabilityAsync(
        ChargerAvailabilityRequest request, CancellationToken stop) => OrderAsync(
        request.Charger,
        new(request.Operative ? OperatorOrderKind.SwitchOn : OperatorOrderKind.SwitchOff,
            request.Connector is { } connector ? Connector(connector) : 0),
        stop);

    public Task<ChargerResultAnswer> UpdateFirmwareAsync(
        ChargerFirmwareRequest request, CancellationToken stop) => OrderAsync(
        request.Charger,
        new(OperatorOrderKind.UpdateFirmware, IsForced: request.Force, Value: Url(request.Url),
            From: request.At > TimeProvider.System.GetUtcNow() ? request.At : null),
        stop);

    public Task<ChargerResultAnswer> GetDiagnosticsAsync(
        ChargerDiagnosticsRequest request, CancellationToken stop) => request.From >= request.Until
        ? throw Usage("The period is empty. Give a start that is before its end.")
        : OrderAsync(
            request.Charger,
            new(OperatorOrderKind.GetDiagnostics, Value: Url(request.Url), From: request.From,
                Until: request.Until),
            stop);

    /// <summary>Changes the gateway's file. The station stays connected.</summary>
    public async Task<ChargerResultAnswer> SetFreeChargingAsync(
        ChargerFreeChargingRequest request, CancellationToken stop)
    {
        Require(request.Charger);
        using IDisposable locked = await GatewayFile.LockAsync(dataDirectory, stop);
        GatewayConfig config = GatewayFile.Load(GatewayFile.PathOf(dataDirectory));
        ChargerConfig known = GatewayFile.Require(config, request.Charger);
        GatewayFile.Save(
            dataDirectory, config,
            config.Chargers.Replace(known, known with { FreeCharging = request.On ? true : null }));
        return new ChargerResultAnswer(
            request.Charger, true, $"Free charging is {(request.On ? "on" : "off")}.");
    }

    /// <summary>Sends any request. One station's failure does not affect the others.</summary>
    public async Task<ChargerResponseAnswer[]> SendAsync(
        ChargerSendRequest request, CancellationToken stop)
    {
        if (!IsAction(request.Action))
        {
            throw Usage("The action is invalid. Use its name in OCPP, such as ClearCache.");
        }

        if (request.Payload is { ValueKind: not JsonValueKind.Object })
        {
            throw Usage("The payload is not a JSON object. Write it like {\"connectorId\":1}.");
        }

        OperatorOrder order = new(
            OperatorOrderKind.Send, Keys: [request.Action],
            Value: request.Payload?.GetRawText() ?? "{}");
        ChargerConfig[] chargers = Select(request);
        ChargerResponseAnswer[] answers = new ChargerResponseAnswer[chargers.Length];
        ParallelOptions options = new()
        {
            MaxDegreeOfParallelism = ManagementLimits.SendsAtOnce,
            CancellationToken = stop,
        };
        await Parallel.ForAsync(0, chargers.Length, options, async (at, ct) =>
        {
            OperatorAnswer answer = await TrySubmitAsync(chargers[at], order, ct)
                ?? new OperatorAnswer(false, NoGateway);
            answers[at] = new ChargerResponseAnswer(
                chargers[at].Id, answer.IsDone, answer.Why,
                answer.Response is { } json ? JsonElement.Parse(json) : null);
        });
        return answers;
    }

    /// <summary>Whether a text has the form of an OCPP action.</summary>
    public static bool IsAction(string? text) =>
        text is { Length: > 0 and <= ManagementLimits.ActionLengthMax }
        && char.IsAsciiLetterUpper(text[0]) && text.All(char.IsAsciiLetterOrDigit);

    private ChargerConfig[] Select(ChargerSendRequest request)
    {
        GatewayConfig config = GatewayFile.Load(GatewayFile.PathOf(dataDirectory));
        ChargerConfig[] selected = (request.Chargers ?? [], request.Location, request.All) switch
        {
            ([_, ..] names, null, false) =>
                [.. names.Select(each => GatewayFile.Require(config, each)).DistinctBy(x => x.Id)],
            ([], [_, ..] at, false) => [.. config.Chargers.Where(each => $"{each.Location}" == at)],
            ([], null, true) => [.. config.Chargers],
            _ => throw Usage("Give exactly one of --station, --location and --all."),
        };
        return selected.Length > 0 ? selected : throw UserException.Failed(
            $"{request.Location ?? "The gateway"} has no OCPP charging station. "
            + "Write a location as COMPANY/LOCATION, and see 'tomada ocpp list'.");
    }

    private async Task<ChargerResultAnswer> OrderAsync(
        string charger, OperatorOrder order, CancellationToken stop)
    {
        OperatorAnswer answer = await SubmitAsync(charger, order, stop);
        return new ChargerResultAnswer(charger, answer.IsDone, answer.Why);
    }

    private async Task<OperatorAnswer> SubmitAsync(
        string charger, OperatorOrder order, CancellationToken stop) =>
        await TrySubmitAsync(Require(charger), order, stop)
            ?? throw UserException.Unreachable(NoGateway);

    private async Task<OperatorAnswer?> TrySubmitAsync(
        ChargerConfig charger, OperatorOrder order, CancellationToken stop)
    {
        string folder = Path.GetDirectoryName(GatewayFile.PathOf(dataDirectory))!;
        try
        {
            return await OperatorOrders.SubmitAsync(folder, charger.Station, order, stop);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot pass the request to the gateway through {folder}: {failure.Message}");
        }
    }

    private ChargerConfig Require(string charger) =>
        GatewayFile.Require(GatewayFile.Load(GatewayFile.PathOf(dataDirectory)), charger);

    private static int Connector(int number) => number is >= 1 and <= OcppLimits.ConnectorMax
        ? number
        : throw Usage($"{number} is not a connector number. Use 1 to {OcppLimits.ConnectorMax}.");

    /// <summary>The error omits the URL, because it can contain a password.</summary>
    private static string Url(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
        && url is { IsFile: false, Host.Length: > 0 }
        && url.AbsoluteUri.Length <= ManagementLimits.UrlLengthMax
            ? url.AbsoluteUri
            : throw Usage("The URL is invalid. Give one that the station can reach, such as "
                + $"https://HOST/PATH, with at most {ManagementLimits.UrlLengthMax} characters.");

    private static UserException Usage(string message) => new(ExitCodes.Usage, message);
}
