using System.Text;
using Tomada.Ledger;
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
            isPortuguese ? InPortuguese(rejected) : ReasonMessages.Of(rejected),
        _ => isPortuguese ? InPortuguese(result.End, result.Why) : result.Why,
    };

    internal static string InPortuguese(Outcome outcome)
    {
        if (ReasonSentences.Of(outcome) is not { } reason)
        {
            return $"A rede recusou a operação. Detalhes em inglês: {ReasonMessages.Of(outcome)}";
        }

        if (!PortugueseRejections.Templates.TryGetValue(reason.Code, out string? template))
        {
            return $"A rede recusou a operação: {ReasonSentences.Portuguese(reason)}.";
        }

        StringBuilder text = new(template);
        foreach ((string name, ReasonValue value) in reason.Named)
        {
            text.Replace($"{{{name}}}", value switch
            {
                ReasonValue.Amount => $"{value}".Replace('.', ','),
                _ when name is "state" or "needed" => PortugueseRejections.NameState($"{value}"),
                _ => $"{value}",
            });
        }

        return text.ToString();
    }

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
