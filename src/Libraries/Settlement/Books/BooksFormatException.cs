namespace Tomada.Settlement.Books;

/// <summary>A file of books cannot be read.</summary>
/// <param name="message">What failed, the value, and what to do.</param>
/// <param name="portuguese">The same in Portuguese, for the staff app.</param>
public sealed class BooksFormatException(string message, string portuguese)
    : FormatException(message)
{
    public string Portuguese => portuguese;

    internal static BooksFormatException At(int line, string message, string portuguese) =>
        new($"line {line}: {message}", $"linha {line}: {portuguese}");
}
