namespace Tomada.Testing.Nodes.Outside;

/// <summary>The time limit of tests with real processes.</summary>
internal static class Waiting
{
    /// <summary>
    /// Longest a test may take, in ms: generous, for a machine that does other things.
    /// </summary>
    public const int TestMs = 300_000;
}
