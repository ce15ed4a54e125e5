using System.Runtime.CompilerServices;
using System.Text.Json;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>Controls a <c>tomada car --events</c> process.</summary>
internal sealed class DemoCar(DemoWorld world, ChildProcess process)
{
    /// <summary>The demo's drivers state mild weather and no load. In the planner's preset heat,
    /// Alice could not reach Recife while the third company is down.</summary>
    public const int TemperatureC = 25;

    /// <summary>The longest connection timeout that the car accepts, in seconds.</summary>
    private const string ConnectTimeoutS = "3600";

    /// <summary>Starts a car of a company, and waits until it is connected.</summary>
    public static async Task<DemoCar> StartAsync(
        DemoWorld world, DemoCompany home, string id, string driver, CancellationToken stop)
    {
        (_, string file) = await ConfigureAsync(home, id, driver, world.Data, world.Cables, stop);
        DemoCar car =
            new(world, home.StartDevices("car", file, "--events", "--timeout", ConnectTimeoutS));
        await car.WaitForAsync("a car to connect", ["Ready"], stop);
        return car;
    }

    /// <summary>Whether a reply code means only that someone did not respond in time.</summary>
    public static bool IsTimeout(ReplyCode code) =>
        code is ReplyCode.Expired or ReplyCode.Unavailable or ReplyCode.Busy;

    /// <summary>Returns the body of an answer that must be a success.</summary>
    /// <param name="answer">The car's answer.</param>
    /// <param name="what">The subject of the error message, such as "The reservation".</param>
    public static JsonElement Require(JsonElement answer, string what) =>
        answer.GetProperty("ok").GetBoolean()
            ? answer.GetProperty("body")
            : throw DemoWorld.Failure(
                $"{what} failed with {answer.GetProperty("code")} ({answer.GetProperty("why")}).");

    /// <summary>Enrolls a car, names its driver and writes its configuration file. A car from an
    /// earlier run keeps its secret.</summary>
    public static async Task<(CarConfig Config, string File)> ConfigureAsync(
        DemoCompany home, string id, string driver, DemoData data, string cables,
        CancellationToken stop)
    {
        string file = Path.Combine(home.Folder, $"{id}.json");
        string secret = File.Exists(file)
            ? Texts.Read(file, CarConfig.Codec).Secret
            : (await home.Control.EnrolAsync("car", id, stop)).Secret;
        await home.Control.SaveDriverAsync(new(driver, id), stop);
        CarConfig config = new(
            home.Id,
            home.Endpoints.Mqtt!,
            id,
            secret,
            Path.Combine(home.Folder, id),
            cables,
            data.Car,
            data.Trip.StartSocPermille);
        AtomicFile.Replace(file, CarConfig.Codec.EncodeJson(config));
        return (config, file);
    }

    /// <summary>Returns the best plan for the demo's trip.</summary>
    public async Task<PlanBody> PlanAsync(IEnumerable<CompanyId> avoid, CancellationToken stop)
    {
        ExampleTrip trip = world.Data.Trip;
        string avoided = string.Concat(avoid.Select(each => $" --avoid {each}"));
        string reserve = CarText.Percent(trip.ReserveSocPermille).Replace(" ", "");
        JsonElement answer = await RetryAsync(
            $"plan {trip.From} {trip.To} --reserve {reserve} --temperature {TemperatureC} "
            + $"--payload 0{avoided}",
            "Plan", "a plan", stop);
        return Require(answer, "Planning the trip").Deserialize(PlanReply.Json)!.Plans[0];
    }

    /// <summary>Reserves the best plan.</summary>
    public Task<JsonElement> ReserveAsync(CancellationToken stop) =>
        RetryAsync("reserve", "Reserve", "a reservation", stop);

    /// <summary>Reserves the best plan with a short deadline, and does not retry.</summary>
    public Task<JsonElement> ReserveOnceAsync(int decideWithinS, CancellationToken stop) =>
        AskAsync($"reserve --within {decideWithinS}", "Reserve", "a reservation", stop);

    /// <param name="legs">Each in the form EVSE,FROM,UNTIL,WH.</param>
    /// <param name="stop">Stops waiting.</param>
    /// <param name="more">Further options of the command.</param>
    public Task<JsonElement> ReserveLegsAsync(
        IEnumerable<string> legs, CancellationToken stop, string more = "") =>
        RetryAsync(
            $"reserve{string.Concat(legs.Select(each => $" --leg {each}"))}{more}",
            "Reserve",
            "a reservation",
            stop);

    /// <summary>Cancels the car's newest trip.</summary>
    public Task<JsonElement> CancelAsync(CancellationToken stop) =>
        AskAsync("cancel", "Cancel", "a cancellation", stop);

    /// <summary>Drives the reserved trip, and yields the car's events.</summary>
    public async IAsyncEnumerable<JsonElement> DriveAsync(
        [EnumeratorCancellation] CancellationToken stop)
    {
        await process.WriteLineAsync("drive");
        while (true)
        {
            JsonElement next = await WaitForAsync(
                "the car to drive on",
                ["Departed", "Arrived", "Charging", "Charged", "Drive"],
                stop);
            if (NameOf(next) == "Drive")
            {
                Require(next, "The drive");
                yield break;
            }

            yield return next;
        }
    }

    /// <summary>
    /// Repeats a command that timed out, as a driver would. A node gives a station a few seconds
    /// to respond, which a busy machine can exceed.
    /// </summary>
    private async Task<JsonElement> RetryAsync(
        string command, string answerName, string what, CancellationToken stop)
    {
        for (int attempt = 1; ; attempt++)
        {
            JsonElement answer = await AskAsync(command, answerName, what, stop);
            if (!IsTimeout(answer) || attempt == DemoWorld.AttemptsMax)
            {
                return answer;
            }

            world.Display.Notice($"The request for {what} timed out. Trying again…");
        }
    }

    // A rejection by the ledger's rules has an outcome, and would be the same again.
    private static bool IsTimeout(JsonElement answer) =>
        Enum.TryParse(answer.GetProperty("code").GetString(), true, out ReplyCode code)
        && IsTimeout(code)
        && !(answer.GetProperty("body") is { ValueKind: JsonValueKind.Object } body
            && body.TryGetProperty("outcome", out _));

    private async Task<JsonElement> AskAsync(
        string command, string answerName, string what, CancellationToken stop)
    {
        await process.WriteLineAsync(command);
        return await WaitForAsync(what, [answerName], stop);
    }

    private Task<JsonElement> WaitForAsync(string what, string[] names, CancellationToken stop) =>
        world.Watchdog.WaitAsync(what, ReadUntilAsync(names, stop));

    private async Task<JsonElement> ReadUntilAsync(string[] names, CancellationToken stop)
    {
        await foreach (string line in process.Lines.ReadAllAsync(stop))
        {
            JsonElement next = JsonElement.Parse(line);
            string name = NameOf(next);
            if (names.Contains(name))
            {
                return next;
            }

            if (name == "Command")
            {
                Require(next, "A command to the car");
            }

            if (name == "Passed")
            {
                world.Watchdog.Progress();
            }
        }

        throw DemoWorld.Failure("The car's process exited unexpectedly.");
    }

    private static string NameOf(JsonElement line) => line.GetProperty("event").GetString()!;
}
