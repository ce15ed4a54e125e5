using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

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

    /// <summary>Makes an accepted ad hoc CDR of an amount, in minor units.</summary>
    public static SessionId Owes(
        this LedgerWorld world, CompanyId home, CompanyId owner, long amount, bool accepts = true)
    {
        Timestamp start = world.State.Time;
        Timestamp end = start.Plus(TimeSpan.FromHours(1));
        Voucher voucher = new(
            world.State.Tip, home, LedgerWorld.Location(owner), "America/Bahia",
            [LedgerWorld.Price.Hash()], new TimeWindow(start, end), new(amount, Currency.Brl),
            start, Vouchers.ReportBy(world.State.Rules, start));
        byte[] signature =
            LedgerWorld.Sign(LedgerWorld.KeyOf(home), voucher.SignedMessage(world.State.Network));
        ReportCharge report = new(
            new SignedVoucher(voucher, signature), 1, LedgerWorld.Evse(owner),
            LedgerWorld.Price.Hash(), [new(start, Activity.Charging, 5 * amount)], end,
            ChargeWitness.Gateway);
        world.AppendAt(end);
        world.Apply(owner, report);
        if (accepts)
        {
            world.Apply(home, new AcknowledgeCdr(report.Session));
            world.Apply(home, new AcceptCdr(report.Session));
        }

        return report.Session;
    }

    /// <summary>Closes the open period and returns its number.</summary>
    public static int CloseOpen(this LedgerWorld world)
    {
        int number = world.State.OpenPeriodNumber;
        world.Apply(world.State.Members.Keys.First(), new ClosePeriod(number));
        return number;
    }

    /// <summary>Lists a period's open payments, such as "aaa>bbb 500".</summary>
    public static string[] Due(this LedgerWorld world, int period) =>
    [
        .. from each in world.State.Periods[period].Payments
           where each.IsOpen
           select $"{each.From.Value[3..]}>{each.To.Value[3..]} {each.Amount.Amount}",
    ];

    /// <summary>Lets all members vote for changed rules.</summary>
    public static void Vote(this LedgerWorld world, Func<Rules, Rules> change)
    {
        Rules rules = change(world.State.Rules) with { Version = world.State.Rules.Version + 1 };
        foreach (CompanyId member in world.State.Members.Keys
            .TakeWhile(_ => world.State.Rules.Version < rules.Version))
        {
            world.Apply(member, new SetRules(rules));
        }
    }

    /// <summary>Raises a network of three members to edition 3.</summary>
    public static void RaiseToEdition3(this LedgerWorld world)
    {
        SetRules vote = new(
            world.State.Rules with { Version = world.State.Rules.Version + 1, Edition = 3 });
        world.Apply(LedgerWorld.A, vote);
        world.Apply(LedgerWorld.B, vote);
    }
}
