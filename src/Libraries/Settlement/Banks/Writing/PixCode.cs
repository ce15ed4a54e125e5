using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using QRCoder;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Writing;

/// <summary>
/// A static Pix code (BR Code) for one payment. Its txid is the payment's short reference.
/// </summary>
/// <param name="Payload">The text for "Pix copia e cola", which is also the QR code's.</param>
public sealed record PixCode(string Payload)
{
    private const int FieldLengthMax = 99;
    private const int NameLengthMax = 25;
    private const int TownLengthMax = 15;
    private const long CentsMax = 9_999_999_999_99;
    private const int PixelsPerModule = 8;

    /// <summary>Explains why a payment cannot have a Pix code; null if it can.</summary>
    public static string? ObstacleTo(PaymentAccount? payee, Money amount)
    {
        if (amount.Currency != Currency.Brl || amount.Amount is <= 0 or > CentsMax)
        {
            return $"Pix cannot transfer {amount}. Pay it by bank transfer.";
        }

        if (payee?.PixKey is null)
        {
            return "The payee has no Pix key. Add it to the bank accounts.";
        }

        bool isNamed = BankCharacters.Convert(payee.Name, NameLengthMax) is not null
            && BankCharacters.Convert(payee.Town ?? "", TownLengthMax) is not null;
        return isNamed
            ? null
            : $"A Pix code needs the name and town of {payee.Company} in Latin letters. Add them "
                + "to the company details.";
    }

    /// <summary>Builds the code for a payment that has no obstacle.</summary>
    public static PixCode Of(PaymentAccount payee, Money amount, PaymentReference reference)
    {
        Invariant.Require(ObstacleTo(payee, amount) is null, "the payment has no obstacle");
        string account = Field(0, "br.gov.bcb.pix") + Field(1, payee.PixKey!);

        // Some statements show the message but not the txid. A long key leaves no room for it.
        string withMessage = account + Field(2, reference.Short);
        string text = Field(0, "01")
            + Field(26, withMessage.Length <= FieldLengthMax ? withMessage : account)
            + Field(52, "0000")
            + Field(53, "986")
            + Field(54, PainDocument.Digits(amount))
            + Field(58, "BR")
            + Field(59, BankCharacters.Convert(payee.Name, NameLengthMax)!)
            + Field(60, BankCharacters.Convert(payee.Town!, TownLengthMax)!)
            + Field(62, Field(5, reference.Short))
            + "6304";
        return new PixCode(text + Checksum(text));
    }

    /// <summary>Returns the QR code's rows with their margin; '1' is a dark module.</summary>
    public ImmutableArray<string> Modules()
    {
        using QRCodeData code = Generate();
        return [.. code.ModuleMatrix.Select(Row)];
    }

    public string Svg()
    {
        using QRCodeData code = Generate();
        using SvgQRCode drawn = new(code);
        return drawn.GetGraphic(PixelsPerModule);
    }

    public byte[] Png()
    {
        using QRCodeData code = Generate();
        using PngByteQRCode drawn = new(code);
        return drawn.GetGraphic(PixelsPerModule);
    }

    /// <summary>Draws the QR code with half blocks, for a terminal.</summary>
    public string Terminal()
    {
        using QRCodeData code = Generate();
        using AsciiQRCode drawn = new(code);
        return drawn.GetGraphicSmall();
    }

    /// <summary>Computes CRC-16/CCITT-FALSE of an ASCII text, as four hexadecimal digits.</summary>
    internal static string Checksum(string text)
    {
        int crc = 0xFFFF;
        foreach (char each in text)
        {
            crc ^= each << 8;
            for (int bit = 0; bit < 8; bit++)
            {
                crc = ((crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : 0x1021)) & 0xFFFF;
            }
        }

        return crc.ToString("X4", CultureInfo.InvariantCulture);
    }

    private static string Row(BitArray modules) =>
        string.Concat(modules.Cast<bool>().Select(isDark => isDark ? '1' : '0'));

    private static string Field(int id, string value) =>
        string.Create(CultureInfo.InvariantCulture, $"{id:00}{value.Length:00}{value}");

    private QRCodeData Generate() =>
        QRCodeGenerator.GenerateQrCode(Payload, QRCodeGenerator.ECCLevel.M);
}
