namespace Tomada.Primitives.Tests;

public class TextHeadTests
{
    private const string Letters = "\0-az~\u007f\u0080\uffff";

    // Two letters after a beginning of every length, so that texts differ at every place.
    private static readonly string[] s_inOrder =
    [
        .. Enumerable.Range(0, TextHead.CharsMax + 2)
            .Select(length => new string('e', length))
            .SelectMany(Longer).SelectMany(Longer).Distinct().Order(StringComparer.Ordinal),
    ];

    [Fact]
    public void Heads_never_contradict_the_order_of_their_texts() =>
        Assert.All(Enumerable.Range(1, TextHead.CharsMax), chars =>
        {
            ulong[] heads = Array.ConvertAll(s_inOrder, text => TextHead.Of(text, chars));
            Assert.Equal(heads.Order(), heads);
        });

    [Fact]
    public void The_last_letter_that_is_looked_at_counts_and_the_next_does_not()
    {
        Assert.True(TextHead.Of("evse-0001") < TextHead.Of("evse-0002"));
        Assert.Equal(TextHead.Of("evse-0001a"), TextHead.Of("evse-0001b"));
    }

    [Fact]
    public void EVSEs_are_in_the_order_of_their_companies_and_then_of_their_names()
    {
        EvseId[] inOrder =
        [
            .. ((string[])["br-abc", "br-abd"]).SelectMany(
                _ => s_inOrder, (company, name) => new EvseId(CompanyId.Parse(company), name)),
        ];

        Assert.Equal(inOrder, inOrder.AsEnumerable().Reverse().Order());
    }

    private static IEnumerable<string> Longer(string text) =>
        Letters.Select(letter => text + letter).Append(text);
}
