namespace Tomada.Ledger.Tests;

/// <summary>Deadlines of one instant are swept in this order, so blocks depend on it.</summary>
public class DeadlineOrderTests
{
    [Fact]
    public void Subjects_go_by_the_number_of_their_kind_and_then_by_every_letter_of_their_id()
    {
        string[] ids =
            ["1", "1/2", "10", "2", "abcdefg", "abcdefg0", "abcdefg0/1", "abcdefg0/10",
            "abcdefg0/2", "abcdefg1", "open", "zzzzzzzzz"];
        (DeadlineKind Kind, string Id)[] inOrder =
        [
            .. Enum.GetValues<DeadlineKind>().Order()
                .SelectMany(_ => ids, (kind, id) => (kind, id)),
        ];

        IEnumerable<DeadlineSubject> sorted = inOrder.AsEnumerable().Reverse()
            .Select(each => new DeadlineSubject(each.Kind, each.Id)).Order();

        Assert.Equal(inOrder, sorted.Select(each => (each.Kind, each.Id)));
    }
}
