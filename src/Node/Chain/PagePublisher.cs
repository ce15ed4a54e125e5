using Tomada.Ledger;
using Tomada.Node.Common.Work;

namespace Tomada.Node.Chain;

/// <summary>Keeps the address of this company's web apps current on the ledger.</summary>
/// <param name="desk">The ledger.</param>
/// <param name="page">The address, or null if other machines cannot reach any.</param>
/// <param name="networkHeight">The newest block of the peers. Below it, the state may lack an
/// earlier publication.</param>
/// <param name="logger">Receives each publication's result.</param>
internal sealed partial class PagePublisher(
    LedgerClient desk, PageOrigin? page, Func<long> networkHeight, ILogger logger)
{
    /// <summary>
    /// The retry interval. The rules never reject a member's address, so a transaction that was not
    /// applied is in no block.
    /// </summary>
    public static readonly TimeSpan Again = TimeSpan.FromMinutes(1);

    public Worker CreateWorker() => new("web address", PublishAsync);

    private async Task<Due> PublishAsync(CancellationToken stop)
    {
        // Get the signal before reading, so that a block in between is not missed.
        Task moved = desk.Followers.Next;
        LedgerState state = desk.State;
        if (state.Height < networkHeight() || !IsOwed(state))
        {
            return Due.When(moved);
        }

        TransactionResult result = await desk.SubmitAsync(new PublishPage(page), stop);
        string outcome = result.Explain();
        LogPublished(logger, page, outcome);
        return result.IsApplied ? Due.Now : Due.In(Again);
    }

    private bool IsOwed(LedgerState state) => state.Edition.NamesPages
        && state.Members.ContainsKey(desk.Self)
        && state.Of(Tables.Pages).GetValueOrDefault(desk.Self) != page;

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Submitted the web address {Page}: {Outcome}")]
    private static partial void LogPublished(ILogger logger, PageOrigin? page, string outcome);
}
