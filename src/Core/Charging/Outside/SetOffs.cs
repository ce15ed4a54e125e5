namespace Tomada.Charging;

/// <summary>Sets a partner's credit notes and overpayments off against its invoices.</summary>
public static class SetOffs
{
    /// <summary>Returns what is set off in each month. The results add up to zero.</summary>
    /// <param name="open">The minor units that are open in each month of one currency, the oldest
    /// first. They are negative if the partner is owed money.</param>
    public static long[] Spread(IReadOnlyList<long> open)
    {
        long invoices = Math.Min(open.Where(x => x > 0).Sum(), -open.Where(x => x < 0).Sum());
        long credits = -invoices;
        long[] parts = new long[open.Count];
        for (int i = 0; i < parts.Length; i++)
        {
            parts[i] = Math.Clamp(open[i], credits, invoices);
            invoices -= Math.Max(0, parts[i]);
            credits -= Math.Min(0, parts[i]);
        }

        return parts;
    }
}
