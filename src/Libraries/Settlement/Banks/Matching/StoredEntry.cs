using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>
/// Converts a bank entry to and from its form in the journal. It leaves out what describes the
/// statement, so that a transfer has the same bytes in each download.
/// </summary>
public static class StoredEntry
{
    private const byte Version = 1;

    public static byte[] Write(BankEntry entry)
    {
        using MemoryStream bytes = new();
        using BinaryWriter to = new(bytes);
        to.Write(Version);
        to.Write(entry.Day?.DayNumber ?? -1);
        to.Write(entry.BatchCount ?? -1);
        to.Write(entry.IsReversal);
        to.Write(entry.IsPending);
        to.Write(entry.IsFee);
        foreach (Money? money in (Money?[])
            [entry.Amount, entry.Booked, entry.Fees, entry.Instructed])
        {
            to.Write(money?.Currency.Code ?? "");
            to.Write7BitEncodedInt64(money?.Amount ?? 0);
        }

        foreach (string? text in (string?[])
            [
                entry.Account, entry.EntryId, entry.DetailId, entry.EndToEndId, entry.MessageId,
                entry.PaymentInformationId, entry.CounterpartyName, entry.CounterpartyAccount,
                entry.ReturnReason, entry.Doubt,
            ])
        {
            to.Write(text ?? "");
        }

        to.Write7BitEncodedInt(entry.Texts.Length);
        foreach (string text in entry.Texts)
        {
            to.Write(text);
        }

        if ((entry.BankCode ?? entry.Branch) is not null)
        {
            to.Write(entry.BankCode ?? "");
            to.Write(entry.Branch ?? "");
        }

        return bytes.ToArray();
    }

    public static BankEntry Read(byte[] stored)
    {
        using BinaryReader from = new(new MemoryStream(stored));
        Invariant.Require(from.ReadByte() == Version, "a stored bank entry has a known version");
        return new BankEntry
        {
            Day = Number() is { } day ? DateOnly.FromDayNumber(day) : null,
            BatchCount = Number(),
            IsReversal = from.ReadBoolean(),
            IsPending = from.ReadBoolean(),
            IsFee = from.ReadBoolean(),
            Amount = Amount()!.Value,
            Booked = Amount()!.Value,
            Fees = Amount(),
            Instructed = Amount(),
            Account = Text(),
            EntryId = Text(),
            DetailId = Text(),
            EndToEndId = Text(),
            MessageId = Text(),
            PaymentInformationId = Text(),
            CounterpartyName = Text(),
            CounterpartyAccount = Text(),
            ReturnReason = Text(),
            Doubt = Text(),
            Texts =
                [.. Enumerable.Range(0, from.Read7BitEncodedInt()).Select(_ => from.ReadString())],
            BankCode = from.BaseStream.Position < stored.Length ? Text() : null,
            Branch = from.BaseStream.Position < stored.Length ? Text() : null,
        };

        int? Number() => from.ReadInt32() is >= 0 and var number ? number : null;

        string? Text() => from.ReadString() is { Length: > 0 } text ? text : null;

        Money? Amount() => (Text(), from.Read7BitEncodedInt64()) is ({ } code, var amount)
            ? new Money(amount, Currency.Parse(code))
            : null;
    }
}
