using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What an amount is for. The numbers are stored.</summary>
public enum ChargeType
{
    Reserved = 1,
    AdHoc = 2,
    NoShow = 3,
    Penalty = 4,
    Rebate = 5,
    Payment = 6,
}

/// <summary>The state of a charge, as the session list names it. The numbers are stored.
/// </summary>
public enum ChargeState
{
    Charging = 1,
    Ended,
    Held,
    Issued,
    Accepted,
    Settled,
    Disputed,
    Credited,
    Own,
    Free,
    WrittenOff,
}

/// <summary>
/// The facts of a session or a fee, from whichever record has them. <see cref="ChargeAmounts"/>
/// decides from these who owes what.
/// </summary>
/// <param name="Id">The ID of its CDR or leg, or else of the CPO's record.</param>
/// <param name="Type">A kind of session or fee.</param>
/// <param name="Status">Its state.</param>
/// <param name="Emsp">The member that authorized it. For a roaming partner, that is the CPO.
/// </param>
/// <param name="Evse">The EVSE.</param>
/// <param name="StartedAt">The start of the session or of the reservation.</param>
/// <param name="At">The end, or the time of the latest reading.</param>
/// <param name="EnergyWh">The delivered energy.</param>
/// <param name="Remaining">The list price with tax, after all credits; null without one.</param>
public sealed record CompanyCharge(
    string Id, ChargeType Type, ChargeState Status, CompanyId? Emsp, EvseId Evse,
    Timestamp StartedAt, Timestamp At, long EnergyWh, Money? Remaining)
{
    /// <summary>The reservation, or the leg of the voucher.</summary>
    public LegId? Leg { get; init; }

    /// <summary>The list price before a credit or a write-off; null if there was none.</summary>
    public Money? Original { get; init; }

    /// <summary>The tax in the remaining amount that the eMSP accounts for itself.</summary>
    public Money? ReverseChargedTax { get; init; }

    /// <summary>The credits outside the ledger, in minor units.</summary>
    public long Adjusted { get; init; }

    /// <summary>When the ledger recorded it; null if it is not there.</summary>
    public Timestamp? RecordedAt { get; init; }

    /// <summary>The period that netted it, or its first part.</summary>
    public int? Period { get; init; }

    /// <summary>The period that will net it, if the ledger has named one.</summary>
    public int? DueIn { get; init; }

    /// <summary>The whole list price by tax rate; empty if the rates are unknown.</summary>
    public ImmutableArray<TaxPart> List { get; init; } = [];

    /// <summary>The eMSP outside the network that pays.</summary>
    public CompanyId? Partner { get; init; }

    public bool IsPartnerReverseCharged { get; init; }

    /// <summary>The price under a plan or a partner's contract, after all credits.</summary>
    public RetailPrice? Retail { get; init; }

    public string? Plan { get; init; }

    /// <summary>Whether a plan may have applied that this node has lost.</summary>
    public bool IsPlanMissing { get; init; }

    public bool IsSession => Type is ChargeType.Reserved or ChargeType.AdHoc;

    public bool IsEstimate => IsEstimated(Status);

    /// <summary>What one member owes the other.</summary>
    public Money? Owed => ReverseChargedTax is { } tax ? Remaining - tax : Remaining;

    public static bool IsEstimated(ChargeState state) =>
        state is ChargeState.Charging or ChargeState.Ended or ChargeState.Held;

    /// <param name="cdr">The CDR.</param>
    /// <param name="price">Its breakdown under an OCPI tariff.</param>
    /// <param name="dispute">Its dispute or credit.</param>
    /// <param name="isRevoked">A CDR that moves no money is revoked without a credit.</param>
    public static CompanyCharge Of(Cdr cdr, CdrPrice? price, Dispute? dispute, bool isRevoked)
    {
        ChargeState state = cdr.State switch
        {
            _ when cdr.Home == cdr.Owner => ChargeState.Own,
            CdrState.Accepted => ChargeState.Accepted,
            CdrState.Settled => ChargeState.Settled,
            CdrState.Credited => ChargeState.Credited,
            _ => ChargeState.Issued,
        };
        CompanyCharge charge = new(
            $"{cdr.Session}", cdr.Voucher is null ? ChargeType.Reserved : ChargeType.AdHoc, state,
            cdr.Home, cdr.Evse, cdr.Period.From, cdr.Period.Until, cdr.EnergyWh, cdr.DriverTotal)
        {
            Leg = cdr.Session.Leg,
            ReverseChargedTax = cdr.ReverseChargedTax,
            RecordedAt = cdr.IssuedAt,
            Period = cdr.SettledIn ?? dispute?.ChargedIn,
            DueIn = cdr.DueIn,

            // A driver pays tax also under reverse charge.
            List = TaxSplit.Of(
                cdr with { Total = cdr.DriverTotal, ReverseChargedTax = null }, price),
        };
        return dispute is null && isRevoked
            ? charge.Credit(Money.Zero(cdr.Total.Currency))
            : charge.After(dispute);
    }

    /// <param name="fee">The no-show fee or the penalty.</param>
    /// <param name="leg">Its reservation.</param>
    /// <param name="tariff">The reservation's OCPI tariff, which gives a fee its tax.</param>
    /// <param name="dispute">Its dispute or credit.</param>
    public static CompanyCharge Of(
        BrokenLeg fee, LegRequest leg, OcpiTariff? tariff, Dispute? dispute)
    {
        bool isNoShow = fee.Reason == BreakReason.NotUsed;
        CompanyCharge charge = new(
            $"{fee.Leg}", isNoShow ? ChargeType.NoShow : ChargeType.Penalty,
            fee.SettledIn is null ? ChargeState.Accepted : ChargeState.Settled, fee.Home, leg.Evse,
            leg.Window.From, fee.At, 0, fee.DriverTotal)
        {
            Leg = fee.Leg,
            ReverseChargedTax = fee.ReverseChargedTax,
            RecordedAt = fee.At,
            Period = fee.SettledIn ?? dispute?.ChargedIn,
            List = isNoShow && tariff is not null
                ? new RetailTariff(null, new(null, tariff)).Fee(leg, fee.DriverTotal).Parts
                : [],
        };
        return charge.After(dispute);
    }

    /// <summary>Reads the CPO's record of an ad hoc session.</summary>
    public static CompanyCharge Of(CpoSession session)
    {
        EvseId evse = session.Report.Evse;
        ChargeState state = session.State switch
        {
            CpoState.Charging when session.Report.Reason is null => ChargeState.Charging,
            CpoState.Held => ChargeState.Held,
            CpoState.Billed => ChargeState.Issued,
            CpoState.Recorded => session.Home == evse.Company ? ChargeState.Own : ChargeState.Free,
            CpoState.Revoking or CpoState.WrittenOff => ChargeState.WrittenOff,
            _ => ChargeState.Ended,
        };
        Money? price = session.CappedCost;
        bool isUnpaid = state is ChargeState.Free or ChargeState.WrittenOff;
        return new(
            $"{session.Id}", ChargeType.AdHoc, state, session.Home, evse, session.Start,
            session.Total.At, session.Total.EnergyWh,
            isUnpaid && price is { } waived ? waived with { Amount = 0 } : price)
        {
            Leg = session.Voucher?.Leg,
            Original = state == ChargeState.WrittenOff ? price : null,
        };
    }

    /// <summary>Applies the sum of the credits outside the ledger.</summary>
    public CompanyCharge Adjust(long credited)
    {
        CompanyCharge charge = this with { Adjusted = credited };
        return credited > 0 && Owed is { Amount: > 0 } owed
            ? charge.Credit(owed with { Amount = Math.Max(0, owed.Amount - credited) })
            : charge;
    }

    /// <summary>A dispute outranks the charge's own state, which stays settled once it is.
    /// </summary>
    private CompanyCharge After(Dispute? dispute) => dispute switch
    {
        { IsOpen: true, Lowered: { } owed } => Credit(owed) with { Status = ChargeState.Disputed },
        { IsOpen: true } => this with { Status = ChargeState.Disputed },
        { State: DisputeState.Credited } => Credit(dispute.Admitted),
        _ => this,
    };

    private CompanyCharge Credit(Money owed)
    {
        Money left = ReverseCharging.WithTax(owed, Owed!.Value, ReverseChargedTax);
        return this with
        {
            Status = ChargeState.Credited,
            Remaining = left,
            Original = Original ?? Remaining,
            ReverseChargedTax = ReverseChargedTax is null ? null : left - owed,
        };
    }
}
