using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>The energy that a transaction had delivered at one time.</summary>
/// <param name="At">By the gateway's clock.</param>
/// <param name="FlowedWh">The energy since the start.</param>
/// <param name="Time">The use of the time before it. Null if the energy shows that.</param>
internal sealed record LateReading(DateTimeOffset At, long FlowedWh, TimeUse? Time = null);

/// <summary>How a transaction ended.</summary>
/// <param name="At">By the gateway's clock.</param>
/// <param name="FlowedWh">The energy that is certain.</param>
/// <param name="IsFault">Whether a fault ended it.</param>
internal sealed record TransactionEnd(DateTimeOffset At, long FlowedWh, bool IsFault)
{
    /// <summary>True if the charging station has not reported the end.</summary>
    public bool IsAssumed { get; init; }

    /// <summary>Recognizes a repeated stop that has no usable transaction ID.</summary>
    public string? Key { get; init; }

    /// <summary>The use of the time since the last reading.</summary>
    public TimeUse? Time { get; init; }

    /// <summary>
    /// When the stop arrived, if it is dated earlier. It was delayed or the station's clock is
    /// slow, so the time in between may be charging that is already counted.
    /// </summary>
    public DateTimeOffset? ArrivedAt { get; init; }

    /// <summary>True if the car may have parked for a time that was not measured.</summary>
    public bool MayHaveParked { get; init; }

    public EnergyDoubt? Doubt { get; init; }

    public ImmutableArray<SignedValue>? SignedValues { get; init; }
}

/// <summary>
/// One transaction of a charging station. It is on disk before its start is answered, so that the
/// gateway recognizes repeated messages and continues after a restart.
/// </summary>
/// <param name="Number">The gateway's ID, unique for the charging station, from 1.</param>
/// <param name="Name">The charging station's own ID. Null in OCPP 1.6.</param>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1.</param>
/// <param name="Evse">The connector's EVSE. Empty if it has none.</param>
/// <param name="Tag">The idTag or idToken that started it. Empty once it is done.</param>
/// <param name="Secret">The reservation's secret as 64 hexadecimal digits, if it has one.</param>
/// <param name="Key">Recognizes a repeated start in OCPP 1.6.</param>
/// <param name="StartedAt">By the gateway's clock.</param>
/// <param name="HeardAt">When the last message about it arrived.</param>
internal sealed record OcppTransaction(
    int Number, string? Name, int Connector, string Evse, string Tag, string? Secret, string Key,
    DateTimeOffset StartedAt, DateTimeOffset HeardAt)
{
    /// <summary>Identifies its session at the station and the node. Null in older files.</summary>
    public Guid? Session { get; init; }

    /// <summary>The card that must be authorized for it. Null once it is done.</summary>
    public string? Card { get; init; }

    /// <summary>Whether it charges without paying if it has no valid card.</summary>
    public bool IsFree { get; init; }

    /// <summary>Whether its tag was accepted before the station decided on its start.</summary>
    public bool IsApproved { get; init; }

    /// <summary>The group ID that lets the reservation's other tags stop it.</summary>
    public string? Group { get; init; }

    /// <summary>The connector within the EVSE, in OCPP 2.0.1.</summary>
    public int? ConnectorId { get; init; }

    /// <summary>Which events have arrived, in OCPP 2.0.1.</summary>
    public EventSequence? Events { get; init; }

    /// <summary>Whether it started offline and is not known to be still running.</summary>
    public bool IsLate { get; init; }

    /// <summary>Whether it was denied authorization.</summary>
    public bool IsRefused { get; init; }

    /// <summary>Whether charging was stopped, but it lasts until the cable is out.</summary>
    public bool IsHalted { get; init; }

    /// <summary>Null in older files.</summary>
    public TransactionClock? Clock { get; init; }

    /// <summary>When power was on offer. Null until that changes.</summary>
    public PowerHistory? Power { get; init; }

    /// <summary>Whether the station has reported a charging state for it. If not, only the meter
    /// can show parking.</summary>
    public bool HasState { get; init; }

    /// <summary>The end of the newest interval whose length is unknown.</summary>
    public DateTimeOffset? UncertainUntil { get; init; }

    /// <summary>How much of its time is unbilled because statuses may be missing.</summary>
    public TimeSpan UnseenTime { get; init; }

    /// <summary>Whether it has stopped, and its signed final reading may still arrive.</summary>
    public bool AwaitsSignedEnd { get; init; }

    /// <summary>Whether it has had a reading of the outlet, so that no other register counts.
    /// </summary>
    public bool HasOutletReading { get; init; }

    public TransactionMeter? Meter { get; init; }

    /// <summary>Older files have this in place of <see cref="Meter"/>.</summary>
    public EnergyCount? Energy { get; init; }

    /// <summary>The meter's unit when it started. Null in older files.</summary>
    public int? MeterFactor { get; init; }

    /// <summary>What the station needs after a restart: the readings at which the use of the time
    /// changed, and all those of a late transaction.</summary>
    public ImmutableArray<LateReading> Readings { get; init; } = [];

    /// <summary>The newest accepted reading.</summary>
    public LateReading? Latest { get; init; }

    public TransactionEnd? End { get; init; }

    /// <summary>Whether it has ended, but the car may still be at the connector.</summary>
    public bool MayBeParked { get; init; }

    /// <summary>The last time after its end at which the car is known to have been there.</summary>
    public DateTimeOffset? ParkedUntil { get; init; }

    /// <summary>Whether the station needs nothing more of it.</summary>
    public bool IsDone { get; init; }

    /// <summary>Whether power may flow for it, as far as is known.</summary>
    [JsonIgnore]
    public bool IsOpen => !IsDone && End is null;

    /// <summary>Whether it only reports energy for staff, and had no start of its own.</summary>
    [JsonIgnore]
    public bool IsUnbilledEnergy => Name is "";

    /// <summary>Returns true if a message with this transaction ID means this one.</summary>
    /// <param name="id">The ID in the message.</param>
    /// <param name="isName">Whether the charging station chose it, as in OCPP 2.0.1.</param>
    public bool IsCalled(string? id, bool isName) => isName
        ? Name is not null && id == Name
        : Name is null && id == Number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns true if the tag started it, or is the code of its reservation.</summary>
    public bool BelongsTo(string tag) =>
        (tag.Length > 0 && Tag.Equals(tag, StringComparison.OrdinalIgnoreCase))
        || string.Equals(Card, tag, StringComparison.OrdinalIgnoreCase)
        || (PlugCode.TryParse(tag, out string? code)
            && Convert.ToHexStringLower(PlugCode.SecretOf(code)) == Secret);

    /// <summary>Adds the newest reading. Unbilled time stays unbilled when readings are joined.
    /// </summary>
    public OcppTransaction With(LateReading reading)
    {
        ImmutableArray<LateReading> all =
            !IsLate && Readings is [.., var last] && last.Time == reading.Time
                ? Readings.SetItem(Readings.Length - 1, reading)
                : Readings.Add(reading);
        if (all.Length > OcppLimits.ReadingsKept)
        {
            int at = Enumerable.Range(1, all.Length - 2)
                .MinBy(i => (all[i].Time != all[i + 1].Time, all[i + 1].At - all[i - 1].At));
            TimeUse? time = all[at].Time == all[at + 1].Time ? all[at].Time : TimeUse.Unbilled;
            all = all.SetItem(at + 1, all[at + 1] with { Time = time }).RemoveAt(at);
        }

        return this with { Readings = all, Latest = reading, Power = Power?.From(reading.At) };
    }

    /// <summary>Records a change of the power on offer. Returns this if nothing changes.</summary>
    public OcppTransaction With(DateTimeOffset at, OfferSource source, PowerOffer offer)
    {
        PowerHistory before = Power ?? PowerHistory.Empty;
        PowerHistory after = before.With(at, source, offer);
        return ReferenceEquals(before, after) ? this : this with { Power = after };
    }

    /// <summary>Moves it in time. Its meter keeps the times that it started with.</summary>
    public OcppTransaction Shifted(TimeSpan by) => by == TimeSpan.Zero ? this : this with
    {
        StartedAt = StartedAt + by,
        Readings = [.. Readings.Select(each => each with { At = each.At + by })],
        Latest = Latest is null ? null : Latest with { At = Latest.At + by },
        Power = Power?.Shifted(by),
        UncertainUntil = UncertainUntil + by,
    };

    /// <summary>Marks it as done, and erases everything that can identify a card.</summary>
    public OcppTransaction Finished() => this with
    {
        IsDone = true,
        MayBeParked = false,
        Tag = string.Empty,
        Card = null,
        Readings = [],
        Power = null,
        AwaitsSignedEnd = false,

        // The meter is needed only while the stop can still arrive.
        Meter = Meter is null || End is { IsAssumed: false }
            ? null
            : Meter with { SignedValues = [] },
        End = End is null ? null : End with { SignedValues = null },
    };
}
