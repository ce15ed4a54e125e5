namespace Tomada.Node.Roaming.Cards;

/// <summary>
/// Reads the cells of one file that can block a card. They hold words, or marks as on a form.
/// Each method returns whether its cell blocks the card, or throws <see cref="FormatException"/>.
/// </summary>
internal sealed class CardFlags
{
    private const string Ticks = "✓✔☑✅√";
    private const string Crosses = "✗✘❌✕✖";
    private const string EmptyBox = "☐";

    private bool _hasTick;
    private bool _hasGap;

    /// <summary>Any mark blocks, except those that could also mean "no" or "unknown".</summary>
    public static bool ReadBlocked(string text) => KeyOf(text) switch
    {
        "" or EmptyBox => false,
        "x" => true,
        var key when key.Any(char.IsLetterOrDigit) => Word(key) ?? throw Invalid("blocked"),
        var key => key.AsSpan().IndexOfAny(Crosses + "?") < 0 ? true : throw Invalid("blocked"),
    };

    public static bool ReadStatus(string text) => KeyOf(text) switch
    {
        "" or "valid" or "active" or "accepted" or "ativo" => false,
        "blocked" or "invalid" or "inactive" or "expired" or "bloqueado" or "inativo" => true,
        var key => !Mark(key)
            ?? throw new FormatException("The status is invalid. Use valid or blocked."),
    };

    /// <summary>An empty cell is a valid card, but among check marks it may mean "no".</summary>
    public bool ReadValid(string text)
    {
        string key = KeyOf(text);
        (bool isTick, bool isGap) = (Mark(key) is true, key == "");
        if ((isTick && _hasGap) || (isGap && _hasTick))
        {
            throw new FormatException(
                "The column 'valid' has check marks and empty cells. Write no in the empty ones.");
        }

        (_hasTick, _hasGap) = (_hasTick || isTick, _hasGap || isGap);
        return !isGap && !(Word(key) ?? Mark(key) ?? throw Invalid("valid"));
    }

    /// <summary>Drops the selector that shows a mark as an emoji.</summary>
    private static string KeyOf(string text) => CardDetails.Keyword(text).TrimEnd('\uFE0F');

    private static bool? Word(string key) => key switch
    {
        "true" or "yes" or "y" or "1" or "sim" or "s" or "verdadeiro" => true,
        "false" or "no" or "n" or "0" or "não" or "nao" or "falso" => false,
        _ => null,
    };

    private static bool? Mark(string key) => key switch
    {
        [var mark] when Ticks.Contains(mark) => true,
        [var mark] when (Crosses + EmptyBox).Contains(mark) => false,
        _ => null,
    };

    private static FormatException Invalid(string column) =>
        new($"The value of '{column}' is invalid. Use true or false.");
}
