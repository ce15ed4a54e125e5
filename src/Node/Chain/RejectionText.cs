using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>Describes a transaction that was not applied, for the staff app.</summary>
internal static class RejectionText
{
    /// <summary>Returns the reason without any codes, or null if it was applied.</summary>
    public static string? Of(TransactionResult result, bool isPortuguese) => result switch
    {
        { IsApplied: true } => null,
        { Outcome: { } rejected } =>
            ReasonMessages.Of(rejected, isPortuguese ? Language.Portuguese : Language.English),
        _ => isPortuguese ? InPortuguese(result.End, result.Why) : result.Why,
    };

    private static string InPortuguese(TransactionEnd end, string? why) => end switch
    {
        TransactionEnd.Expired =>
            "A rede não registrou a operação a tempo, e nada foi alterado. Tente novamente.",
        TransactionEnd.Busy =>
            "Há operações demais na fila, e nada foi alterado. Tente novamente em instantes.",
        TransactionEnd.Refused => $"A rede recusou a operação. Detalhes em inglês: {why}",
        _ => "A rede ainda não confirmou a operação. Confira se a alteração foi feita antes de "
            + "tentar novamente.",
    };
}
