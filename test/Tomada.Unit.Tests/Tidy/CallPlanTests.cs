using Tomada.Lab.Bench.Operations;

namespace Tomada.Tidy.Tests;

/// <summary><c>tomada bench sessions --operations</c> leaves nothing out unnoticed.</summary>
public sealed class CallPlanTests
{
    [Fact]
    public void Every_operation_and_filter_is_timed_or_listed_with_a_reason()
    {
        CallPlan plan = CallPlan.Load(Operation.ListAll());

        Assert.True(
            plan.Gaps is [],
            string.Join('\n', ["Edit bench/Tomada.Lab/Bench/Operations/*.txt:", .. plan.Gaps]));
        Assert.Equal(
            Enum.GetValues<Interface>(),
            plan.Calls.Select(each => each.Operation.Interface).Distinct().Order());
    }

    [Fact]
    public void A_new_get_is_timed_at_once_and_anything_else_is_a_gap()
    {
        CallPlan plan = CallPlan.Load(
        [
            .. Operation.ListAll().Where(each => each.Name != "tomada demo"),
            new("GET news", Interface.Control, [new("driver"), new("color")]),
            new("GET news/{id}", Interface.Control, [new("id", IsRequired: true)]),
            new("POST news", Interface.Control, []),
            new("tomada news", Interface.Command, []),
        ]);

        Assert.Equal(
            ["GET news", "GET news driver=driver-2", "GET news driver=nobody"],
            plan.Calls.Where(each => each.Operation.Path == "news").Select(each => each.Label));
        Assert.Equal(
            [
                "GET news/{id} is neither called nor in untimed.txt",
                "POST news is neither called nor in untimed.txt",
                "tomada news is neither called nor in untimed.txt",
                "tomada demo is in untimed.txt, but is called or does not exist",
                "GET news has no value for 'color'",
            ],
            plan.Gaps);
    }
}
