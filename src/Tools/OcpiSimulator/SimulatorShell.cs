using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.OcpiSimulator;

/// <summary>Executes the lines that you type into <c>tomada ocpi simulate</c>.</summary>
public sealed class SimulatorShell(SimulatedBackend backend, TextWriter output)
{
    private const string Help =
        """
        Connection
          register URL TOKEN            Begin the handshake with the node's URL and token A
          status                        Show the registration, the lists and the violations
          renew | offline | online      Replace the tokens, or start or end an outage
          quirk NAME on|off             Switch a quirk
        Data from the node: LIST is cards, locations, tariffs, sessions, cdrs or bookings
          list LIST | show LIST N       Print a numbered list, or the JSON of one row
          pull LIST | wait LIST COUNT   Fetch a list, or wait until it has COUNT rows
        As CPO: CARD is a number from 'list cards', or a card ID
          tap CARD [LOCATION [EVSE]]    Tap a card, by default at LOC1
          charge [KWH] | park           Report the time since the last report
          stop | credit                 End the session and send its CDR, or credit that CDR
          evse LOCATION EVSE STATUS     Change a status, such as: evse LOC1 LOC1-1 OUTOFORDER
          price AMOUNT                  Change the price per kWh
        As eMSP: CARD is one of the backend's own (1, 2, ...), LOCATION is from 'list locations'
          start CARD LOCATION [EVSE]    Send START_SESSION. 'stop N' ends row N of 'list sessions'
          reserve CARD LOCATION [EVSE]  Send RESERVE_NOW for 15 minutes. 'cancel' ends it
          unlock LOCATION EVSE          Send UNLOCK_CONNECTOR
          block CARD | unblock CARD     Change a card
        quit
        """;

    private static readonly JsonSerializerOptions s_indented = new() { WriteIndented = true };

    private int _reservations;

    private SimulatedCpo Cpo => backend.Options.Roles.HasFlag(BackendRoles.Cpo)
        ? backend.Cpo
        : throw new InvalidOperationException("This needs a CPO. Restart with --role cpo.");

    private SimulatedEmsp Emsp => backend.Options.Roles.HasFlag(BackendRoles.Emsp)
        ? backend.Emsp
        : throw new InvalidOperationException("This needs an eMSP. Restart with --role emsp.");

    private SimulatedSession Session => Cpo.Sessions.LastOrDefault(each => !each.IsStopped)
        ?? throw new InvalidOperationException("No session is running. Start one with 'tap'.");

    /// <exception cref="FormatException">The text is not an HTTP URL.</exception>
    public static Uri ParseUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? url) && url.Scheme is "http" or "https"
            ? url
            : throw new FormatException("The URL must start with http:// or https://.");

    /// <summary>Executes one line, prints its outcome, and returns whether it worked.</summary>
    public async Task<bool> ExecuteAsync(string line)
    {
        string[] words = line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        if (words is [] or [['#', ..], ..])
        {
            return true;
        }

        try
        {
            await output.WriteLineAsync(
                await RunConnectionAsync(words) ?? await RunCpoAsync(words)
                ?? await RunEmspAsync(words) ?? throw new FormatException(
                    $"'{words[0]}' is unknown or has the wrong arguments. Type 'help'."));
            return true;
        }
        catch (Exception failure) when (failure is FormatException or ArgumentException
            or InvalidOperationException or HttpRequestException or TimeoutException or IOException)
        {
            await output.WriteLineAsync($"Error: {failure.Message}");
            return false;
        }
    }

    /// <summary>Pulls the lists that the backend's roles need, as after a start.</summary>
    public async Task PullAllAsync()
    {
        string[] lists = backend.Options.Roles switch
        {
            BackendRoles.Cpo => ["cards"],
            BackendRoles.Emsp => ["locations", "tariffs"],
            _ => ["cards", "locations", "tariffs"],
        };
        foreach (string list in lists)
        {
            await ExecuteAsync($"pull {list}");
        }
    }

    private static decimal ParseAmount(string text) =>
        decimal.TryParse(
            text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal amount)
        && amount < 1_000_000
            ? amount
            : throw new FormatException($"'{text}' is not an amount. Write it like 1.50.");

    /// <summary>Reads a row number. Card IDs are longer, so they are never taken for one.</summary>
    private static int? ParseRow(string text) =>
        text.Length < 8
        && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int row)
            ? row
            : null;

    private static JsonObject FindRow(ObjectStore store, string text, string list) =>
        (ParseRow(text) is { } row and > 0
            ? store.Page(null, null, row - 1, 1).Items.FirstOrDefault()
            : store.Find(text))
        ?? throw new ArgumentException($"There is no row '{text}'. See 'list {list}'.");

    private static string Describe(string list, JsonObject item) => list switch
    {
        "cards" => $"{item.Text("issuer")}, {item.Text("type")}, "
            + (item.IsTrue("valid") ? "valid" : "blocked"),
        "locations" => $"{item.Text("name") ?? item.Text("address")}: "
            + string.Join(", ", item.Items("evses").CountBy(evse => evse.Text("status")!)
                .Select(group => $"{group.Value} {group.Key}")),
        "tariffs" => $"{item.Text("id")}  " + string.Join(
            ", ",
            item.Items("elements").SelectMany(element => element.Items("price_components")).Take(3)
                .Select(part => $"{part.Text("type")} {part.Number("price")}"))
            + $" {item.Text("currency")}",
        "sessions" => $"{item.Text("id")}  {item.Text("status")}, {item.Number("kwh")} kWh",
        "cdrs" => $"{item.Text("id")}  {item.Number("total_energy")} kWh, "
            + $"{item.TotalCost():F2} {item.Text("currency")}",
        _ => $"{item.Text("id")}  {item.Text("reservation_status")}",
    };

    private static string Pushed(OcpiReply reply) => reply.HttpStatus == 0
        ? $"Stored, but not pushed: {reply.Message}."
        : $"Pushed: {reply.EnsureSuccess()}";

    private static async Task<string> AwaitResultAsync(Task<SimulatedCommand> sending)
    {
        SimulatedCommand command = await sending;
        command.Reply.EnsureSuccess();
        return command.Response == "ACCEPTED"
            ? $"Response ACCEPTED, result {await command.ResultAsync()}."
            : $"Response {command.Response}. "
                + command.Reply.Data.Items("message").FirstOrDefault().Text("text");
    }

    private ObjectStore StoreOf(string list) =>
        list is "cards" or "locations" or "tariffs" or "sessions" or "cdrs" or "bookings"
            ? backend.ReceivedStore(list == "cards" ? "tokens" : list)!
            : throw new FormatException(
                $"There is no list '{list}'. Choose cards, locations, tariffs, sessions, cdrs or "
                + "bookings.");

    private string List(string list)
    {
        (List<JsonObject> items, int total) =
            StoreOf(list).Page(null, null, 0, SimulatorLimits.ListedMax);
        IEnumerable<string> rows = items.Select((item, i) => $"{i + 1,3}  {Describe(list, item)}");
        return total == 0
            ? $"The node has sent no {list}. 'pull {list}' asks for them."
            : string.Join('\n', total > items.Count ? rows.Append($"{total} in all.") : rows);
    }

    private string DescribeStatus() =>
        (backend.IsRegistered
            ? $"Registered with {string.Join(", ", backend.PartnerParties)}"
            : "Not registered")
        + $", {(backend.IsOnline ? "online" : "offline")}.\n"
        + $"Received: cards {backend.Cpo.Tokens.Count}, locations {backend.Emsp.Locations.Count}, "
        + $"tariffs {backend.Emsp.Tariffs.Count}, sessions {backend.Emsp.Sessions.Count}, "
        + $"CDRs {backend.Emsp.Cdrs.Count}.\n"
        + string.Join(
            "\n  ",
            backend.Violations.TakeLast(SimulatorLimits.ListedMax).Prepend(
                $"{Display.Count(backend.Violations.Count, "violation")} of the specification."));

    private async Task<string?> RunConnectionAsync(string[] words)
    {
        switch (words)
        {
            case ["help"]:
                return Help;
            case ["status"]:
                return DescribeStatus();
            case ["register", string url, string token]:
                await backend.RegisterAsync(ParseUrl(url), token);
                await PullAllAsync();
                return $"Registered with {string.Join(", ", backend.PartnerParties)}.";
            case ["renew"]:
                await backend.RenewAsync();
                return "Both tokens were replaced.";
            case ["offline" or "online"]:
                backend.IsOnline = words[0] == "online";
                return $"The backend is {words[0]}.";
            case ["quirk", string name, "on" or "off"]:
                Quirks quirk = QuirkNames.Parse(name);
                backend.Quirks =
                    words[2] == "on" ? backend.Quirks | quirk : backend.Quirks & ~quirk;
                return $"The quirk {name} is {words[2]}.";
            case ["list", string list]:
                return List(list);
            case ["show", string list, string row]:
                JsonObject item = FindRow(StoreOf(list), row, list);
                return item.ToJsonString(s_indented);
            case ["pull", string list]:
                string module = StoreOf(list).Kind == "Token" ? "tokens" : list;
                int count = await backend.PullAsync(module);
                return $"Pulled {Display.Count(count, list[..^1])}.";
            case ["wait", string list, string text] when ParseRow(text) is { } rows:
                await backend.WaitAsync(() => StoreOf(list).Count >= rows, $"{rows} {list}");
                return List(list);
            default:
                return null;
        }
    }

    private async Task<string?> RunCpoAsync(string[] words)
    {
        switch (words)
        {
            case ["tap", string card, ..] when words.Length <= 4:
                TapResult tap = await Cpo.TapAsync(
                    ParseRow(card) is null ? card : FindRow(Cpo.Tokens, card, "cards").Text("uid")!,
                    words.ElementAtOrDefault(2) ?? "LOC1", words.ElementAtOrDefault(3));
                return tap.Session is { } started
                    ? $"ALLOWED. Charging at {started.EvseUid}. Type 'stop' to end the session."
                    : "No session started: "
                        + (tap.Allowed == "EVSE_OCCUPIED" ? "no EVSE is available." : tap.Allowed);
            case ["charge"] or ["charge", _]:
                return Pushed(
                    await Session.ChargeAsync(words is [_, string kwh] ? ParseAmount(kwh) : null));
            case ["park"]:
                return Pushed(await Session.ParkAsync());
            case ["stop"]:
                SimulatedSession session = Session;
                return $"CDR {Describe("cdrs", await session.StopAsync())}\n"
                    + (session.CdrReply is { } reply ? Pushed(reply) : "The CDR was not sent.");
            case ["credit"]:
                return Pushed(await Cpo.CreditAsync(
                    Cpo.Sessions.LastOrDefault(each => each.IsStopped)?.Cdr
                    ?? throw new InvalidOperationException("There is no CDR. Stop a session.")));
            case ["evse", string location, string evse, string text]:
                string status = text.ToUpperInvariant();
                JsonObject patch = backend.Context.Touch(new() { ["status"] = status });
                return backend.Context.Schema.Check("Evse", patch, isPatch: true) is []
                    ? Pushed(await Cpo.SetStatusAsync(location, evse, status))
                    : throw new FormatException($"'{text}' is not a status such as OUTOFORDER.");
            case ["price", string amount]:
                JsonObject tariff = new SampleData(backend.Context).CreateTariff();
                tariff["elements"]![0]!["price_components"]![0]!["price"] = ParseAmount(amount);
                return Pushed(await Cpo.PutTariffAsync(tariff));
            default:
                return null;
        }
    }

    private async Task<string?> RunEmspAsync(string[] words) => words switch
    {
        ["start", string card, string location, ..] when words.Length <= 4 =>
            await AwaitResultAsync(Emsp.StartSessionAsync(
                OwnCard(card), LocationId(location),
                EvseUid(location, words.ElementAtOrDefault(3)))),
        ["stop", string row] => await AwaitResultAsync(
            Emsp.StopSessionAsync(FindRow(Emsp.Sessions, row, "sessions").Text("id")!)),
        ["reserve", string card, string location, ..] when words.Length <= 4 =>
            await AwaitResultAsync(Emsp.ReserveNowAsync(
                OwnCard(card), LocationId(location), EvseUid(location, words.ElementAtOrDefault(3)),
                backend.Context.Now.AddMinutes(15), NextReservationId())),
        ["cancel"] => await AwaitResultAsync(Emsp.CancelReservationAsync($"{_reservations}")),
        ["unlock", string location, string evse] => await AwaitResultAsync(
            Emsp.UnlockAsync(LocationId(location), EvseUid(location, evse)!)),
        ["block", string card] => Pushed(await Emsp.BlockCardAsync(OwnCard(card))),
        ["unblock", string card] => Pushed(await Emsp.PutCardAsync(OwnCard(card))),
        _ => null,
    };

    /// <summary>Starts at random, because the node remembers the IDs of earlier runs.</summary>
    private string NextReservationId()
    {
        _reservations = _reservations == 0 ? Random.Shared.Next(1, 1 << 30) : _reservations + 1;
        return $"{_reservations}";
    }

    private string OwnCard(string text) =>
        Emsp.Tokens.Find(ParseRow(text) is { } row ? Emsp.CardUid(row) : text).Text("uid")
        ?? throw new ArgumentException(
            $"The backend has no such card. Choose a number from 1 to {Emsp.Tokens.Count}.");

    private string LocationId(string text) =>
        FindRow(Emsp.Locations, text, "locations").Text("id")!;

    private string? EvseUid(string location, string? text) =>
        text is not null && ParseRow(text) is { } row
            ? FindRow(Emsp.Locations, location, "locations").Items("evses")
                .ElementAtOrDefault(row - 1).Text("uid") ?? text
            : text;
}
