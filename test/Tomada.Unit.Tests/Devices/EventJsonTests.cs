using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.Cli.Commands;
using Tomada.Demo;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

/// <summary>
/// Programs read event lines and <c>trip explain --json</c>, which earlier releases wrote by
/// reflection. The generated serializers must write the same text.
/// </summary>
public sealed class EventJsonTests
{
    private static readonly string s_hash = new('a', 64);

    private static readonly object[] s_leaves =
    [
        "Maceió <\"&\">", true, 7, 8L, (byte)9, 0.5, 2.5m, TimeSpan.FromSeconds(90),
        new Timestamp(1_700_000_000_123), CompanyId.Parse("br-aaa"), EvseId.Parse("br-aaa/p-1"),
        LocationId.Parse("br-aaa/p"), TariffId.Parse("br-aaa/dc"),
        Digest.Parse(s_hash), new TripId(Digest.Parse(s_hash)),
        LegId.Parse($"{s_hash}/1"), SessionId.Parse($"{s_hash}/1/1"), Currency.Parse("BRL"),
        new TimeWindow(new Timestamp(1_000), new Timestamp(2_000)), JsonElement.Parse("{\"a\":1}"),
    ];

    [Fact]
    public void Every_event_is_written_as_by_reflection()
    {
        Type[] events = [.. new[] { typeof(CarEvent), typeof(StationEvent), typeof(ChargerEvent) }
            .SelectMany(kind => kind.Assembly.GetTypes().Where(kind.IsAssignableFrom))
            .Where(each => !each.IsAbstract && each != typeof(ChargerEvent.Station))];
        Assert.Contains(typeof(CarEvent.Priced), events);
        Assert.All(events, each => AssertSame(each, EventLines.Json, null));
    }

    [Fact]
    public void A_trips_story_is_written_as_by_reflection() =>
        AssertSame(typeof(ExplainTrip.Written), ExplainTrip.Json, JsonNamingPolicy.SnakeCaseUpper);

    private static void AssertSame(
        Type type, JsonSerializerOptions generated, JsonNamingPolicy? enums)
    {
        JsonSerializerOptions reflected =
            new(generated) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };
        reflected.Converters.Insert(0, new JsonStringEnumConverter(enums));
        foreach (bool hasNulls in (bool[])[false, true])
        {
            object? value = Sample(type, hasNulls);
            Assert.Equal(
                JsonSerializer.Serialize(value, type, reflected),
                JsonSerializer.Serialize(value, type, generated));
        }
    }

    private static object? Sample(Type type, bool hasNulls)
    {
        if (Nullable.GetUnderlyingType(type) is { } inner)
        {
            return hasNulls ? null : Sample(inner, hasNulls);
        }

        if (Array.Find(s_leaves, type.IsInstanceOfType) is { } leaf)
        {
            return leaf;
        }

        if (type.IsEnum)
        {
            return Enum.GetValues(type).Cast<object>().Last();
        }

        if (type.IsArray)
        {
            Array one = Array.CreateInstanceFromArrayType(type, 1);
            one.SetValue(Sample(type.GetElementType()!, hasNulls), 0);
            return one;
        }

        return type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>)
            ? type.GetMethod("Add")!.Invoke(
                type.GetField("Empty")!.GetValue(null),
                [Sample(type.GenericTypeArguments[0], hasNulls)])
            : SampleRecord(type, hasNulls);
    }

    private static object SampleRecord(Type type, bool hasNulls)
    {
        ParameterInfo[] fields = type.GetConstructors().FirstOrDefault()?.GetParameters() ?? [];
        object record = Activator.CreateInstance(
            type, [.. fields.Select(each => Sample(each.ParameterType, hasNulls))])!;
        foreach (PropertyInfo each in type.GetProperties().Where(each => each.CanWrite))
        {
            if (!hasNulls)
            {
                each.SetValue(record, Sample(each.PropertyType, hasNulls));
            }
        }

        return record;
    }
}
