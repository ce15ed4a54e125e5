using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Testing.Nodes.Vectors;

namespace Tomada.Spec.Tests;

/// <summary>A signed transaction of each kind, and the log's entries and effects.</summary>
internal static class TransactionVectors
{
    public static VectorFile Transactions()
    {
        VectorFile file = new("transactions", "One signed transaction of each kind.");
        long number = 0;
        foreach ((CompanyId sender, Body body) in Bodies.All())
        {
            number++;
            string suffix = body switch
            {
                AnswerLeg answer => answer.Accepted ? " accepted" : " refused",
                BreakLeg broken => broken.StationSignature is null ? " unsigned" : " signed",
                CancelTrip canceled => canceled.Leg is null ? " whole" : " one leg",
                ProposeTrip { Replaces: not null } => " instead of another",
                ProposeTrip { Legs: [{ Connector: not null }] } => " at a plug",
                PutLocation { Hours: not null } => " with hours",
                PutEvse { Connectors: [{ Tariff: not null }] } => " with a price for each plug",
                ProposeMember proposal => $" {proposal.Change.Kind}",
                RotateKey rotation => $" {rotation.Key.GetType().Name}",
                _ => string.Empty,
            };
            file.Add($"{body.Kind}{suffix}", "transaction", Envelope(sender, number, body));
        }

        return file;
    }

    /// <summary>Three under one signature: their proofs have different lengths.</summary>
    public static VectorFile Together()
    {
        VectorFile file = new("together", "Three transactions under one signature.");
        byte[] message = [];
        SignedTransaction[] signed =
        [
            .. SignedTransaction.SignTogether(
                [
                    .. Enumerable.Range(1, 3).Select(period => new UnsignedTransaction(
                        Sample.Sign(Sample.A, 100 + period, new ClosePeriod(period)).Content)),
                ],
                root => Signer.Identity(Sample.A).Sign(message = root.ToArray())),
        ];
        for (int i = 0; i < signed.Length; i++)
        {
            file.Add($"{i}", "together", new JsonObject
            {
                ["id"] = signed[i].Id.ToString(),
                ["message"] = VectorFile.Hex(message),
                ["signed"] = VectorFile.Hex(signed[i].Bytes.Span),
            });
        }

        return file;
    }

    public static VectorFile Log()
    {
        VectorFile file = new("log", "Entries, outcomes and effects.");
        foreach (Effect effect in Records.Effects())
        {
            file.Record($"effect {effect.GetType().Name}", "Effect", effect);
        }

        int index = 0;
        foreach (Entry entry in Records.Entries())
        {
            file.Record($"entry {index++} {entry.GetType().Name}", "Entry", entry);
        }

        return file;
    }

    private static JsonObject Envelope(CompanyId sender, long number, Body body)
    {
        SignedTransaction signed = body == Sample.Proposal
            ? Sample.TripTransaction
            : Sample.Sign(sender, number, body);
        byte[] unsigned = Transaction.Codec.Encode(signed.Content);
        byte[] message = Signing.Message(
            "tomada/v1/transaction", signed.Content.Network.ToArray(), unsigned);
        return new JsonObject
        {
            ["type"] = "Transaction",
            ["json"] = KnownType.ToNode(Transaction.Codec.EncodeJson(signed.Content)),
            ["hex"] = VectorFile.Hex(unsigned),
            ["signer"] = Signer.Identity(sender).Name,
            ["message"] = VectorFile.Hex(message),
            ["signature"] = VectorFile.Hex(Signer.Identity(sender).Sign(message)),
            ["signed"] = VectorFile.Hex(signed.Bytes.Span),
            ["id"] = signed.Id.ToString(),
        };
    }
}
