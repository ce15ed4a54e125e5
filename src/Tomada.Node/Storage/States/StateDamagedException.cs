namespace Tomada.Node.Storage.States;

/// <summary>
/// The history of states does not hold what was written; it can be made again from the blocks.
/// </summary>
public sealed class StateDamagedException : Exception
{
    public StateDamagedException()
        : this("?")
    {
    }

    public StateDamagedException(string path)
        : base($"The state history in {path} is damaged. Stop the node and run 'tomada rebuild'.")
    {
    }

    public StateDamagedException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
