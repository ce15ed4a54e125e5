using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>The limits of what a station keeps of its ad hoc sessions.</summary>
public sealed class AdHocJournalTests : IDisposable
{
    private static readonly Timestamp s_start = Timestamp.Parse("2026-11-23T12:00:00Z");
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_long_session_keeps_the_readings_between_charging_and_parking()
    {
        // The car charges for 90 of every 100 minutes.
        ImmutableArray<EnergyReading> readings = [];
        long energyWh = 0;
        for (int minute = 1; minute <= 2_000; minute++)
        {
            energyWh += (minute - 1) % 100 < 90 ? 10 : 0;
            readings = AdHocReadings.Add(readings, s_start, At(minute), energyWh);
        }

        Assert.InRange(readings.Length, 150, DeviceLimits.ReadingsMax);
        for (int round = 1; round <= 20; round++)
        {
            Assert.Contains(new EnergyReading(At((round * 100) - 10), round * 900), readings);
            Assert.Contains(new EnergyReading(At(round * 100), round * 900), readings);
        }
    }

    [Fact]
    public void A_long_session_keeps_the_reading_of_each_quarter_of_an_hour()
    {
        const int Quarters = 40;
        ImmutableArray<EnergyReading> readings = [];
        for (int minute = 1; minute <= 15 * Quarters; minute++)
        {
            readings = AdHocReadings.Add(readings, s_start, At(minute), minute);
        }

        Assert.All(Enumerable.Range(1, Quarters), each =>
            Assert.Contains(new EnergyReading(At(15 * each), 15 * each), readings));
    }

    [Fact]
    public void Unbilled_time_stays_unbilled_when_readings_are_left_out()
    {
        ImmutableArray<EnergyReading> readings = [];
        for (int minute = 1; minute <= 2 * DeviceLimits.ReadingsMax; minute++)
        {
            readings = AdHocReadings.Add(
                readings, s_start, At(minute), 10, minute % 2 == 1 ? TimeUse.Unbilled : null);
        }

        Assert.Equal(DeviceLimits.ReadingsMax, readings.Length);
        Assert.All(readings.Zip(readings.Skip(1)), pair => Assert.True(
            pair.Second.Time == TimeUse.Unbilled
            || pair.Second.At.Since(pair.First.At) == TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public void A_lower_final_energy_corrects_the_readings_before_it()
    {
        ImmutableArray<EnergyReading> readings = [new(At(1), 100), new(At(2), 900)];
        Assert.Equal(
            [new EnergyReading(At(1), 100), new(At(2), 300), new(At(3), 300)],
            AdHocReadings.Add(readings, s_start, At(3), 300));
    }

    [Fact]
    public void A_full_journal_drops_only_sessions_that_nobody_pays_for()
    {
        AdHocJournal journal = new(new StationFiles(_folder), new PowerSupply(), queueMax: 3);
        AdHocRecord paid = Ended(0, Digest.Zero);
        journal.Add(paid);
        for (int i = 1; i <= 2 * ClientLimits.AdHocKeptMax; i++)
        {
            Assert.True(journal.MakeRoom());
            journal.Add(Ended(i, null));
        }

        Assert.Equal(
            3 + ClientLimits.AdHocKeptMax,
            Directory.GetFiles(Path.Combine(_folder, "ad-hoc")).Length);
        for (int i = 100; i < 102; i++)
        {
            Assert.True(journal.MakeRoom());
            journal.Add(Ended(i, Digest.Zero));
        }

        Assert.False(journal.MakeRoom());
        AdHocJournal restarted = new(new StationFiles(_folder), new PowerSupply());
        Assert.Equal(paid.Id, restarted.TakeChanged()!.Id);
    }

    [Fact]
    public void A_gateways_running_session_is_reported_again_before_it_disconnects()
    {
        AdHocJournal journal =
            new(new StationFiles(_folder), new PowerSupply()) { StaysConnected = true };
        ReportRequest report = Ended(0, Digest.Zero).Report with { Reason = null, Gateway = true };
        journal.Add(new AdHocRecord(new AdHocState(), report));
        AdHocRecord earlier = journal.TakeChanged()!;

        journal.StaysConnected = false;
        journal.MarkReported(earlier);
        Assert.False(journal.IsDelivered);

        journal.MarkReported(journal.TakeChanged()!);
        journal.StaysConnected = false;
        Assert.True(journal.IsDelivered);
    }

    [Fact]
    public void A_temporary_file_is_erased_and_a_damaged_one_is_named()
    {
        string folder = Directory.CreateDirectory(Path.Combine(_folder, "ad-hoc")).FullName;
        File.WriteAllText(Path.Combine(folder, "a.jsonl.new"), """{"card":"08F3A9C1"}""");
        File.WriteAllText(Path.Combine(folder, "b.jsonl"), "{\n{\n");
        AdHocJournal journal = new(new StationFiles(_folder), new PowerSupply());
        Assert.Equal([Path.Combine(folder, "b.jsonl")], journal.Unreadable);
        Assert.Equal(journal.Unreadable, Directory.GetFiles(folder));
    }

    [Fact]
    public void The_largest_final_report_fits_into_one_message()
    {
        SignedValue value = new("OCMF", new string('"', DeviceLimits.SignedValueMax));
        CableLine unplug = new(CableKind.Unplug) { SignedValues = [value, value, value, value] };
        ReportRequest report = Ended(0, Digest.Zero).Report with
        {
            Readings = [.. Enumerable.Repeat(
                new EnergyReading(s_start, DeviceLimits.EnergyWhMax), DeviceLimits.ReadingsMax)],
            SignedValues = SessionEvidence.SignedValuesOf(unplug),
        };
        Assert.InRange(
            Envelope.Encode(report.Session, s_start, 1, 1, report).Length,
            DeviceLimits.SignedValueMax,
            DeviceLimits.PayloadBytesMax);
    }

    private static Timestamp At(int minute) => s_start.Plus(TimeSpan.FromMinutes(minute));

    private static AdHocRecord Ended(int minute, Digest? payer) => new AdHocRecord(
        new AdHocState(),
        new ReportRequest(
            new MessageId(Guid.CreateVersion7(At(minute).ToDateTimeOffset())),
            EvseId.Parse("br-aaa/dc-1"),
            At(minute), [], payer)).End(SessionEndReason.Driver);
}
