using System.Collections.Immutable;
using System.Text.Json;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>Reads the sampled values of OCPP 1.6 and 2.0.1.</summary>
internal static class MeterValues
{
    private const string Register = "Energy.Active.Import.Register";
    private const string Power = "Power.Active.Import";
    private const string Begin = "Transaction.Begin";
    private const string End = "Transaction.End";

    // No meter shows more, and the limits keep every later product within a decimal.
    private const decimal ValueMax = 1e15m;
    private const int MultiplierMax = 9;

    /// <summary>Returns one sample for each time, the oldest first.</summary>
    /// <param name="parent">The message.</param>
    /// <param name="name">Its list of meter values: meterValue or transactionData.</param>
    public static ImmutableArray<MeterSample> Parse(JsonElement parent, string name) =>
    [
        .. parent.Items(name)
            .Select((entry, index) => (Entry: entry, At: entry.Time("timestamp"), Index: index))
            .GroupBy(each => (each.At, Alone: each.At is null ? each.Index : 0))
            .Select(entries => Join(
                entries.Key.At, [.. entries.SelectMany(each => each.Entry.Items("sampledValue"))]))
            .OrderBy(each => each.At ?? DateTimeOffset.MaxValue),
    ];

    /// <summary>Returns meterStart or meterStop, or null if it is no register value.</summary>
    public static RegisterValue? ParseRegister(JsonElement parent, string name) =>
        parent.Number(name) is >= 0 and < ValueMax and var wh ? new RegisterValue(wh) : null;

    private static MeterSample Join(DateTimeOffset? at, JsonElement[] sampled)
    {
        Value[] values = [.. sampled.Select(ReadValue).OfType<Value>()];
        Value[] registers = [.. values.Where(each => each.Measurand == Register)];
        Value[] usable = [.. AtOutlet(registers.Where(each => each.IsEnergy))];
        Value[] present = [.. usable
            .Where(each => each.Context != Begin)
            .GroupBy(each => RankOf(each.Context))
            .MinBy(group => group.Key)?.AsEnumerable() ?? []];
        Value[] inlet = [.. values.Where(each => each is { Location: "Inlet", Number: not null })];
        SignedValue[] signed = [.. sampled.Select(SignedData.Read).OfType<SignedValue>()];
        return new MeterSample(at, RegisterOf(present))
        {
            Begin = RegisterOf([.. usable.Where(each => each.Context == Begin)]),
            Body = RegisterOf([.. registers.Where(each =>
                each is { IsEnergy: true, Location: "Body", Number: not null }
                && each.Context != Begin)]),
            IsEnd = present.Any(each => each.Context == End),
            PowerW = Small(Total([.. AtOutlet(values.Where(each => each.Measurand == Power))])),
            PhaseCurrentMa =
                Small(AtOutlet(values.Where(IsLineCurrent)).Max(each => each.Number) * 1_000),
            VoltageMv = Small(Average(AtOutlet(values.Where(IsLineVoltage))) * 1_000),
            OutletV = LiveVoltage(AtOutlet(values.Where(IsLineVoltage))),
            InletV = LiveVoltage(inlet.Where(IsLineVoltage)),
            InletW = Small(Total([.. inlet.Where(each => each.Measurand == Power)])),
            SocPermille = Average(values.Where(each => each.Measurand == "SoC"))
                is >= 0 and <= 100 and var percent ? (int)(percent * 10) : null,
            SignedValues = [.. signed.Where(Fits)],
            Unusable = WhyUnusable(registers, usable, signed),
        };
    }

    private static Value? ReadValue(JsonElement sampled)
    {
        if (sampled.Text("format") == "SignedData" || sampled.Field("value") is null)
        {
            return null;
        }

        // OCPP 2.0.1 has the unit in an object of its own, with a power of ten.
        JsonElement? measure = sampled.Field("unitOfMeasure");
        string? unit = (sampled.Text("unit") ?? measure?.Text("unit"))?.Trim().ToUpperInvariant();
        decimal multiplier = measure?.Number("multiplier") ?? 0;
        decimal? number = null;
        int exponent = 0;
        if (sampled.Number("value") is > -ValueMax and < ValueMax and var value
            && Math.Abs(multiplier) <= MultiplierMax)
        {
            exponent = (int)multiplier + (unit is "KWH" or "KW" ? 3 : 0);
            decimal scale = (decimal)Math.Pow(10, Math.Abs(exponent));
            number = exponent < 0 ? value / scale : value * scale;
        }

        return new Value(
            sampled.Text("measurand") ?? Register, sampled.Text("phase"),
            sampled.Text("location") ?? "Outlet", sampled.Text("context"), unit,
            number is > -ValueMax and < ValueMax ? number : null, IsKilo: exponent >= 3);
    }

    /// <summary>Keeps what was measured at the outlet, or else in the cable.</summary>
    private static IEnumerable<Value> AtOutlet(IEnumerable<Value> values) =>
        values.Where(each => each.Location is "Outlet" or "Cable" && each.Number is not null)
            .GroupBy(each => each.Location == "Cable")
            .MinBy(group => group.Key)?.AsEnumerable() ?? [];

    private static int RankOf(string? context) => context switch
    {
        End => 0,
        null or "Sample.Periodic" => 1,
        "Interruption.Begin" => 3,
        _ => 2,
    };

    private static RegisterValue? RegisterOf(Value[] values) =>
        Total(values) is { } wh ? new RegisterValue(wh, values.Any(each => each.IsKilo)) : null;

    /// <summary>Returns the value without a phase, or else the sum of the three lines.</summary>
    private static decimal? Total(Value[] values)
    {
        decimal? whole = values.LastOrDefault(each => each.Phase is null)?.Number;
        decimal[] lines = [.. values
            .Where(each => each.Phase is "L1" or "L2" or "L3" or "L1-N" or "L2-N" or "L3-N")
            .GroupBy(each => each.Phase![1], (_, line) => line.Last().Number!.Value)];
        return whole is null or 0 && lines.Length > 0 ? lines.Sum() : whole;
    }

    private static string? WhyUnusable(Value[] registers, Value[] usable, SignedValue[] signed)
    {
        if (!signed.All(Fits))
        {
            return $"dropped a signed value of more than {DeviceLimits.SignedValueMax} characters";
        }

        if (registers.Length == 0 || Total(usable) is not null)
        {
            return null;
        }

        return registers.Any(each => each.Location is "Outlet" or "Cable")
            ? "set aside an energy reading with an invalid value, unit, multiplier or phase"
            : "set aside an energy reading whose location is not the outlet";
    }

    private static bool Fits(SignedValue value) => value.Data.Length <= DeviceLimits.SignedValueMax;

    private static bool IsLineVoltage(Value value) =>
        value is { Measurand: "Voltage", Phase: not "N" };

    /// <summary>A current without a phase can be the sum of all three.</summary>
    private static bool IsLineCurrent(Value value) =>
        value is { Measurand: "Current.Import", Phase: ['L', ..] };

    /// <summary>Leaves out phases that are not connected, and those against neutral if there are
    /// also values between phases.</summary>
    private static int? LiveVoltage(IEnumerable<Value> values)
    {
        Value[] all = [.. values];
        decimal? lowestV = all.Max(each => each.Number) * 0.8m;
        return Small(Average(all.Where(each => each.Number >= lowestV)) + 0.5m);
    }

    private static decimal? Average(IEnumerable<Value> values) =>
        values.Average(each => each.Number);

    private static int? Small(decimal? value) =>
        value is >= 0 and < int.MaxValue ? (int)value : null;

    private sealed record Value(
        string Measurand, string? Phase, string Location, string? Context, string? Unit,
        decimal? Number, bool IsKilo)
    {
        public bool IsEnergy => Unit is null or "" or "WH" or "KWH" && Number >= 0;
    }
}
