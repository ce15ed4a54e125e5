namespace Tomada.Routing;

/// <summary>Keeps the few items of lowest rank out of millions. Ties keep their order.</summary>
internal sealed class Shortlist(int max)
{
    public List<(long Rank, int Item)> Best { get; } = new(max + 1);

    public void Offer(long rank, int item)
    {
        if (Best.Count == max && rank >= Best[^1].Rank)
        {
            return;
        }

        Best.Insert(~Best.BinarySearch((rank, item)), (rank, item));
        if (Best.Count > max)
        {
            Best.RemoveAt(max);
        }
    }
}
