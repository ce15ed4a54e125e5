using System.Text.Json.Nodes;
using CsCheck;
using Tomada.Import.Ocpi;

namespace Tomada.Import.Tests.Ocpi;

/// <summary>The pager against a list in memory that changes between requests.</summary>
public sealed class OcpiPagerTests
{
    private static readonly Gen<(int Count, int Size, bool HasTotal, bool HasLinks)> s_lists =
        Gen.Select(Gen.Int[0, 40], Gen.Int[2, 7], Gen.Bool, Gen.Bool);

    [Fact]
    public void Every_object_that_exists_throughout_is_delivered_unless_the_pull_is_incomplete()
    {
        // After each request, a positive number inserts an object, and another deletes one.
        Gen.Select(s_lists, Gen.Int[-99, 99].Array[0, 3].Array[0, 6]).Sample(
            (shape, changes) =>
            {
                List<int> list = [.. Enumerable.Range(0, shape.Count)];
                int added = shape.Count;
                (OcpiPager pager, List<int> delivered) = Pull(
                    list, shape.Size, shape.HasTotal, shape.HasLinks, offset => offset, request =>
                    {
                        foreach (int change in changes.ElementAtOrDefault(request) ?? [])
                        {
                            if (change > 0)
                            {
                                // A page of insertions at the very top would look like a server
                                // that ignores offsets.
                                int top = request == 0 ? list.FindIndex(x => x == 0) + 1 : 0;
                                list.Insert(top + (change % (list.Count - top + 1)), added++);
                            }
                            else if (list.Count > 0)
                            {
                                list.RemoveAt(-change % list.Count);
                            }
                        }
                    });
                Assert.Null(pager.Failure);
                Assert.True(
                    pager.IsShort || list.Where(x => x < shape.Count).All(delivered.Contains),
                    $"Delivered {string.Join(' ', delivered)} of {string.Join(' ', list)}");
            },
            iter: 5_000);
    }

    [Fact]
    public void Deletions_never_cause_a_duplicate() =>
        Gen.Select(s_lists, Gen.Int[0, 99].Array[0, 4].Array[0, 6]).Sample(
            (shape, deletions) =>
            {
                List<int> list = [.. Enumerable.Range(0, shape.Count)];
                (OcpiPager pager, List<int> delivered) = Pull(
                    list, shape.Size, shape.HasTotal, shape.HasLinks, offset => offset, request =>
                    {
                        foreach (int at in deletions.ElementAtOrDefault(request) ?? [])
                        {
                            list.Remove(list.ElementAtOrDefault(at % Math.Max(1, list.Count)));
                        }
                    });
                Assert.Equal((null, false), (pager.Failure, pager.IsShort));
                Assert.Equal(list, delivered.Where(list.Contains));
            },
            iter: 2_000);

    [Fact]
    public void A_steady_list_arrives_once_even_if_the_server_rounds_offsets() =>
        Gen.Select(s_lists, Gen.Bool).Sample(
            (shape, rounds) =>
            {
                List<int> list = [.. Enumerable.Range(0, shape.Count)];
                int size = shape.Size - 1;
                (OcpiPager pager, List<int> delivered) = Pull(
                    list, size, shape.HasTotal, shape.HasLinks,
                    offset => rounds ? offset / size * size : offset, _ => { });
                Assert.Equal((null, false), (pager.Failure, pager.IsShort));
                Assert.Equal(list, delivered);
            },
            iter: 1_000);

    [Fact]
    public void A_server_that_rounds_offsets_is_read_although_its_first_page_changes()
    {
        List<int> list = [.. Enumerable.Range(1, 10)];
        (OcpiPager pager, List<int> delivered) = Pull(
            list, 4, true, true, offset => offset / 4 * 4,
            request => list.InsertRange(0, request == 0 ? [0] : []));
        Assert.Equal((null, false), (pager.Failure, pager.IsShort));
        Assert.Empty(Enumerable.Range(1, 10).Except(delivered));
    }

    [Fact]
    public void A_deletion_hides_nothing_on_a_server_that_rounds_offsets() =>
        Gen.Select(s_lists, Gen.Int[0, 39], Gen.Int[0, 5]).Sample(
            (shape, deleted, after) =>
            {
                List<int> list = [.. Enumerable.Range(0, shape.Count)];
                int size = shape.Size + 1;
                (OcpiPager pager, List<int> delivered) = Pull(
                    list, size, hasTotal: true, shape.HasLinks, offset => offset / size * size,
                    request => list.Remove(request == after ? deleted : -1));
                Assert.Equal((null, false), (pager.Failure, pager.IsShort));
                Assert.Empty(list.Except(delivered));
            },
            iter: 2_000);

    [Fact]
    public void A_changing_list_whose_server_ignores_offsets_is_incomplete()
    {
        List<int> list = [1, 2, 3, 4, 5, 6];
        OcpiPager pager = Pull(list, 3, true, false, _ => 0, _ => list.Remove(2)).Pager;
        Assert.True(pager.Failure is not null || pager.IsShort);
    }

    [Fact]
    public void A_duplicate_in_the_list_is_delivered_for_the_caller_to_resolve()
    {
        List<int> list = [1, 2, 3, 1, 4, 4, 5];
        Assert.Equal(list, Pull(list, 3, true, true, offset => offset, _ => { }).Delivered);
    }

    [Fact]
    public void A_hubs_client_is_known_by_its_party_and_role_whatever_its_time()
    {
        OcpiPager pager = new();
        int delivered = 0;
        for (int request = 0; request < 10 && !pager.IsDone; request++)
        {
            JsonNode?[] page =
            [
                .. from role in (string[])["CPO", "EMSP"]
                   select JsonNode.Parse(
                       $$"""{"party_id":"ONE","role":"{{role}}","last_updated":{{request}}}"""),
            ];
            delivered += pager.Accept(page, null, null, mayHaveMore: true).Count;
        }

        Assert.Equal((true, null, 2), (pager.IsDone, pager.Failure, delivered));
    }

    private static (OcpiPager Pager, List<int> Delivered) Pull(
        List<int> list, int size, bool hasTotal, bool hasLinks, Func<int, int> interpret,
        Action<int> change)
    {
        OcpiPager pager = new();
        List<int> delivered = [];
        for (int request = 0; !pager.IsDone; request++)
        {
            int offset =
                interpret((int)(pager.Link is { } link ? OcpiPager.OffsetOf(link)! : pager.Offset));
            JsonNode?[] page =
                [.. list.Skip(offset).Take(size).Select(id => new JsonObject { ["id"] = id })];
            Uri? next = hasLinks && offset + size < list.Count
                ? new Uri($"https://cpo.example/locations?offset={offset + size}")
                : null;
            delivered.AddRange(pager
                .Accept(page, next, hasTotal ? list.Count : null, mayHaveMore: true)
                .Select(each => (int)each!["id"]!));
            change(request);
        }

        return (pager, delivered);
    }
}
