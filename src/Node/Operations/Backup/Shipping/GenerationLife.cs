namespace Tomada.Node.Backup.Shipping;

/// <summary>Decides when a generation is checked, and when a full copy replaces it.</summary>
/// <param name="BegunAt">The time of its full copy.</param>
/// <param name="CheckedAt">When all its segments were last known to be intact.</param>
/// <param name="BytesLeft">The changes that it can still take.</param>
/// <param name="Covered">The time of the last erasure that ended before the copy.</param>
/// <param name="ErasedAt">The time of the first erasure after that one.</param>
internal sealed record GenerationLife(
    DateTimeOffset BegunAt, DateTimeOffset CheckedAt, long BytesLeft, DateTimeOffset? Covered,
    DateTimeOffset? ErasedAt)
{
    // An erasure is noted when it begins, but a card's ID can wait a day for an offline CPO.
    private static readonly TimeSpan s_erasureTime = TimeSpan.FromHours(25);

    public static GenerationLife Begin(DateTimeOffset now, DateTimeOffset? erasedAt) =>
        new(now, now, 0, (now - erasedAt)?.Duration() > s_erasureTime ? erasedAt : null, null);

    public GenerationLife AfterSegment(long number, long bytes) => this with
    {
        BytesLeft = number == 0
            ? Math.Max(bytes, ShippingLimits.ChangeBytesMax)
            : BytesLeft - Math.Max(bytes, ShippingLimits.SegmentBytesMin),
    };

    public GenerationLife AfterErasure(DateTimeOffset? last) =>
        ErasedAt is null && last != Covered ? this with { ErasedAt = last } : this;

    public bool IsOver(DateTimeOffset now) => BytesLeft < 0
        || (now - BegunAt).Duration() >= ShippingLimits.GenerationAgeMax
        || (now - ErasedAt)?.Duration() >= ShippingLimits.ErasureDelay;

    public bool NeedsCheck(DateTimeOffset now) =>
        (now - CheckedAt).Duration() >= ShippingLimits.CheckPeriod;
}
