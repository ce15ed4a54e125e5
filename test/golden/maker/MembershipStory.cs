using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// Members come and go in every way: admitted, removed, left, replaced, suspended.
/// </summary>
internal static class MembershipStory
{
    private static readonly ImmutableArray<CompanyId> s_four = [A, B, C, D];

    public static void Tell(Chain chain)
    {
        chain.At("2026-11-02T09:00:00Z");
        Impossible(chain);
        Admitted(chain);
        Station(chain);
        KeyStory.Tell(chain, D);
        WaitingToLeave(chain);
        RemovedWhileAnotherWaits(chain);
        Afterwards(chain);
    }

    private static MemberChange.Admit Admit(Chain chain, CompanyId company, string? name = null) =>
        new MemberChange.Admit(chain[company].Member(name));

    private static void Impossible(Chain chain)
    {
        MemberRecord stranger = chain[Stranger].Member().Member;
        MemberRecord known = chain[A].Member().Member;
        (MemberChange Change, string Refusal)[] all =
        [
            (new MemberChange.Depart(A), "change: Depart is not voted on"),
            (Admit(chain, B), "member: br-bbb is a member already"),
            (
                new MemberChange.Remove(Stranger, "it never came"),
                "company: br-zzz is not a member"),
            (
                new MemberChange.Admit(chain[A].Signed(stranger)),
                "member: not signed by its own identity key"),
            (
                new MemberChange.Admit(chain[A].Signed(
                    stranger with { IdentityKey = known.IdentityKey })),
                "member: br-aaa has the same identity or TLS key"),
            (
                new MemberChange.Admit(chain[Stranger].Signed(
                    stranger with { VotingKey = known.VotingKey })),
                "member: its voting key was used before"),
        ];
        foreach ((MemberChange change, string refusal) in all)
        {
            chain.No(A, new ProposeMember(change), refusal);
        }

        chain.No(A, new VoteMember(Nothing, true), "proposal: none of this id is open");
        chain.No(A, Ready(chain, Nothing), "proposal: none of this id is open");
        chain.Seal();
    }

    /// <summary>Of two that want the same seat one is void; of the others one is taken back and
    /// one is forgotten.</summary>
    private static void Admitted(Chain chain)
    {
        MemberChange change = Admit(chain, D);
        MemberChange forgotten = Admit(chain, Stranger);
        MemberChange regretted = new MemberChange.Suspend(C, "under inquiry");
        chain.Ok(A, new ProposeMember(change));
        chain.Ok(B, new ProposeMember(Admit(chain, D, "Another name")));
        chain.Ok(B, new ProposeMember(forgotten));
        chain.Ok(B, new ProposeMember(regretted));
        chain.Seal();
        chain.No(A, Ready(chain, change.Id), "proposal: no quorum stands behind it");
        chain.Ok(B, new VoteMember(regretted.Id, false));
        chain.Seal();
        chain.Ok(C, new VoteMember(change.Id, true));
        chain.Seal();
        Ready good = Ready(chain, change.Id);
        chain.No(A, good with { Height = good.Height + 1 }, "tip: it is not before this block");
        chain.No(A, good with { Tip = Nothing }, "tip: block");
        chain.No(
            A,
            good with { Height = 1, TipTime = good.TipTime.Plus(TimeSpan.FromSeconds(-31)) },
            "tip: 31000 ms old; 30000 ms are allowed");
        chain.Seal();
        AreReady(chain, change, A, B, C, D);
        Invariant.Require(chain.State.Members.ContainsKey(D), "D is a member");
        chain.At("2026-11-10T09:00:00Z");
        chain.Seal();
        Invariant.Require(chain.State.Proposals.IsEmpty, "the forgotten one has ended");
    }

    /// <summary>The new member offers a plug, and breaks its word: it owes a penalty.</summary>
    private static void Station(Chain chain)
    {
        chain.Ok(D, Location(D));
        chain.Ok(D, new PutTariff(TariffOf(D), Simple(D)));
        chain.Seal();
        chain.Ok(D, Plug(Evse(D)));
        chain.Ok(D, Plug(Evse(D, 2)));
        chain.Seal();
        StationStory.Offer(chain, s_four);
        chain.Seal();
        TripId trip = TripStory.Confirm(
            chain, A, Trip(Leg(chain, Evse(D), Window("2026-11-10T12:00"))));
        chain.Ok(D, new Plug(chain, trip).Break(BreakReason.Occupied, chain.Next, true));
        chain.Seal();
    }

    private static void WaitingToLeave(Chain chain)
    {
        chain.Ok(D, new Leave());
        chain.Seal();
        chain.No(D, new Leave(), "it waits already for those who stay");
        chain.No(
            A,
            new VoteMember(new MemberChange.Depart(D).Id, true),
            "proposal: Depart is not voted on");
        chain.Seal();
    }

    /// <summary>
    /// Two changes are wanted at once. The second has its turn when the words that it is ready have
    /// grown old; they are said again.
    /// </summary>
    private static void RemovedWhileAnotherWaits(Chain chain)
    {
        MemberChange removal = new MemberChange.Remove(D, "it broke its word");
        MemberChange admission = Admit(chain, E);
        Vote(chain, removal, A, B, C);
        Vote(chain, admission, A, B, C);
        chain.No(D, Ready(chain, removal.Id), "proposal: br-ddd is no member after it");
        AreReady(chain, admission, A, B, C, E);
        AreReady(chain, removal, A, B);
        Invariant.Require(!chain.State.Members.ContainsKey(D), "D is removed");
        chain.At(chain.Next.Plus(TimeSpan.FromMinutes(2)));
        chain.Seal();
        AreReady(chain, admission, A, B, C, E);
        Invariant.Require(chain.State.Members.ContainsKey(E), "E is a member");
    }

    /// <summary>E leaves, D comes back, E takes its place and is suspended.</summary>
    private static void Afterwards(Chain chain)
    {
        chain.No(
            A,
            Trip(Leg(chain, Evse(D), Window("2026-11-12T12:00"))),
            "leg 1: br-ddd is a member no more");
        MemberRecord other = chain[D].Member().Member with
        {
            IdentityKey = chain[Stranger].Identity.Public,
        };
        chain.No(
            A,
            new ProposeMember(new MemberChange.Admit(chain[Stranger].Signed(other))),
            "member: br-ddd was a member with another identity key");
        chain.Ok(E, new Leave());
        chain.Seal();
        AreReady(chain, new MemberChange.Depart(E), A, B);
        MemberChange back = Admit(chain, D);
        Vote(chain, back, A, B);
        AreReady(chain, back, A, B, C, D);
        MemberChange replaced = new MemberChange.Replace(
            D, chain[E].Member(), "its machine burnt");
        Vote(chain, replaced, A, B, C);
        AreReady(chain, replaced, A, B, C, E);
        MemberChange suspended = new MemberChange.Suspend(E, "under inquiry");
        Vote(chain, suspended, A, B, C);
        AreReady(chain, suspended, A, B);
        Invariant.Require(
            chain.State.Members.Keys.SequenceEqual(Founders), "the founders are left");
    }

    /// <summary>All other members vote a company out.</summary>
    public static void Remove(Chain chain, CompanyId company)
    {
        MemberChange removal = new MemberChange.Remove(company, "it blocks EVSEs");
        CompanyId[] others = [.. chain.State.Members.Keys.Where(each => each != company)];
        Vote(chain, removal, others);
        AreReady(chain, removal, others);
        chain.Expect(!chain.State.Members.ContainsKey(company), $"{company} is removed");
    }

    /// <summary>A quorum votes for new rules.</summary>
    public static void Change(Chain chain, Rules rules)
    {
        Rules next = rules with { Version = chain.State.Rules.Version + 1 };
        foreach (CompanyId voter in
            chain.State.Members.Keys.Take(Governance.QuorumOf(chain.State.Members.Count)))
        {
            chain.Ok(voter, new SetRules(next));
        }

        chain.Seal();
        chain.Expect(chain.State.Rules == next, "the rules have changed");
    }

    private static Ready Ready(Chain chain, Digest proposal) =>
        new(proposal, chain.State.Height, chain.State.Tip, chain.State.Time);

    private static void Vote(Chain chain, MemberChange change, params CompanyId[] voters)
    {
        foreach (CompanyId voter in voters)
        {
            // Whoever comes second votes for what is open.
            chain.Ok(voter, new ProposeMember(change));
        }

        chain.Seal();
    }

    private static void AreReady(Chain chain, MemberChange change, params CompanyId[] companies)
    {
        foreach (CompanyId company in companies)
        {
            chain.Ok(company, Ready(chain, change.Id));
        }

        chain.Seal();
    }
}
