using Tomada.Ledger;

namespace Tomada.Node.Chain;

/// <summary>Keeps the address of this company's web apps current on the ledger.</summary>
/// <param name="desk">The ledger.</param>
/// <param name="page">The address, or null if other machines cannot reach any.</param>
/// <param name="networkHeight">The newest block of the peers. Below it, the state may lack an
/// earlier publication.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="logger">Receives each publication's result.</param>
internal sealed partial class PagePublisher(
    LedgerClient desk, PageOrigin? page, Func<long> networkHeight, TimeProvider wall,
    ILogger logger)
{
    /// <summary>
    /// The retry interval. The rules never reject a member's address, so a transaction that was not
    /// applied is in no block.
    /// </summary>
    public static readonly TimeSpan Again = TimeSpan.FromMinutes(1);

    /// <summary>Runs until stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        while (true)
        {
            // Get the signal before reading, so that a block in between is not missed.
            Task moved = desk.Followers.Next;
            LedgerState state = desk.State;
            if (state.Height < networkHeight() || !IsOwed(state))
            {
                await moved.WaitAsync(stop);
                continue;
            }

            TransactionResult result = await desk.SubmitAsync(new PublishPage(page), stop);
            string outcome = result.Explain();
            LogPublished(logger, page, outcome);
            if (!result.IsApplied)
            {
                await Task.Delay(Again, wall, stop);
            }
        }
    }

    private bool IsOwed(LedgerState state) => state.Edition.NamesPages
        && state.Members.ContainsKey(desk.Self)
        && state.Of(Tables.Pages).GetValueOrDefault(desk.Self) != page;

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Submitted the web address {Page}: {Outcome}")]
    private static partial void LogPublished(ILogger logger, PageOrigin? page, string outcome);
}
