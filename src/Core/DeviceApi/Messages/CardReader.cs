namespace Tomada.DeviceApi;

/// <summary>How a card reader changes an ID. The changes apply in this order.</summary>
[Flags]
public enum CardReader
{
    None = 0,

    /// <summary>It keeps only the first six bytes.</summary>
    SixBytes = 1,

    /// <summary>It reverses the order of the bytes.</summary>
    Reversed = 2,

    /// <summary>It writes the bytes as one decimal number.</summary>
    AsDecimal = 4,

    /// <summary>It drops zeros at the start.</summary>
    NoLeadingZeros = 8,

    /// <summary>It adds zeros at the start or at the end.</summary>
    ZeroPadded = 16,
}

/// <summary>Reads the text form of a <see cref="CardReader"/>.</summary>
public static class CardReaders
{
    /// <summary>The name of a reader that changes nothing.</summary>
    public const string Standard = "standard";

    public const string Allowed = "standard, or any of six-bytes, reversed, decimal, "
        + "no-leading-zeros and zero-padded, separated by commas";

    /// <summary>The reason in the reply to an ID that matches no card.</summary>
    public const string UnknownCard = "the card is unknown";

    public const string BlockedCard = "the card is blocked or expired";

    /// <summary>The reason in the reply to an ID that matches several cards.</summary>
    public const string SeveralCards = "the ID matches several cards";

    /// <summary>The reason in the reply to a card whose eMSP has been asked, and may still respond.
    /// A repeated request gets that response.</summary>
    public const string StillDeciding = "the card's provider is still deciding; try again";

    /// <summary>The reason in the reply to a card whose eMSP has sent no decision.</summary>
    public const string NoDecision = "the card's provider did not respond; try again later";

    /// <summary>Returns null for an invalid text. No text means the standard reader.</summary>
    public static CardReader? Parse(string? text) => text is null or Standard
        ? CardReader.None
        : text.Split(',').Aggregate((CardReader?)CardReader.None, (all, each) => all | Of(each));

    private static CardReader? Of(string name) => name switch
    {
        "six-bytes" => CardReader.SixBytes,
        "reversed" => CardReader.Reversed,
        "decimal" => CardReader.AsDecimal,
        "no-leading-zeros" => CardReader.NoLeadingZeros,
        "zero-padded" => CardReader.ZeroPadded,
        _ => null,
    };
}
