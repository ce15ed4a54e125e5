using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Primitives.Encoding;

namespace Tomada.Primitives.Tests.Encoding;

/// <summary>JSON files as editors save them and people write them.</summary>
public class SavedJsonTests
{
    private const string Plain = """{"name":"Estação","of":[1,2]}""";

    public static TheoryData<string, byte[]> Files() => new()
    {
        { "UTF-8", System.Text.Encoding.UTF8.GetBytes(Plain) },
        { "UTF-8 with a mark", Marked(System.Text.Encoding.UTF8) },
        { "UTF-16", Marked(System.Text.Encoding.Unicode) },
        { "UTF-16, big end first", Marked(System.Text.Encoding.BigEndianUnicode) },
        { "UTF-16 without a mark", System.Text.Encoding.Unicode.GetBytes(Plain) },
        {
            "with a comment, a comma too many and a null",
            System.Text.Encoding.UTF8.GetBytes(
                """
                { // of people
                  "name": "Estação", "of": [1, 2,], "more": null }
                """)
        },
    };

    [Theory]
    [MemberData(nameof(Files))]
    public void Every_way_to_save_a_file_means_the_same(string how, byte[] bytes)
    {
        using JsonDocument expected = JsonDocument.Parse(Plain);
        using JsonDocument read = SavedJson.Parse(bytes);
        Assert.True(JsonElement.DeepEquals(expected.RootElement, read.RootElement), how);
    }

    [Fact]
    public void A_syntax_error_names_the_line_and_column_that_an_editor_shows()
    {
        JsonException error = Assert.ThrowsAny<JsonException>(
            () => SavedJson.Parse("{\n  \"price\": 2,50\n}"u8.ToArray()));
        Assert.StartsWith("line 2, column 14: '5'", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("LineNumber", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Text_in_an_old_encoding_says_what_to_do()
    {
        JsonException refused = Assert.Throws<JsonException>(
            () => SavedJson.Parse(System.Text.Encoding.Latin1.GetBytes(Plain)));
        Assert.Contains("UTF-8", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"of":["1",2.0,3]}""", true)]
    [InlineData("""{ /* all */ "of":["1",2,3,]}""", true)]
    [InlineData("""{"of":["one",2,3]}""", false)]
    [InlineData("""{"of":[1.5,2,3]}""", false)]
    [InlineData("""{"of":["4",2,3]}""", false)]
    public void A_whole_number_may_be_written_as_a_text(string json, bool isRead)
    {
        Codec<Numbers> codec = RecordCodec<Numbers>.Part()
            .Field(1, "of", x => x.Of, Codecs.List(Codecs.Int(1, 3), 3, 3));
        Assert.Equal(isRead, SavedJson.TryRead(
            System.Text.Encoding.UTF8.GetBytes(json), codec, out Numbers? read, out string? why));
        Assert.Equal(isRead ? [1, 2, 3] : null, read?.Of.AsEnumerable());
        Assert.Equal(isRead, why is null);
    }

    [Fact]
    public void A_field_that_is_given_twice_is_refused() =>
        Assert.ThrowsAny<JsonException>(() => SavedJson.Parse("""{"a":1,"a":2}"""u8.ToArray()));

    private sealed record Numbers(ImmutableArray<int> Of);

    private static byte[] Marked(System.Text.Encoding encoding) =>
        [.. encoding.GetPreamble(), .. encoding.GetBytes(Plain)];
}
