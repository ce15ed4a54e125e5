using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>A network of edition 2 moves to edition 4 while every kind of work is open.</summary>
internal static class UpgradeStory
{
    public static Chain Tell()
    {
        Chain chain = new(
            "golden upgrade", isSimulated: false, Start, Rules.Default with { Edition = 2 },
            A, B, C);
        StationStory.Publish(chain);
        chain.Apply(A, new PutTariff(TariffOf(A), PerKwh(2_100_000)));
        chain.Apply(A, new PutTariff(TariffOf(A), PerKwh(2_200_000)));
        ChargingStory.Accepted(chain, A, Leg(chain, Evse(B), Later(chain)));
        chain.Apply(C, new ClosePeriod(1));

        // Only editions 1 and 2 compare the references of a payment.
        chain.Apply(A, new ReportPayment(1, 1, Nothing));
        chain.No(B, new ConfirmPayment(1, 1, Digest.Of("other"u8)), "the debtor reported");
        chain.Seal();
        ChargingStory.Accepted(chain, B, Leg(chain, Evse(A), Later(chain)));
        SessionId issued = ChargingStory.Charge(chain, A, Evse(C), Later(chain));
        TripStory.Confirm(chain, A, Trip(Leg(chain, Evse(B, 2), Later(chain, 3))));
        Plug running = new(
            chain, TripStory.Confirm(chain, C, Trip(Leg(chain, Evse(A, 2), Later(chain)))));
        TimeWindow window = running.Request.Window;
        chain.At(window.From);
        chain.No(
            A, running.Break(BreakReason.NotUsed, chain.Next, false), ReasonCode.NotUsedByRules);
        chain.Seal();
        chain.Apply(A, running.Begin(window.From));
        TripId held = new(chain.Apply(B, Trip(Leg(chain, Evse(C), Later(chain)))).Digest);

        MembershipStory.Change(chain, chain.State.Rules with { Edition = 3 });
        chain.Apply(C, new AcceptLegs([new LegId(held, 1)]));
        SetRules fourth = new(chain.State.Rules with { Version = 3, Edition = 4 });
        chain.Ok(A, fourth);
        chain.Apply(B, fourth);
        chain.Expect(chain.State.Edition.Number == 4, "the edition is raised");
        chain.At(window.Until);
        chain.Ok(A, running.End(1, window.Until, 18_000));
        chain.Ok(A, new AcknowledgeCdr(issued));
        chain.Seal();
        chain.Apply(B, new ConfirmPayment(1, 1, Nothing));
        for (int period = 2; period <= 4; period++)
        {
            chain.Skip(TimeSpan.FromDays(8));
            chain.Apply(C, new ClosePeriod(period));
        }

        return chain;
    }
}
