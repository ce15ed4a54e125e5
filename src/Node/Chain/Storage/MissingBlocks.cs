namespace Tomada.Node.Storage;

/// <summary>Heights of the chain that are not in the store, both ends included.</summary>
public readonly record struct MissingBlocks(long From, long To)
{
    /// <summary>How many they are.</summary>
    public long Count => To - From + 1;
}
