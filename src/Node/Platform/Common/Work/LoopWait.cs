namespace Tomada.Node.Common.Work;

/// <summary>Tracks the idleness of a loop that does its own waiting. Thread-safe.</summary>
internal sealed class LoopWait
{
    private volatile Task _awaited = Task.CompletedTask;

    /// <summary>Whether the loop is waiting, and its wait has not ended.</summary>
    public bool IsIdle => !_awaited.IsCompleted;

    /// <summary>Returns the task, and counts the loop as idle until it ends.</summary>
    public T For<T>(T task)
        where T : Task
    {
        _awaited = task;
        return task;
    }
}
