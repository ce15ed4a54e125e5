using Tomada.Ledger;

namespace Tomada.Replication;

/// <summary>
/// What is left to do when this program cannot follow the chain any further: it proposes nothing,
/// votes on nothing and executes nothing, and serves the blocks that it has.
/// </summary>
internal static class Standstill
{
    /// <param name="input">What happened.</param>
    /// <param name="state">The last that this program could make.</param>
    /// <param name="halt">Why it cannot repeat the next block; null if the edition is unknown.
    /// </param>
    /// <param name="output">Takes the effects.</param>
    public static void Step(
        ReplicatorInput input, LedgerState state, RuleFault? halt, OutputBuilder output)
    {
        switch (input)
        {
            case ReplicatorInput.Submitted submitted:
                foreach (SignedTransaction each in submitted.Transactions)
                {
                    output.Ended.Add(new EndedTransaction(
                        each.Id,
                        TransactionEnd.Busy,
                        halt is null
                            ? LaterEditionException.Explain(state.Edition)
                            : RuleFault.HaltedText));
                }

                break;
            case ReplicatorInput.Received received
                when PeerMessage.Codec.TryDecode(received.Bytes, out PeerMessage? message, out _)
                    && message is PeerMessage.BlockRequest request
                    && request.FromHeight <= state.Height:
                output.Serve.Add(new BlockService(received.From, request.FromHeight));
                break;
            default:
                // Everything else is about blocks to come.
                break;
        }
    }
}
