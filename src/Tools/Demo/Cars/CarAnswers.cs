using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Demo.Cars;

/// <summary>Waits for the company's reply to a request.</summary>
internal static class CarAnswers
{
    /// <summary>The reply timeout in wall time. The request stays open after it.</summary>
    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Returns the reply. The link retries with the same id meanwhile.</summary>
    /// <param name="car">The car.</param>
    /// <param name="ask">Sends the request.</param>
    /// <param name="more">Extra time for this reply.</param>
    /// <param name="stop">Stops waiting.</param>
    /// <exception cref="CarRefusedException">The request timed out.</exception>
    public static async Task<Reply> GetAsync(
        CarClient car,
        Func<CancellationToken, Task<Reply>> ask,
        TimeSpan more,
        CancellationToken stop)
    {
        using CancellationTokenSource timeout = new(s_replyTimeout + more, car.Clock.Wall);
        using CancellationTokenSource limit =
            CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        try
        {
            return await ask(limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            string how = car.IsConnected ? "The company did not reply" : "The car did not connect";
            throw new CarRefusedException(CarResult.Fail(
                $"{how} within {(s_replyTimeout + more).TotalSeconds:F0} s. Try again. A "
                + "reservation may still be confirmed, so get its result with 'reserve again'."));
        }
    }
}
