using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Statements;

/// <summary>Encodes statement lines for the history index, without keys, to be read fast.</summary>
internal static class LineBytes
{
    /// <summary>
    /// Raise it when these bytes change, or the way in which a line is computed. Each node then
    /// computes its stored lines again.
    /// </summary>
    public const int Format = 2;

    private const long None = -1;

    public static byte[] Encode(IEnumerable<StatementLine> lines)
    {
        using MemoryStream bytes = new();
        using BinaryWriter to = new(bytes);
        foreach (StatementLine line in lines)
        {
            to.Write(line.Id);
            to.Write(line.Debtor.Value);
            to.Write(line.Creditor.Value);
            to.Write(line.Evse?.ToString() ?? "");
            to.Write(line.Total.Currency.Code);
            Write(
                to, (int)line.Kind, line.Time.UnixMs, line.EnergyWh, line.Net.Amount,
                line.Total.Amount, line.Entry ?? None, line.IsReverseCharged ? 1 : 0,
                line.Period!.Value, line.Count, line.NettedBefore);
            Write(to, line.Taxes);
            Write(to, line.CorrectedTaxes);
            to.Write(line.Corrects is not null);
            if (line.Corrects is { } was)
            {
                Write(to, (int)was.Kind, was.Time.UnixMs, was.Total.Amount, was.Period ?? None);
            }
        }

        return bytes.ToArray();
    }

    public static List<StatementLine> Decode(byte[] bytes)
    {
        using BinaryReader from = new(new MemoryStream(bytes));
        List<StatementLine> lines = [];
        while (from.BaseStream.Position < bytes.Length)
        {
            lines.Add(Read(from));
        }

        return lines;
    }

    private static StatementLine Read(BinaryReader from)
    {
        string id = from.ReadString();
        CompanyId debtor = CompanyId.Parse(from.ReadString());
        CompanyId creditor = CompanyId.Parse(from.ReadString());
        EvseId? evse = from.ReadString() is { Length: > 0 } text ? EvseId.Parse(text) : null;
        Currency currency = Currency.Parse(from.ReadString());
        return new StatementLine(
            (LineKind)Number(), id, id.Length == 0 ? default : ChargeId.Parse(id).Leg, debtor,
            creditor, evse, new Timestamp(Number()), Number(), Amount(), Amount(), Optional())
        {
            IsReverseCharged = Number() == 1,
            Period = (int)Number(),
            Count = (int)Number(),
            NettedBefore = Number(),
            Taxes = Parts(),
            CorrectedTaxes = Parts(),
            Corrects = from.ReadBoolean()
                ? new((LineKind)Number(), new Timestamp(Number()), Amount(), (int?)Optional())
                : null,
        };

        long Number() => from.Read7BitEncodedInt64();

        long? Optional() => Number() is var number and not None ? number : null;

        Money Amount() => new(Number(), currency);
        ImmutableArray<TaxPart> Parts() =>
        [
            .. Enumerable.Range(0, (int)Number()).Select(
                _ => new TaxPart((int?)Optional(), Number(), Amount(), Amount(), Amount())),
        ];
    }

    private static void Write(BinaryWriter to, ImmutableArray<TaxPart> parts)
    {
        Write(to, parts.Length);
        foreach (TaxPart part in parts)
        {
            Write(
                to, part.RateMicros ?? None, part.EnergyWh, part.EnergyNet.Amount,
                part.Net.Amount, part.Tax.Amount);
        }
    }

    private static void Write(BinaryWriter to, params ReadOnlySpan<long> numbers)
    {
        foreach (long each in numbers)
        {
            to.Write7BitEncodedInt64(each);
        }
    }
}
