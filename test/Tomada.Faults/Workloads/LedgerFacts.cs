using System.Collections.Immutable;
using Tomada.Audit;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Faults.Workloads;

/// <summary>A trip as the log has it.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="Mark">The energy of its first leg, which identifies the driver's request.</param>
/// <param name="Stops">Its legs.</param>
public sealed record LoggedTrip(TripId Id, CompanyId Home, long Mark, ImmutableArray<Stop> Stops)
{
    public bool WasConfirmed { get; init; }

    /// <summary>Whether its eMSP submitted a cancellation that was applied.</summary>
    public bool HasCancellation { get; init; }

    /// <summary>Whether a CPO failed to honor one of its legs.</summary>
    public bool IsBroken { get; init; }

    public TripState? End { get; init; }
}

/// <summary>A CDR as the log has it.</summary>
public sealed record LoggedCdr(
    SessionId Session, CompanyId Home, EvseId Evse, bool IsAdHoc, long EnergyWh, long Cents)
{
    /// <summary>The period that nets it; null until it is accepted.</summary>
    public int? DueIn { get; init; }
}

/// <summary>The parts of the log that the checker needs. It keeps no transaction bodies.</summary>
public sealed class LedgerFacts
{
    public long Height { get; private set; }

    /// <summary>The number of entries that were read.</summary>
    public long Size { get; private set; }

    public Dictionary<string, LogPlace> Transactions { get; } = [];

    public Dictionary<TripId, LoggedTrip> Trips { get; } = [];

    public Dictionary<SessionId, LoggedCdr> Cdrs { get; } = [];

    /// <summary>The closed periods.</summary>
    public SortedDictionary<int, Period> Periods { get; } = [];

    public HashSet<(int Period, int Number)> ConfirmedPayments { get; } = [];

    /// <summary>Entries that no correct run contains.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>Reads the entries that a mirror has gained since the last call.</summary>
    public void Read(MirrorFolder mirror)
    {
        long size = MirrorHead.Read(mirror, null, Audit.Ed25519.Verify).Head.Size;
        while (Size < size)
        {
            TileId tile = TileId.At(TileId.Entries, Size / TileId.WidthMax, size)!.Value;
            if (!EntryBundle.TryParse(
                tile, MirrorFolder.Read(mirror.FileOf(tile)), out var entries, out string? why))
            {
                throw new MirrorException(why);
            }

            foreach (ReadOnlyMemory<byte> entry in entries[(int)(Size % TileId.WidthMax)..])
            {
                Add(Entry.Codec.Decode(entry));
                Size++;
            }
        }
    }

    /// <summary>Notes an effect of a transaction or a rule.</summary>
    public void Add(Effect effect)
    {
        switch (effect)
        {
            case TripConfirmed confirmed:
                Trips[confirmed.Trip] = Trips[confirmed.Trip] with { WasConfirmed = true };
                break;
            case TripEnded ended:
                Trips[ended.Trip] = Trips[ended.Trip] with { End = ended.End };
                break;
            case LegBroken { Broken.Leg.Trip: var trip }:
                Trips[trip] = Trips[trip] with { IsBroken = true };
                break;
            case CdrIssued { Cdr: var cdr } when !Cdrs.TryAdd(cdr.Session, new LoggedCdr(
                cdr.Session, cdr.Home, cdr.Evse, cdr.Voucher is not null, cdr.EnergyWh,
                cdr.Total.Amount)):
                Problems.Add($"Session {cdr.Session} has two CDRs.");
                break;
            case CdrAccepted accepted:
                Cdrs[accepted.Session] = Cdrs[accepted.Session] with
                {
                    DueIn = accepted.DueIn ?? Periods.Count + 1,
                };
                break;
            case PeriodClosed closed:
                Periods[closed.Period.Number] = closed.Period;
                break;
            case PaymentConfirmed paid:
                ConfirmedPayments.Add((paid.Period, paid.Number));
                break;
            case EquivocationProven or WorkParked or DisputeWaits or ChargeRevoked:
                Problems.Add($"Block {Height + 1} contains {effect}.");
                break;
            default:
                break;
        }
    }

    private void Add(Entry entry)
    {
        ImmutableArray<Effect> effects = [];
        switch (entry)
        {
            case Seal seal:
                Height = seal.Height;
                break;
            case RuleEntry rule:
                effects = rule.Effects;
                break;
            case TransactionEntry logged
                when SignedTransaction.TryDecode(logged.Transaction, out var signed, out _):
                Add(signed!, logged.Outcome.IsApplied);
                effects = logged.Effects;
                break;
            default:
                Problems.Add($"Entry {Size} cannot be read.");
                break;
        }

        foreach (Effect each in effects)
        {
            Add(each);
        }
    }

    private void Add(SignedTransaction signed, bool isApplied)
    {
        if (!Transactions.TryAdd($"{signed.Id}", new LogPlace(Height + 1, Size, isApplied)))
        {
            Problems.Add($"Transaction {signed.Id} is in the log twice.");
        }

        if (isApplied && signed.Content.Body is ProposeTrip proposal)
        {
            TripId id = new(signed.Id.Digest);
            Trips[id] = new LoggedTrip(
                id, signed.Content.Company, proposal.Legs[0].EnergyWh,
                [.. proposal.Legs.Select(each => new Stop(each.Evse, each.Window))]);
        }
        else if (isApplied && signed.Content.Body is CancelTrip cancel)
        {
            Trips[cancel.Trip] = Trips[cancel.Trip] with { HasCancellation = true };
        }
    }
}
