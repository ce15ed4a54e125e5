namespace Tomada.Common;

/// <summary>Creates signals whose waiters never run on the thread that sets them.</summary>
public static class Signal
{
    public static TaskCompletionSource New() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Creates a signal that is already set.</summary>
    public static TaskCompletionSource Given()
    {
        TaskCompletionSource given = New();
        given.SetResult();
        return given;
    }
}
