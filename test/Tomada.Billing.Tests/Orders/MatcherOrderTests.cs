using System.Text.Json.Nodes;
using Tomada.Billing.Tests.World;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Cpo.Matching;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Billing.Tests.Orders;

/// <summary>Gives the pure matcher the same objects in every order of arrival.</summary>
public sealed class MatcherOrderTests
{
    private const int OrdersMax = 120;

    private static readonly DateTimeOffset s_zero = new(2027, 3, 1, 0, 0, 0, TimeSpan.Zero);

    public static TheoryData<string> Names => [.. OrderStory.All.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_order_gives_the_same_charges(string name) => Check(OrderStory.All[name]);

    [Fact]
    public void Generated_stories_give_their_true_charges()
    {
        for (int seed = 0; seed < (CheckLevel.IsLong ? 1_000 : 18); seed++)
        {
            Check(OrderStory.Generate(seed, charges: 1 + (seed % 3)));
        }
    }

    [Theory]
    [InlineData("ordinary", nameof(MatchRule.SessionId))]
    [InlineData("ordinary without IDs", nameof(MatchRule.Start))]
    [InlineData("CDR starts 10 minutes later", nameof(MatchRule.Overlap))]
    [InlineData("CDR has another clock", nameof(MatchRule.Energy))]
    [InlineData("session never ends", nameof(MatchRule.LaterStart))]
    public void A_match_names_its_rule(string name, string rule)
    {
        Message[] messages = OrderStory.All[name].Messages;

        ChargeGroup group = Assert.Single(Match(messages, Parse(messages))).Group;

        Assert.Equal(rule, $"{group.RuleOf(group.Session!)}");
    }

    private static void Check(OrderStory story)
    {
        Dictionary<Message, ChargeFields> stored = Parse(story.Messages);
        foreach (Message[] order in story.ListOrders(OrdersMax))
        {
            List<MatchedCharge> charges = Match(order, stored);
            Assert.DoesNotContain(
                charges, x => x.IsInConflict || x.Group.Cdrs.Any(x.Group.IsSecond));
            story.Check(
                order,
                from each in charges
                where !each.Group.IsVoid
                let source = each.Group.Source
                select OrderStory.Describe(
                    source.Evse.Name[^1] - '0', source.Token[0] - '0',
                    (source.Start - s_zero).TotalMinutes, source.EnergyWh,
                    source.Left?.Amount * 100));
        }
    }

    /// <summary>Only the newest version of a session object is stored.</summary>
    private static Dictionary<Message, ChargeFields> Parse(Message[] messages) => messages
        .Where(each => each.Credits is null)
        .OrderByDescending(each => each.End)
        .DistinctBy(each => (each.Id, each.Evse, each.Start))
        .ToDictionary(each => each, each =>
        {
            OcpiFields json = new(each.Write("", s_zero, new JsonObject { ["uid"] = "AB" }));
            return each.Status is null
                ? ChargeFields.ReadCdr(json)
                : ChargeFields.ReadSession(json);
        });

    private static List<MatchedCharge> Match(
        Message[] order, Dictionary<Message, ChargeFields> stored)
    {
        return ChargeMatcher.Match([.. order.Where(stored.ContainsKey).Select(Describe)], []);

        ChargeObject Describe(Message given, int number) =>
            new(stored[given], SimulatedNetwork.EvseOf(given.Evse), $"{given.Card}")
            {
                Stored = new(default, given.Status is null, given.Id, "", [], Number: number),
                Credits =
                [
                    .. order.Where(each => each.Credits == given.Id)
                        .Select(each => new BackendTotal("BRL", each.Total, null)),
                ],
            };
    }
}
