using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>A charge is lowered up to the limit, and a restricted audit ends.</summary>
internal static class CreditStory
{
    public static Chain Tell()
    {
        Chain chain = new("golden credits", isSimulated: false, Start, A, B, C);
        StationStory.Publish(chain);
        MembershipStory.Change(chain, chain.State.Rules with { RestrictedAudit = true });
        SessionId session = ChargingStory.Accepted(chain, A, Leg(chain, Evse(B), Later(chain)));
        chain.Apply(C, new ClosePeriod(1));
        for (int change = 0; change <= ClearingLimits.NettedChangesMax; change++)
        {
            chain.Apply(B, new CreditCdr(session, Brl(1_000 - change)));
            chain.Apply(C, new ClosePeriod(2 + change));
        }

        chain.No(B, new CreditCdr(session, Brl(1)), ReasonCode.ChangedTooOften);
        SetRules open = new(chain.State.Rules with { Version = 3, RestrictedAudit = null });
        chain.Ok(A, open);
        chain.Ok(B, open);
        chain.Seal();
        chain.Skip(TimeSpan.FromDays(2));
        chain.Seal();
        chain.Expect(chain.State.Rules.RestrictedAudit != true, "the audit is public again");
        return chain;
    }
}
