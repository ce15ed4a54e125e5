using Tomada.Ledger;

namespace Tomada.Node.Chain;

/// <summary>
/// Sees to it that the ledger says where people open this company's page: now, and whenever it has
/// moved.
/// </summary>
/// <param name="desk">The ledger.</param>
/// <param name="page">Null: nowhere that others can reach.</param>
/// <param name="networkHeight">The newest block that others have: before that one the state may
/// lack what was said long ago.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="logger">Hears what was said.</param>
internal sealed partial class PagePublisher(
    LedgerClient desk, PageOrigin? page, Func<long> networkHeight, TimeProvider wall,
    ILogger logger)
{
    /// <summary>
    /// The rules refuse no page of a member, so what was not applied is in no block: it is said
    /// again after so long.
    /// </summary>
    public static readonly TimeSpan Again = TimeSpan.FromMinutes(1);

    /// <summary>Runs until stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        while (true)
        {
            // Taken before the look, so that a block in between is not missed.
            Task moved = desk.Moved;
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
        Level = LogLevel.Information, Message = "Published the web address {Page}: {Outcome}")]
    private static partial void LogPublished(ILogger logger, PageOrigin? page, string outcome);
}
