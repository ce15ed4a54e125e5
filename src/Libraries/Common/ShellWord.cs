namespace Tomada.Common;

/// <summary>Writes paths into commands that people copy into a POSIX shell.</summary>
public static class ShellWord
{
    private const string Plain = "-_./:,=@%+";

    /// <summary>Quotes a word if a shell would otherwise split or expand it.</summary>
    public static string Of(string word) =>
        word.Length > 0 && word.All(each => char.IsLetterOrDigit(each) || Plain.Contains(each))
            ? word
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
