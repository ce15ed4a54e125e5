using System.Globalization;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// One value of a reason, in the type that it has: a page can show a time in the reader's zone.
/// </summary>
public abstract record ReasonValue
{
    private static readonly UnionCodec<ReasonValue> s_codec = new UnionCodec<ReasonValue>()
        .Case(1, Number.Codec)
        .Case(2, Word.Codec)
        .Case(3, Time.Codec)
        .Case(4, Window.Codec)
        .Case(5, Amount.Codec);

    private ReasonValue()
    {
    }

    public static Codec<ReasonValue> Codec => s_codec;

    public static implicit operator ReasonValue(long value) => new Number(value);

    public static implicit operator ReasonValue(string value) => new Word(value);

    public static implicit operator ReasonValue(CompanyId value) => new Word(value.ToString());

    public static implicit operator ReasonValue(EvseId value) => new Word(value.ToString());

    public static implicit operator ReasonValue(Currency value) => new Word(value.ToString());

    public static implicit operator ReasonValue(Timestamp value) => new Time(value);

    public static implicit operator ReasonValue(TimeWindow value) => new Window(value);

    public static implicit operator ReasonValue(Money value) =>
        new Amount(value.Amount, value.Currency);

    /// <summary>A count, a length or a position.</summary>
    public sealed record Number(long Value) : ReasonValue
    {
        public static new Codec<Number> Codec { get; } = RecordCodec<Number>.Part()
            .Field(1, "value", x => x.Value, Codecs.Long(long.MinValue, long.MaxValue));

        public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>An id, a state or the name of a field.</summary>
    public sealed record Word(string Value) : ReasonValue
    {
        public static new Codec<Word> Codec { get; } = RecordCodec<Word>.Part()
            .Field(1, "value", x => x.Value, Codecs.Text(0, LedgerLimits.TextMax));

        public override string ToString() => Value;
    }

    /// <summary>An instant on the ledger clock.</summary>
    public sealed record Time(Timestamp Value) : ReasonValue
    {
        public static new Codec<Time> Codec { get; } = RecordCodec<Time>.Part()
            .Field(1, "value", x => x.Value, Timestamp.Codec);

        public override string ToString() => Value.ToString();
    }

    /// <summary>A stretch of time.</summary>
    public sealed record Window(TimeWindow Value) : ReasonValue
    {
        public static new Codec<Window> Codec { get; } = RecordCodec<Window>.Part()
            .Field(1, "value", x => x.Value, TimeWindow.Codec);

        public override string ToString() => Value.ToString();
    }

    /// <summary>
    /// Money in minor units; wider than <see cref="Money.Codec"/>, for sums of what was asked.
    /// </summary>
    public sealed record Amount(long Minor, Currency Currency) : ReasonValue
    {
        public static new Codec<Amount> Codec { get; } = RecordCodec<Amount>.Part()
            .Field(1, "amount", x => x.Minor, Codecs.Long(long.MinValue, long.MaxValue))
            .Field(2, "currency", x => x.Currency, Currency.Codec);

        public override string ToString() => new Money(Minor, Currency).ToString();
    }
}
