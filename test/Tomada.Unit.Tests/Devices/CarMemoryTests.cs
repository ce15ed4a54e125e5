using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

/// <summary>What a car finds in its folder when it is switched on again.</summary>
public sealed class CarMemoryTests : IDisposable
{
    // Beside the tests: the way from here to the machine's temporary folder leads over the root,
    // where a folder that is named twice is found all the same.
    private readonly string _folder =
        Path.Combine(AppContext.BaseDirectory, $"car-{Guid.NewGuid():N}");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_confirmed_trip_is_found_again_however_the_folder_is_named(bool isRelative)
    {
        string folder = isRelative
            ? Path.GetRelativePath(Directory.GetCurrentDirectory(), _folder)
            : _folder;
        KeptTrip kept = Trip();
        new CarMemory(folder).WriteTrip(kept);
        Assert.Equal(kept.Trip, new CarMemory(folder).ReadTrip()?.Trip);
    }

    /// <summary>A full disk, an editor, another release: whatever it was, the car starts.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("{")]
    [InlineData("{}")]
    [InlineData("[1]")]
    [InlineData("null")]
    [InlineData("{\"stepsDone\": \"x\", \"energyWh\": null, \"id\": 7, \"reservation\": {}}")]
    public void A_file_that_cannot_be_read_is_set_aside_and_said(string text)
    {
        List<string> damaged = [];
        CarMemory memory = new(_folder, (file, _) => damaged.Add(file));
        KeptTrip kept = Trip();
        memory.WriteTrip(kept);
        string[] files =
        [
            Path.Combine(_folder, "battery.json"),
            Path.Combine(_folder, "open-request.json"),
            Path.Combine(_folder, "trips", $"{kept.Trip}.json"),
        ];
        foreach (string file in files)
        {
            File.WriteAllText(file, text);
        }

        Assert.Null(memory.ReadBattery());
        Assert.Null(memory.ReadOpen());
        Assert.Null(memory.ReadTrip());
        Assert.Equal(files.Select(file => file + ".damaged"), damaged);
        Assert.All(damaged, file => Assert.Equal(text, File.ReadAllText(file)));
        memory.WriteTrip(kept);
        Assert.Equal(kept.Trip, memory.ReadTrip()?.Trip);
    }

    private static KeptTrip Trip()
    {
        Digest digest = Digest.Parse(new string('a', 64));
        TripId trip = new(digest);
        ReservedLegBody leg = new(
            new LegId(trip, 1),
            EvseId.Parse("br-aaa/posto-1"),
            new TimeWindow(
                Timestamp.Parse("2026-12-21T12:00:00.000Z"),
                Timestamp.Parse("2026-12-21T13:00:00.000Z")),
            20_000,
            digest,
            new Money(5_000, Currency.Brl),
            new byte[32]);
        return new KeptTrip(trip, [leg], null, 0);
    }
}
