using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>Two months of three companies; the newest days leave something open.</summary>
internal static class NetworkStory
{
    /// <summary>Tells it.</summary>
    /// <param name="driven">A trip that was driven and paid.</param>
    public static Chain Tell(out TripId driven)
    {
        Chain chain = new("golden", isSimulated: false, Start, A, B, C);
        StationStory.Tell(chain);
        driven = TripStory.Tell(chain);
        ChargingStory.Tell(chain, driven);
        ClearingStory.First(chain);
        MembershipStory.Tell(chain);
        ClearingStory.Second(chain);
        NewRules(chain);
        LastDays(chain);
        return chain;
    }

    private static void NewRules(Chain chain)
    {
        Rules next = chain.State.Rules with { Version = 2, LeadMs = 600_000 };
        chain.No(A, new SetRules(next with { Version = 3 }), "version: 3 does not follow 1");
        chain.No(
            A,
            new SetRules(next with { ClockFactor = 60 }),
            "clockFactor: only 1 in a network that is not simulated");
        chain.Ok(A, new SetRules(next with { CreditLimit = 5 }));
        chain.Seal();
        chain.Ok(A, new SetRules(next));
        chain.Ok(B, new SetRules(next));
        chain.Seal();
        Invariant.Require(chain.State.Rules == next, "the rules have changed");
    }

    /// <summary>
    /// Something of each kind is open when the story ends: a trip, a session, a CDR, a proposal.
    /// </summary>
    private static void LastDays(Chain chain)
    {
        chain.At("2026-12-20T08:00:00Z");
        StationStory.Offer(chain, Founders);
        chain.Seal();
        SessionId accepted = ChargingStory.Charge(
            chain, A, Evse(C), Window("2026-12-20T10:00"));
        SessionId acknowledged = ChargingStory.Charge(
            chain, B, Evse(A, 2), Window("2026-12-20T12:00"));
        chain.Ok(A, new AcknowledgeCdr(accepted));
        chain.Ok(B, new AcknowledgeCdr(acknowledged));
        chain.Seal();
        chain.Ok(A, new AcceptCdr(accepted));
        chain.Seal();
        ChargingStory.Charge(chain, C, Evse(B, 2), Window("2026-12-20T14:00"));
        TripStory.Confirm(chain, A, Trip(
            Leg(chain, Evse(B), Window("2027-01-15T10:00")),
            Leg(chain, Evse(C, 2), Window("2027-01-15T12:00", 60))));
        OpenInSecondEdition(chain, acknowledged);
        Plug plug = new(chain, TripStory.Confirm(
            chain, C, Trip(Leg(chain, Evse(A), Window("2026-12-20T16:00", 60)))));
        chain.At("2026-12-20T16:05:00Z");
        chain.Ok(A, plug.Begin(Timestamp.Parse("2026-12-20T16:04:00Z")));
        chain.Ok(A, new ProposeMember(new MemberChange.Admit(chain[Stranger].Member())));
        chain.Seal();
    }

    /// <summary>Puts the records that edition 2 added into the snapshots.</summary>
    private static void OpenInSecondEdition(Chain chain, SessionId disputed)
    {
        LegRequest taken = Leg(chain, Evse(B), Window("2027-01-15T10:00"));
        TripId waiting = new(chain.Ok(
            C, Trip(taken) with { Wait = new WaitRequest(taken.Window.From, []) }).Digest);
        chain.Ok(A, new PublishPage(PageOrigin.Parse("https://aaa.example")));
        chain.Ok(B, new SetCreditLimit(A, Currency.Brl, 500_000));
        chain.Ok(B, new DisputeCdr(disputed, DisputeReason.LessEnergy, Nothing, Brl(100)));
        chain.Seal();
        chain.Ok(C, new SnoozeTrip(waiting, Timestamp.Parse("2027-01-10T00:00:00Z")));
        chain.Ok(A, new UpholdCdr(disputed, Nothing));
        chain.Seal();
    }
}
