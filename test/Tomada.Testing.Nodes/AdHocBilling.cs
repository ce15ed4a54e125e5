using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Testing.Nodes;

/// <summary>Bills ad hoc sessions at 1.00 per kWh plus 19% tax.</summary>
internal sealed class AdHocBilling(LedgerWorld world)
{
    private const long PaymentMs = 5 * 86_400_000L;

    private static readonly TariffContent s_tariff = new(null, new OcpiTariff(
        Currency.Brl, TaxIncluded.No,
        [new OcpiElement([new OcpiPrice(PriceDimension.Energy, 1_000_000, 190_000, 1)], null)],
        null, null, ZoneData.Newest));

    public LedgerWorld World => world;

    public static Money Brl(long amount) => new(amount, Currency.Brl);

    public static DisputeCdr Dispute(SessionId id, long admitted) =>
        new(id, DisputeReason.WrongPrice, Digest.Zero, Brl(admitted));

    /// <summary>
    /// Closes five periods with partial credits, disputes over a cut-off, a replacement, a set-off
    /// and a direct payment. Each CDR is 11.90 at first, and the open period has a refund.
    /// </summary>
    public static LedgerWorld CreateCorrections(int? archiveThreshold = null)
    {
        AdHocBilling billing = new(OfFive(
            Rules.Default with { PaymentMs = PaymentMs, ArchiveThreshold = archiveThreshold }));
        SessionId credited = billing.Bill(A, B).Session;
        ReportCharge replaced = billing.Bill(C, B);
        SessionId disputed = billing.Bill(A, C, accepts: false).Session;
        SessionId withdrawn = billing.Bill(B, C, accepts: false).Session;
        billing.Apply(B, new CreditCdr(credited, Brl(1_003)));
        billing.Apply(A, Dispute(disputed, 303));
        billing.Apply(B, Dispute(withdrawn, 500));
        billing.Close();

        billing.Apply(B, new CreditCdr(credited, Brl(801)));
        billing.Apply(B, replaced with { Attempt = 2, Replaces = true, Most = Brl(595) });
        billing.Apply(A, Dispute(disputed, 706));
        billing.Apply(B, new WithdrawDispute(withdrawn));
        billing.Close();

        billing.Apply(B, new CreditCdr(credited, Brl(119)));
        billing.Apply(C, new CreditCdr(disputed, Brl(0)));
        billing.Close();

        billing.Bill(A, B);
        billing.Close(pays: false);
        billing.Pass(TimeSpan.FromDays(5));
        billing.Pass(TimeSpan.FromDays(5));

        billing.Bill(B, A, energyWh: 5_000);
        billing.Bill(A, C);
        billing.Close();
        billing.Apply(B, new CreditCdr(credited, Brl(0)));
        return billing.World;
    }

    /// <summary>Applies a transaction, after restoring its record if that is archived.</summary>
    public void Apply(CompanyId company, Body body) =>
        Assert.Equal(Outcome.Applied, Submit(company, body));

    /// <summary>Like <see cref="Apply"/>, but the ledger may reject the transaction.</summary>
    public Outcome Submit(CompanyId company, Body body)
    {
        Outcome outcome = world.Submit(company, body).Outcome;
        if (outcome.Reason?.Code == ReasonCode.RecordArchived)
        {
            ArchivePlace place = Archive.Find(world.State, Archive.NamedBy(body)!.Value).Single();
            Apply(company, world.Blocks.Select(each => each.Retired.Batch)
                .Single(each => each?.Number == place.Batch)!.Prove(place.Position));
            outcome = world.Submit(company, body).Outcome;
        }

        return outcome;
    }

    public void Pass(TimeSpan time) => world.AppendAt(world.State.Time.Plus(time));

    public ReportCharge Bill(
        CompanyId emsp, CompanyId cpo, long energyWh = 10_000, bool accepts = true,
        int minutes = 60)
    {
        Timestamp start = world.State.Time;
        Timestamp end = start.Plus(TimeSpan.FromMinutes(minutes));
        Voucher voucher = new(
            world.State.Tip, emsp, Location(cpo), "America/Bahia", [s_tariff.Hash()],
            new TimeWindow(start, end), Brl(100_000), start,
            Vouchers.ReportBy(world.State.Rules, start));
        ReportCharge report = new(
            new SignedVoucher(
                voucher, Sign(KeyOf(emsp), voucher.SignedMessage(world.State.Network))),
            1, Evse(cpo), s_tariff.Hash(), [new(start, Activity.Charging, energyWh)], end,
            ChargeWitness.Gateway)
        { Content = s_tariff };
        world.AppendAt(end);
        Apply(cpo, report);
        if (accepts)
        {
            Apply(emsp, new AcknowledgeCdr(report.Session));
            Apply(emsp, new AcceptCdr(report.Session));
        }

        return report;
    }

    public void Close(bool pays = true)
    {
        int period = world.State.OpenPeriodNumber;
        Apply(A, new ClosePeriod(period));
        foreach (Payment each in world.State.Periods[period].Payments.Where(x => pays && x.IsOpen))
        {
            Apply(each.To, new ConfirmPayment(period, each.Number, Digest.Zero));
        }
    }
}
