using System.Text;
using CsCheck;
using Tomada.Common;

namespace Tomada.Node.Platform.Tests.Common;

public sealed class SavedTextTests
{
    private static readonly Encoding s_windows =
        CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    private static readonly string[] s_words =
        ["id", "Conceição", "JOSÉ\u00A0SILVA", "„Fuß“", "1,50 €", ";", "\r\n"];

    private static readonly Gen<string> s_texts = Gen.Int[0, s_words.Length - 1].Array[0, 8]
        .Select(picks => $"Sessão {string.Join(' ', picks.Select(each => s_words[each]))}");

    [Fact]
    public void Every_way_to_save_a_text_is_read_alike() =>
        Gen.Select(s_texts, Gen.Bool, Gen.Bool).Sample((text, hasMark, endsLikeDos) =>
        {
            string saved = endsLikeDos ? $"{text}\u001A" : text;
            Encoding[] encodings =
                [Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode, s_windows];
            Assert.All(encodings, encoding => Assert.Equal(text, SavedText.Decode(
                [.. hasMark ? encoding.Preamble : [], .. encoding.GetBytes(saved)])));
        });

    [Fact]
    public void A_UTF8_file_with_rows_that_Windows_added_is_read() => s_texts.Sample(
        text => Assert.Equal(
            $"{text}\nSão João;5 €",
            SavedText.Decode(
                [.. Encoding.UTF8.GetBytes(text), .. s_windows.GetBytes("\nSão João;5 €")])));
}
