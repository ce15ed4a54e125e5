namespace Tomada.Simulation.Defects;

/// <summary>Mistakes in recovery without a quorum; its simulation must find each one.</summary>
internal static class RecoveryDefects
{
    private const string Follower = "Recovery/RecoveryFollower";
    private const string Runner = "Recovery/RecoveryRunner";
    private const string Drafts = "Recovery/RecoveryDrafts";

    public static IReadOnlyList<PlantedDefect> All { get; } =
    [
        Of("FollowAnyBreak", Follower,
            "return !isBreak || Record.Accepted.", "return true || Record.Accepted."),
        new("MinorityResumes", "Tomada.Consensus",
            [new("Votes/Certificate", "Seals.Length < members.Q", "Seals.IsEmpty")]),
        Of("SignWithoutCatchUp", Runner, "unheard.IsEmpty && consensus", "consensus"),
        Of("RecoveryDropsLock", Drafts,
            "if (own.Lock is { } locked &&", "if (own.Lock is { } locked && false &&"),
        Of("VoteAfterSigning", "ConsensusRunner", "&& SignedHeight != State.Height + 1", ""),
        Of("ForgetSignature", Follower,
            "Record = options.Recovery;", "Record = options.Recovery with { Signed = null };"),
        Of("ResumeTwice", Runner, "? signed.Proposal.Round + 1", "? 0"),
        Of("TrustOfferedTime", Drafts,
            "if (time.UnixMs > now +", "if (false && time.UnixMs > now +"),
        Of("HideOtherChain", Follower, "if (!signers.IsEmpty)", "if (signers.IsEmpty)"),
    ];

    private static PlantedDefect Of(string name, string file, string right, string wrong) =>
        new(name, "Tomada.Replication", [new(file, right, wrong)]);
}
