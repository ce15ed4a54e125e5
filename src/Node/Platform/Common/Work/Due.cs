namespace Tomada.Node.Common.Work;

/// <summary>
/// When a worker's next step is due. Its <see cref="Wakeup"/> always starts the step earlier.
/// </summary>
internal readonly record struct Due
{
    /// <summary>At once, because more work is waiting.</summary>
    public static Due Now => default;

    /// <summary>Only when the worker is woken.</summary>
    public static Due WhenWoken => new() { Delay = Timeout.InfiniteTimeSpan };

    /// <summary>Never, because the worker has finished.</summary>
    public static Due Done => new() { IsDone = true };

    public TimeSpan Delay { get; private init; }

    public Task? Signal { get; private init; }

    public bool IsDone { get; private init; }

    /// <summary>After a delay. A negative delay means now.</summary>
    public static Due In(TimeSpan delay) =>
        new() { Delay = delay > TimeSpan.Zero ? delay : TimeSpan.Zero };

    /// <summary>When a task ends, however it ends.</summary>
    public static Due When(Task signal) => WhenWoken.Or(signal);

    /// <summary>Also when a task ends. Get the task before you read the state that it guards.
    /// </summary>
    public Due Or(Task? signal) => this with { Signal = signal };
}
