namespace Tomada.Ledger;

/// <summary>Rejections of edition 3 about replaced keys and recovery keys.</summary>
internal static class KeyReasons
{
    public static ReasonTexts[] All { get; } =
    [
        new(ReasonCode.NewKeysNotSigned, OutcomeCode.OutOfRules,
            "keys: the new keys of {company} did not sign the request",
            "keys: as novas chaves de {company} não assinaram o pedido",
            "The request is not signed with the new keys of {company}. Ask the company to create "
            + "it again with 'tomada keys replace'.",
            "A solicitação não está assinada com as novas chaves de {company}. Peça à empresa que "
            + "a crie novamente com 'tomada keys replace'."),
        new(ReasonCode.VoteOnOwnKeys, OutcomeCode.OutOfRules,
            "{company} cannot vote on its own new keys",
            "{company} não pode votar nas suas próprias chaves novas",
            "{company} cannot vote on its own new keys. Ask the other members to vote, or sign the "
            + "request with the recovery key.",
            "{company} não pode votar nas próprias chaves novas. Peça aos outros membros que votem "
            + "ou assine a solicitação com a chave de recuperação."),
        new(ReasonCode.NoRecoveryKey, OutcomeCode.NotFound,
            "{company} has no recovery key",
            "{company} não tem chave de recuperação",
            "{company} has no recovery key in force. Create the request again without a recovery "
            + "key.",
            "{company} não tem chave de recuperação em vigor. Crie a solicitação novamente sem "
            + "chave de recuperação."),
        new(ReasonCode.NotByRecoveryKey, OutcomeCode.OutOfRules,
            "recoverySignature: not by the recovery key of {company}",
            "recoverySignature: não é da chave de recuperação de {company}",
            "The change is not signed with the current recovery key of {company}. Pass that key "
            + "with --recovery-key. If it is lost, ask the members to vote for new keys.",
            "A mudança não está assinada com a chave de recuperação atual de {company}. Informe "
            + "essa chave com --recovery-key. Se ela foi perdida, peça aos membros que votem em "
            + "novas chaves."),
    ];
}
