using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;
using Xunit;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>Steps that many clearing tests share.</summary>
internal static class ClearingSteps
{
    public static TransactionEntry Apply(this LedgerWorld world, CompanyId company, Body body)
    {
        TransactionEntry entry = world.Submit(company, body);
        Assert.Equal(Outcome.Applied, entry.Outcome);
        return entry;
    }

    /// <summary>Submits a transaction and returns why it was rejected, or null.</summary>
    public static ReasonCode? ReasonOf(this LedgerWorld world, CompanyId company, Body body) =>
        world.Submit(company, body).Outcome.Reason?.Code;

    /// <summary>Returns a leg with so little energy that any price cap covers it.</summary>
    public static LegRequest LegWithCap(EvseId evse, int slot, long cap) =>
        LedgerWorld.Leg(evse, slot, cap) with { EnergyWh = 1 };

    /// <summary>Makes an accepted CDR, by default of 40.00.</summary>
    public static Plug Accepted(
        this LedgerWorld world, CompanyId home, CompanyId owner, int slot, long energyWh = 20_000)
    {
        Plug plug = Plug.Charged(world, home, LedgerWorld.Evse(owner), slot, energyWh);
        world.Apply(home, new AcknowledgeCdr(plug.Id));
        world.Apply(home, new AcceptCdr(plug.Id));
        return plug;
    }

    public static void PassDays(this LedgerWorld world, int days) =>
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(days)));

    /// <summary>Raises a network of three members to edition 3.</summary>
    public static void RaiseToEdition3(this LedgerWorld world)
    {
        SetRules vote = new(
            world.State.Rules with { Version = world.State.Rules.Version + 1, Edition = 3 });
        world.Apply(LedgerWorld.A, vote);
        world.Apply(LedgerWorld.B, vote);
    }
}
