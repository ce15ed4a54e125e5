using System.Collections.Frozen;

namespace Tomada.Ledger;

/// <summary>Rejections of edition 3 about replaced keys and recovery keys.</summary>
internal static class KeyReasons
{
    public static FrozenDictionary<ReasonCode, ReasonForm> Forms { get; } =
        new Dictionary<ReasonCode, ReasonForm>
        {
            [ReasonCode.NewKeysNotSigned] = new(
                OutcomeCode.OutOfRules, "keys: the new keys of {company} did not sign the request"),
            [ReasonCode.VoteOnOwnKeys] = new(
                OutcomeCode.OutOfRules, "{company} cannot vote on its own new keys"),
            [ReasonCode.NoRecoveryKey] = new(OutcomeCode.NotFound, "{company} has no recovery key"),
            [ReasonCode.NotByRecoveryKey] = new(
                OutcomeCode.OutOfRules, "recoverySignature: not by the recovery key of {company}"),
        }.ToFrozenDictionary();

    public static (ReasonCode Code, string Text)[] Messages { get; } =
    [
        (ReasonCode.NewKeysNotSigned,
            "The request is not signed with the new keys of {company}. Ask the company to create "
            + "it again with 'tomada keys replace'."),
        (ReasonCode.VoteOnOwnKeys,
            "{company} cannot vote on its own new keys. Ask the other members to vote, or sign the "
            + "request with the recovery key."),
        (ReasonCode.NoRecoveryKey,
            "{company} has no recovery key in force. Create the request again without a recovery "
            + "key."),
        (ReasonCode.NotByRecoveryKey,
            "The change is not signed with the current recovery key of {company}. Pass that key "
            + "with --recovery-key. If it is lost, ask the members to vote for new keys."),
    ];
}
