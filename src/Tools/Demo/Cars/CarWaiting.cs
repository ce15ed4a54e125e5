namespace Tomada.Demo.Cars;

/// <summary>Implements the <c>wait</c> command.</summary>
internal static class CarWaiting
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromSeconds(1);

    /// <param name="shell">The car.</param>
    /// <param name="wanted">Fact, comparison and value.</param>
    /// <param name="within">Longest wait, in wall time.</param>
    /// <param name="stop">Stops waiting.</param>
    public static Task<CarResult> UntilAsync(
        CarShell shell,
        (string Fact, string Comparison, string Value) wanted,
        TimeSpan within,
        CancellationToken stop) => shell.Output.WorkingAsync(
        $"Waiting for {wanted.Fact} {wanted.Comparison} {wanted.Value}",
        async () =>
        {
            shell.Moves.Linger();
            TimeProvider wall = TimeProvider.System;
            CarFacts facts = new(shell);
            long began = wall.GetTimestamp();
            long asked = 0;
            using PeriodicTimer timer = new(s_checkInterval, wall);
            while (true)
            {
                if (facts.WhyNot(wanted.Fact, wanted.Comparison, wanted.Value) is not { } why)
                {
                    return CarResult.Done;
                }

                if (wall.GetElapsedTime(began) >= within)
                {
                    return CarResult.Fail($"Timed out after {within.TotalSeconds:F0} s: {why}");
                }

                // Notifications are lost while the car is offline, so also poll.
                if (CarFacts.IsRemote(wanted.Fact) && shell.Car.IsConnected
                    && wall.GetElapsedTime(asked) >= s_refreshInterval)
                {
                    asked = wall.GetTimestamp();
                    await shell.HistoryAsync(false, stop);
                }

                await timer.WaitForNextTickAsync(stop);
            }
        });
}
