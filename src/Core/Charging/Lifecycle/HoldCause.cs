using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>One reason for staff to look at a session: a code with its arguments.</summary>
/// <param name="Code">The code. It determines which arguments are present.</param>
/// <param name="Company">The eMSP.</param>
/// <param name="Cost">The price in question.</param>
/// <param name="Limit">The most that this cause supports, taxes included.</param>
/// <param name="Total">The total as the backend states it, which may lack the taxes.</param>
/// <param name="EnergyWh">The reported energy.</param>
/// <param name="MostWh">The most energy that is possible.</param>
/// <param name="Number">A connector, an edition or a count.</param>
/// <param name="At">The time in question.</param>
/// <param name="Id">Another session's short ID, a CDR or an EVSE.</param>
/// <param name="Detail">Free text, as from a station or an eMSP. No decision reads it.</param>
public sealed record HoldCause(
    HoldCode Code, CompanyId? Company = null, Money? Cost = null, Money? Limit = null,
    Money? Total = null, long? EnergyWh = null, long? MostWh = null, long? Number = null,
    Timestamp? At = null, string? Id = null, string? Detail = null)
{
    // A session may be held because a value is absurd, so every value must be storable.
    private static readonly Codec<long> s_number = Codecs.Long(long.MinValue, long.MaxValue);

    private static readonly Codec<Money> s_money = ReasonValue.Amount.Codec.Convert(
        stored => new Money(stored.Minor, stored.Currency),
        money => new ReasonValue.Amount(money.Amount, money.Currency));

    /// <summary>Reasons quote what stations send, so any character must be storable.</summary>
    internal static Codec<string> AnyText { get; } = Codecs.Bytes(0, 1 << 20).Convert(
        bytes => Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes)
            : throw new FormatException("The text is not UTF-8."),
        Encoding.UTF8.GetBytes,
        "text");

    public static Codec<HoldCause> Codec { get; } = RecordCodec<HoldCause>.Part()
        .Field(1, "code", x => x.Code, Codecs.Enum<HoldCode>())
        .OptionalValue(2, "company", x => x.Company, CompanyId.Codec)
        .OptionalValue(3, "cost", x => x.Cost, s_money)
        .OptionalValue(4, "limit", x => x.Limit, s_money)
        .OptionalValue(5, "total", x => x.Total, s_money)
        .OptionalValue(6, "energyWh", x => x.EnergyWh, s_number)
        .OptionalValue(7, "mostWh", x => x.MostWh, s_number)
        .OptionalValue(8, "number", x => x.Number, s_number)
        .OptionalValue(9, "at", x => x.At, Timestamp.Codec)
        .Optional(10, "id", x => x.Id, AnyText)
        .Optional(11, "detail", x => x.Detail, AnyText);

    /// <summary>Returns a code's name in the control API.</summary>
    public static string NameOf(HoldCode code) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(code.ToString());

    /// <exception cref="FormatException">No code has this name.</exception>
    public static HoldCode ParseCode(string name) =>
        Array.FindAll(Enum.GetValues<HoldCode>(), each => NameOf(each) == name) is [var code]
            ? code
            : throw new FormatException($"'{name}' is not the code of a cause.");

    public override string ToString() => HoldSentences.Render(this);
}
