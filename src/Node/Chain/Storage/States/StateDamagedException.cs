namespace Tomada.Node.Storage.States;

/// <summary>The state history is damaged. It can be rebuilt from the blocks.</summary>
public sealed class StateDamagedException(string path) : Exception(
    $"The state history in {path} is damaged. Stop the node and run 'tomada rebuild'.");
