namespace Tomada.Billing.Tests.Stories;

/// <summary>Repeats the other generators' stories with the cards of outside eMSPs.</summary>
internal static class OutsideStories
{
    private const int StationProtocols = (int)Protocol.Ocpi211;

    /// <summary>A backend's EVSEs accept no outside cards, so their seeds are skipped. One story in
    /// four is an ordinary one, because only those have taxes.</summary>
    public static Story Create(long seed)
    {
        long original = (seed / StationProtocols * Enum.GetValues<Protocol>().Length)
            + (seed % StationProtocols);
        Story story =
            seed % 4 == 2 ? OrdinaryStories.Create(original) : StoryGenerator.Create(original);
        return story with { HasOutsidePayers = true };
    }
}
