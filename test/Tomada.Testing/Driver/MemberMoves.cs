using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Testing.Driver;

/// <summary>Moves that change members, keys and rules, and report evidence.</summary>
internal static class MemberMoves
{
    /// <summary>Returns the default rules with a few values at the ends of their range.</summary>
    public static Rules AnyRules(Dice dice, int? edition)
    {
        const long Minute = Turn.MinuteMs;
        const long Day = Turn.DayMs;
        Rules usual = Rules.Default;
        bool hasMonths = edition >= 3 && dice.OneIn(4);
        return usual with
        {
            ValidityMaxMs = dice.Mostly(usual.ValidityMaxMs, Minute, Day),
            DecisionMaxMs = dice.Mostly(usual.DecisionMaxMs, 1_000, Rules.DecisionMostMs),
            HorizonMs = dice.Mostly(usual.HorizonMs, Day, 366 * Day),
            GridMs = dice.Mostly(usual.GridMs, Minute, Minute + 1, Turn.HourMs),
            LeadMs = dice.Mostly(usual.LeadMs, 0, Day),
            SessionGraceMs = dice.Mostly(usual.SessionGraceMs, Minute, 30 * Day),
            AcceptanceMs = dice.Mostly(usual.AcceptanceMs, Minute, 90 * Day),
            CreditLimit = dice.Mostly(dice.Of(usual.CreditLimit, Money.AmountMax), 0, 30_000),
            ClockFactor = dice.Mostly(1, 60, LedgerLimits.ClockFactorMax),
            BreakPenaltyPermille = dice.Mostly(usual.BreakPenaltyPermille, null, 1, 1_000),
            IdleCapPermille = dice.Mostly(usual.IdleCapPermille, null, 1, 10_000),
            Edition = edition,
            ReportMs = edition >= 3 ? dice.Maybe(4, dice.Of(Day, Rules.ReportMostMs)) : null,
            KeyDelayMs =
                edition >= 3 ? dice.Maybe(2, dice.Of(1_000, KeyLimits.LongestDelayMs)) : null,
            ReverseCharge = edition >= 3 ? dice.Maybe(2, true) : null,
            RestrictedAudit = edition >= 3 && hasMonths ? true : null,
            PeriodTimeZone = hasMonths ? dice.Of("America/Sao_Paulo", "Europe/Berlin") : null,
            PeriodMs = edition is null || hasMonths
                ? null
                : dice.Maybe(2, dice.Mostly(Day, Minute, 366 * Day)),
            HeartbeatMs = edition >= 4
                ? dice.Maybe(2, dice.Of(Minute, Turn.HourMs, Day, Day, 7 * Day))
                : null,
            MonthEnd = edition >= 4 ? dice.Maybe(3, !dice.OneIn(4)) : null,
            PaymentMs = edition is null || dice.OneIn(4)
                ? null
                : dice.Mostly(3 * Day, Minute, 90 * Day),
        };
    }

    /// <summary>Lets most members vote for the subject's rules, at times of the next edition.
    /// </summary>
    public static void VoteOnRules(Turn turn)
    {
        Dice agreed = turn.SubjectDice;
        Rules now = turn.State.Rules;
        int next = Math.Min(turn.State.Edition.Number + 1, Edition.Newest.Number);
        Rules rules = AnyRules(agreed, agreed.OneIn(4) ? next : now.Edition) with
        {
            Version = now.Version + turn.Or(1, 0, 2),
        };
        if (!StationMoves.Allows(turn, edition => edition.SurvivesOutages))
        {
            rules = rules with { HeartbeatMs = null, MonthEnd = null };
        }

        turn.SendByMost(turn.State.Members.Keys, new SetRules(
            turn.Or(rules, rules with { Edition = null }, rules with { Edition = 2 })));
    }

    /// <summary>Lets all members vote for the next edition, if there is one.</summary>
    public static void RaiseEdition(Turn turn)
    {
        int next = turn.State.Edition.Number + 1;
        if (next <= Edition.Newest.Number)
        {
            Agree(turn, turn.State.Rules with { Edition = next });
        }
    }

    /// <summary>Lets all members vote for these rules as the next version.</summary>
    public static void Agree(Turn turn, Rules rules)
    {
        SetRules vote = new(rules with { Version = turn.State.Rules.Version + 1 });
        turn.Sent.AddRange(turn.State.Members.Keys.Select(member => (member, (Body)vote)));
    }

    public static void ProposeChange(Turn turn)
    {
        LedgerState state = turn.State;
        CompanyId outsider = turn.Pick(History.Companies.Except(state.Members.Keys))
            .FirstOrDefault(turn.Company);
        SignedMember joining = LedgerWorld.Newcomer(turn.Or(outsider, turn.Company));
        if (state.Parties.TryGetValue(outsider, out Party? party) && !turn.Errs())
        {
            MemberRecord former = party.Member;
            joining = new(former, LedgerWorld.Sign(former.IdentityKey, former.SignedMessage()));
        }

        MemberChange admit = new MemberChange.Admit(joining);
        MemberChange change = turn.Dice.Of(
            admit,
            admit,
            admit,
            new MemberChange.Suspend(turn.Company, "unpaid"),
            new MemberChange.Remove(turn.Company, "bankrupt"),
            new MemberChange.Replace(turn.Company, joining, "sold"),
            LedgerWorld.NewKeys(turn.Company, turn.Dice.Digest().ToShortString()));
        turn.Send(
            turn.AnyMember,
            new ProposeMember(turn.Or(change, new MemberChange.Depart(turn.Company))));
    }

    public static void VoteOnChange(Turn turn)
    {
        foreach (Digest id in turn.State.Proposals.OrderBy(each => each.Value.ProposedAt)
            .TakeLast(turn.Dice.Of(1, 1, 3)).Select(each => each.Key))
        {
            turn.SendByMost(turn.State.Members.Keys, new VoteMember(id, !turn.Dice.OneIn(8)));
        }
    }

    /// <summary>Lets the members to come report ready for every approved change.</summary>
    public static void GetReady(Turn turn)
    {
        LedgerState state = turn.State;
        foreach ((Digest id, MemberProposal proposal) in state.Proposals)
        {
            if (MemberChanges.IsApproved(state.Members, proposal) || turn.Errs())
            {
                turn.SendByMost(MemberChanges.After(state.Members, proposal.Change).Keys, new Ready(
                    id,
                    turn.Or(state.Height, 0, state.Height + 1),
                    turn.Or(state.Tip, Digest.Zero),
                    turn.Or(state.Time, LedgerWorld.Start)));
            }
        }
    }

    public static void Depart(Turn turn) => turn.Send(turn.Company, new Leave());

    public static void Rotate(Turn turn) => Rotate(turn, turn.Company);

    /// <summary>Submits new keys with the signature of the company's recovery key, if any.
    /// </summary>
    public static void RecoverKeys(Turn turn)
    {
        MemberChange.ReplaceKeys change =
            LedgerWorld.NewKeys(turn.Company, turn.Dice.Digest().ToShortString(), isForVote: false);
        byte[] signature = LedgerWorld.Sign(
            turn.Or(
                RecoveryKeyHistory.Current(turn.State, turn.Company) ?? LedgerWorld.Key("none"),
                LedgerWorld.KeyOf(turn.Company)),
            MemberChange.ReplaceKeys.RecoveryMessage(turn.State.Network, change.Keys.Member));
        turn.Send(turn.AnyMember, new ProposeMember(change with { RecoverySignature = signature }));
    }

    /// <summary>Announces a first recovery key, or replaces the one in force.</summary>
    public static void SetRecoveryKey(Turn turn)
    {
        (Digest network, CompanyId company) = (turn.State.Network, turn.Company);
        PublicKey key = new(turn.Dice.Digest());
        byte[]? signature = RecoveryKeyHistory.Current(turn.State, company) is { } old
            ? LedgerWorld.Sign(
                turn.Or(old, key), KeyChange.RecoveryKey.RecoveryMessage(network, company, key))
            : null;
        byte[] proof = LedgerWorld.Sign(key, KeyChange.SignedMessage(network, company, key));
        turn.Send(company, new RotateKey(new KeyChange.RecoveryKey(key, proof, signature)));
    }

    /// <summary>Makes changes queue up, because only one takes effect in a block.</summary>
    public static void RotateAll(Turn turn)
    {
        foreach (CompanyId member in turn.State.Members.Keys)
        {
            Rotate(turn, member);
        }
    }

    public static void SetPage(Turn turn) => turn.Send(turn.Company, new PublishPage(
        turn.Dice.OneIn(3) ? null : PageOrigin.Parse($"https://{turn.Company}.example")));

    /// <summary>Reports that a member, or a former one, signed two conflicting messages.</summary>
    public static void Accuse(Turn turn)
    {
        LedgerState state = turn.State;
        MemberRecord guilty = turn.Pick(
            state.Members.Values.Concat(state.Parties.Values.Select(each => each.Member)),
            each => each.Company).Single();
        long height = turn.Dice.Of(1, state.Height, state.Height + 1) + turn.Or(0, 1_000);
        Digest one = turn.Dice.Digest();
        Digest other = turn.Dice.Digest();
        turn.Send(turn.AnyMember, turn.Dice.OneIn(2)
            ? new ReportEquivocation(
                Evidence.Of(state.Network, state.GovernanceRoot, Vote(one), Vote(other))!)
            : new ReportTwoHeads(
                TwoHeads.Of(state.Network, guilty.Company, Head(one), Head(other))!,
                turn.Or(guilty.IdentityKey, guilty.VotingKey)));

        SignedVote Vote(Digest value)
        {
            VoteContent content = new(VoteType.Endorse, height, 0, value);
            return SignedVote.Of(content, guilty.Company, LedgerWorld.Sign(
                turn.Or(guilty.VotingKey, guilty.IdentityKey),
                content.SignedBytes(state.Network, state.GovernanceRoot)));
        }

        SignedHead Head(Digest root) => SignedHead.Sign(
            new Checkpoint(Checkpoint.OriginOf(state.Network), height + 1, root),
            guilty.Company,
            1_795_435_200,
            message => LedgerWorld.Sign(guilty.IdentityKey, message));
    }

    private static void Rotate(Turn turn, CompanyId company)
    {
        PublicKey key = turn.Or(new(turn.Dice.Digest()), LedgerWorld.KeyOf(LedgerWorld.A));
        byte[] proof = LedgerWorld.Sign(
            key, KeyChange.SignedMessage(turn.State.Network, turn.Or(company, LedgerWorld.A), key));
        turn.Send(company, new RotateKey(turn.Dice.Of<KeyChange>(
            new KeyChange.IdentityKey(key, proof),
            new KeyChange.VotingKey(key, proof),
            new KeyChange.TlsKey(turn.Dice.Digest()))));
    }
}
