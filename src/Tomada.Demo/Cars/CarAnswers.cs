using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Demo.Cars;

/// <summary>Waits for what a company answers its car.</summary>
internal static class CarAnswers
{
    /// <summary>How long an answer is waited for, in wall time; a request stays open.</summary>
    private static readonly TimeSpan s_answerWait = TimeSpan.FromMinutes(2);

    /// <summary>The answer, or why there is none; the link asks again by the same id meanwhile.
    /// </summary>
    /// <param name="car">Which asks.</param>
    /// <param name="ask">How.</param>
    /// <param name="more">How much longer than others this answer may take.</param>
    /// <param name="stop">Stops waiting.</param>
    /// <exception cref="CarRefusedException">None came.</exception>
    public static async Task<Reply> GetAsync(
        CarClient car,
        Func<CancellationToken, Task<Reply>> ask,
        TimeSpan more,
        CancellationToken stop)
    {
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(s_answerWait + more);
        try
        {
            return await ask(limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            string how = car.IsConnected ? "connected, but no answer" : "no connection";
            throw new CarRefusedException(CarResult.Fail(
                $"{how} within {(s_answerWait + more).TotalSeconds:F0} s; a reservation stays "
                + "open: 'reserve again' asks for the same one"));
        }
    }
}
