using System.Threading.Channels;

namespace Tomada.Node.Handlers;

/// <summary>Lets other threads run short pieces of code on the handlers' loop.</summary>
internal sealed class HandlerLoop(ChannelWriter<HandlerInput> inputs)
{
    private int _spawned;

    /// <summary>Whether no work runs beside the loop.</summary>
    public bool IsIdle => Volatile.Read(ref _spawned) == 0;

    /// <summary>Runs a function on the loop and returns its result.</summary>
    public async Task<T> RunAsync<T>(Func<T> work, CancellationToken ct)
    {
        TaskCompletionSource<T> result = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await inputs.WriteAsync(new HandlerInput.Run(() => result.SetResult(work())), ct)
            .ConfigureAwait(false);
        return await result.Task.WaitAsync(ct).ConfigureAwait(false);
    }

    /// <summary>Passes a task's result to a function on the loop.</summary>
    public void Continue<T>(Task<T> task, Action<T> take, CancellationToken ct) => Spawn(
        async () =>
        {
            T result = await task.ConfigureAwait(false);
            await inputs.WriteAsync(new HandlerInput.Run(() => take(result)), ct)
                .ConfigureAwait(false);
        },
        ct);

    /// <summary>Starts work beside the loop. An exception is a defect and stops the node.</summary>
    public void Spawn(Func<Task> work, CancellationToken ct)
    {
        Interlocked.Increment(ref _spawned);
        _ = Task.Run(RunAsync, ct);

        async Task RunAsync()
        {
            try
            {
                await work().ConfigureAwait(false);
            }
            catch (Exception defect) when (!ct.IsCancellationRequested)
            {
                await inputs.WriteAsync(new HandlerInput.Failed(defect), ct).ConfigureAwait(false);
            }
            finally
            {
                Interlocked.Decrement(ref _spawned);
            }
        }
    }
}
