using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>A confirmed trip as its car keeps it.</summary>
/// <param name="Trip">Its id on the ledger.</param>
/// <param name="Legs">With the secrets that open the plugs.</param>
/// <param name="Plan">What is driven; null when legs were reserved without a plan.</param>
/// <param name="StepsDone">Drives and charges that are behind the car, in their turn.</param>
public sealed record KeptTrip(
    TripId Trip, ImmutableArray<ReservedLegBody> Legs, PlanBody? Plan, int StepsDone)
{
    /// <summary>The trips that took the place of single stops, by the stop's number.</summary>
    public ImmutableDictionary<int, TripId> Instead { get; init; } =
        ImmutableDictionary<int, TripId>.Empty;

    /// <summary>Drives and charges in turn; a trip without a plan is only charged for.</summary>
    public int Steps => Plan is { } plan ? plan.Drives.Length + plan.Stops.Length : Legs.Length;

    /// <summary>Whether the next step is a charge, and of which leg.</summary>
    public ReservedLegBody? NextCharge => StepsDone >= Steps
        ? null
        : Plan is null
            ? Legs[StepsDone]
            : StepsDone % 2 == 1 ? Legs[StepsDone / 2] : null;

    /// <summary>How many steps are done once a leg was charged.</summary>
    /// <param name="leg">Its number.</param>
    public int StepsUntil(int leg) => Plan is null ? leg : 2 * leg;

    /// <summary>The drive that is next; null when it is a charge, or nothing.</summary>
    public DriveBody? NextDrive => Plan is { } plan && StepsDone < Steps && StepsDone % 2 == 0
        ? plan.Drives[StepsDone / 2]
        : null;
}

/// <summary>A reservation that was asked for and whose end the car does not know.</summary>
/// <param name="Id">Of the request; asked again it is the same reservation.</param>
/// <param name="Request">What was asked.</param>
/// <param name="Plan">What it was made of.</param>
/// <param name="Replaces">The trip whose place it shall take; null for none.</param>
/// <param name="ReplacedLeg">The one stop whose place it shall take; null for the whole
/// trip.</param>
/// <param name="Charge">What was asked at the plug; then the request has no legs.</param>
public sealed record OpenRequest(
    MessageId Id,
    ReserveRequest Request,
    PlanBody? Plan,
    TripId? Replaces = null,
    ChargeRequest? Charge = null,
    int? ReplacedLeg = null);

/// <summary>What is in a battery, and where its car stands.</summary>
internal sealed record KeptBattery(double EnergyWh, string? Place);

/// <summary>
/// What a car must not forget when it is switched off: its charge, where it stands, the request
/// whose answer it waits for, and its trips with their secrets.
/// </summary>
internal sealed class CarMemory
{
    private const string BatteryFile = "battery.json";
    private const string OpenFile = "open-request.json";
    private const string TripFolder = "trips";
    private const string DamagedExtension = ".damaged";

    private readonly string _folder;
    private readonly Action<string, string>? _damaged;

    /// <param name="folder">The car's own.</param>
    /// <param name="damaged">Told where a file lies by now that could not be read, and why: a car
    /// starts whatever befell its folder.</param>
    public CarMemory(string folder, Action<string, string>? damaged = null)
    {
        _damaged = damaged;
        // Files found in it are named with it: a relative folder would be there twice.
        _folder = Path.GetFullPath(folder);
        Directory.CreateDirectory(folder);
        if (!OperatingSystem.IsWindows())
        {
            // Whoever reads a secret can charge on this car's account.
            Directory.CreateDirectory(
                Trips, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
        else
        {
            Directory.CreateDirectory(Trips);
        }
    }

    private string Trips => Path.Combine(_folder, TripFolder);

    /// <summary>What is in the battery and where the car stands; null before it moved.</summary>
    public KeptBattery? ReadBattery() => Read(BatteryFile, json => new KeptBattery(
        json["energyWh"]!.GetValue<double>(), json["place"]?.GetValue<string>()));

    public void WriteBattery(double energyWh, string? place) => Write(
        BatteryFile, new JsonObject { ["energyWh"] = energyWh, ["place"] = place });

    public OpenRequest? ReadOpen() => Read(OpenFile, json => new OpenRequest(
        MessageId.Parse(json["id"]!.GetValue<string>()),
        json["request"].Deserialize(ReserveRequest.Json)!,
        PlanOf(json),
        json["replaces"] is { } replaced
            ? new TripId(Digest.Parse(replaced.GetValue<string>()))
            : null,
        json["charge"].Deserialize(ChargeRequest.Json),
        json["replacedLeg"]?.GetValue<int>()));

    /// <summary>On disk before the request leaves; null when its end is known.</summary>
    public void WriteOpen(OpenRequest? open)
    {
        if (open is null)
        {
            File.Delete(Path.Combine(_folder, OpenFile));
            return;
        }

        JsonObject json = new()
        {
            ["id"] = open.Id.ToString(),
            ["request"] = JsonSerializer.SerializeToNode(open.Request, ReserveRequest.Json),
        };
        if (open.Replaces is { } replaced)
        {
            json["replaces"] = replaced.ToString();
            json["replacedLeg"] = open.ReplacedLeg;
        }

        if (open.Charge is { } charge)
        {
            json["charge"] = JsonSerializer.SerializeToNode(charge, ChargeRequest.Json);
        }

        Write(OpenFile, With(json, open.Plan));
    }

    /// <summary>The trip whose step is next; null when there is none.</summary>
    public KeptTrip? ReadTrip() => ReadJourney() is { } journey ? Due(journey) : null;

    /// <summary>
    /// The newest trip that was not driven to its end, and is not a stop ahead in another one.
    /// </summary>
    public KeptTrip? ReadJourney()
    {
        KeptTrip[] open =
        [
            .. Directory.GetFiles(Trips, "*.json")
                .OrderByDescending(File.GetLastWriteTimeUtc)
                .Select(ReadTripFile)
                .OfType<KeptTrip>()
                .Where(trip => trip.StepsDone < trip.Steps),
        ];
        return open.FirstOrDefault(trip => !open.Any(other => other.Instead.Any(
            stop => stop.Value == trip.Trip && other.StepsDone < other.StepsUntil(stop.Key))));
    }

    /// <summary>A trip by its id; null when this car has none of that id.</summary>
    public KeptTrip? ReadTrip(TripId trip) => ReadTripFile(FileOf(trip));

    /// <summary>The trip that took the place of the charge that is next; null for none.</summary>
    public KeptTrip? InPlaceOfNext(KeptTrip trip) =>
        trip.NextCharge is { } next && trip.Instead.TryGetValue(next.Leg.Number, out TripId other)
            ? ReadTrip(other)
            : null;

    /// <summary>A trip that was confirmed, in the place that it was asked for.</summary>
    public void Keep(KeptTrip trip, OpenRequest asked)
    {
        WriteTrip(trip);
        if (asked is { Replaces: { } whole, ReplacedLeg: null })
        {
            Close(whole);
        }
        else if (asked is { Replaces: { } id, ReplacedLeg: { } stop }
            && ReadTrip(id) is { } old && old.StepsDone <= old.StepsUntil(stop))
        {
            // A broken stop at which the car stands may have been left out already.
            WriteTrip(old with
            {
                Instead = old.Instead.SetItem(stop, trip.Trip),
                StepsDone = Math.Min(old.StepsDone, old.StepsUntil(stop) - 1),
            });
        }
    }

    /// <summary>The next step of a trip is behind the car.</summary>
    public KeptTrip Advance(KeptTrip trip)
    {
        // A stop ahead may have got longer, or another one, while the car drove.
        KeptTrip kept = ReadTrip(trip.Trip) ?? trip;
        KeptTrip next = trip with
        {
            StepsDone = trip.StepsDone + 1,
            Legs = kept.Legs,
            Instead = kept.Instead,
        };
        WriteTrip(next);
        return next;
    }

    /// <summary>Nothing of the trip is driven any more.</summary>
    public void Close(TripId id)
    {
        if (ReadTrip(id) is { } trip)
        {
            WriteTrip(trip with { StepsDone = trip.Steps });
        }
    }

    /// <summary>A stop is longer than it was reserved.</summary>
    public void Extend(ExtendReply more)
    {
        if (ReadTrip(more.Leg.Trip) is { } trip)
        {
            int at = more.Leg.Number - 1;
            WriteTrip(trip with
            {
                Legs = trip.Legs.SetItem(at, trip.Legs[at] with
                {
                    Window = more.Window,
                    EnergyWh = more.EnergyWh,
                    PriceCap = more.PriceCap,
                }),
            });
        }
    }

    public void WriteTrip(KeptTrip trip)
    {
        ReserveReply reply = new(trip.Trip, ReservationState.Confirmed, trip.Legs);
        JsonObject json = new()
        {
            ["stepsDone"] = trip.StepsDone,
            ["reservation"] = JsonSerializer.SerializeToNode(reply, ReserveReply.Json),
        };
        if (!trip.Instead.IsEmpty)
        {
            json["instead"] = new JsonArray([.. trip.Instead.Select(each =>
                new JsonObject { ["stop"] = each.Key, ["trip"] = each.Value.ToString() })]);
        }

        Write(FileOf(trip.Trip), With(json, trip.Plan));
    }

    private KeptTrip Due(KeptTrip trip) => InPlaceOfNext(trip) is { } other ? Due(other) : trip;

    /// <summary>A stop is behind the car when the trip in its place is, however that ended.
    /// </summary>
    private KeptTrip? ReadTripFile(string name)
    {
        KeptTrip? trip = Read(name, TripOf);
        while (trip is not null && InPlaceOfNext(trip) is { } other
            && other.StepsDone >= other.Steps)
        {
            trip = trip with { StepsDone = trip.StepsDone + 1 };
        }

        return trip;
    }

    private static KeptTrip TripOf(JsonObject json)
    {
        ReserveReply reply = json["reservation"].Deserialize(ReserveReply.Json)!;
        return new KeptTrip(
            reply.Trip!.Value, reply.Legs!.Value, PlanOf(json), json["stepsDone"]!.GetValue<int>())
        {
            Instead = (json["instead"]?.AsArray() ?? []).ToImmutableDictionary(
                each => each!["stop"]!.GetValue<int>(),
                each => new TripId(Digest.Parse(each!["trip"]!.GetValue<string>()))),
        };
    }

    private static PlanBody? PlanOf(JsonObject json) =>
        json["plan"]?.Deserialize(PlanReply.Json)!.Plans[0];

    private static JsonObject With(JsonObject json, PlanBody? plan)
    {
        if (plan is not null)
        {
            json["plan"] = JsonSerializer.SerializeToNode(new PlanReply([plan]), PlanReply.Json);
        }

        return json;
    }

    private static string FileOf(TripId trip) =>
        Path.Combine(TripFolder, string.Create(CultureInfo.InvariantCulture, $"{trip}.json"));

    /// <summary>Null when it is not there, or cannot be read.</summary>
    private T? Read<T>(string name, Func<JsonObject, T> parse)
        where T : class
    {
        string file = Path.Combine(_folder, name);
        if (!File.Exists(file))
        {
            return null;
        }

        try
        {
            return parse(JsonNode.Parse(File.ReadAllText(file))!.AsObject());
        }
        catch (Exception broken) when (broken is JsonException or InvalidOperationException
            or NullReferenceException or FormatException or ArgumentException)
        {
            string aside = file + DamagedExtension;
            File.Move(file, aside, overwrite: true);
            _damaged?.Invoke(aside, broken.Message);
            return null;
        }
    }

    private void Write(string name, JsonObject json) =>
        AtomicFile.WriteSynced(Path.Combine(_folder, name), json.ToJsonString());
}
