using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Audit;

/// <summary>A claim that a period netted, and the entry that made it.</summary>
/// <param name="Claim">Who owes whom.</param>
/// <param name="Cdr">The charge; null for others.</param>
/// <param name="Broken">The leg that was not kept; null for others.</param>
/// <param name="Credit">The dispute that took a charge back; null for others.</param>
/// <param name="Index">The entry.</param>
/// <param name="Receipt">The entry under the mirror's checkpoint; null before it is made.</param>
public sealed record SettledClaim(
    Claim Claim, Cdr? Cdr, BrokenLeg? Broken, Dispute? Credit, long Index, TlogProof? Receipt);

/// <summary>What became of a payment.</summary>
/// <param name="Payment">As the period instructed it, or as it was when losses returned.</param>
/// <param name="ReportedAt">Entry of the payer's latest report; null if none stands.</param>
/// <param name="ConfirmedAt">Entry that confirmed it; null: not yet.</param>
/// <param name="WrittenOffAt">Entry in which a quorum wrote it off; null if none did.</param>
public sealed record SettledPayment(
    Payment Payment, long? ReportedAt, long? ConfirmedAt, long? WrittenOffAt = null);

/// <summary>A settlement as the log has it.</summary>
/// <param name="Report">What was checked, and what was wrong.</param>
/// <param name="Period">As it was closed; null when the log does not close it.</param>
/// <param name="ClosedAt">The entry that closed it.</param>
/// <param name="Claims">All that it netted, by who owes whom, then by entry.</param>
/// <param name="Payments">In their order.</param>
public sealed record SettlementReport(
    AuditReport Report,
    Period? Period,
    long ClosedAt,
    ImmutableArray<SettledClaim> Claims,
    ImmutableArray<SettledPayment> Payments);

/// <summary>
/// Finds everything that a settlement period netted, by running the log again up to its end: what
/// is told is what the rules made, and the sums are checked once more.
/// </summary>
public static class SettlementTrail
{
    /// <summary>Follows a period.</summary>
    /// <param name="mirror">The folder.</param>
    /// <param name="number">The period.</param>
    /// <param name="verify">Checks signatures; null: Ed25519.</param>
    /// <param name="progress">Told after each block.</param>
    public static SettlementReport Follow(
        MirrorFolder mirror,
        int number,
        VerifySignature? verify = null,
        IProgress<AuditProgress>? progress = null)
    {
        FindingList findings = new();
        Settlement? found = null;
        try
        {
            verify ??= Ed25519.Verify;
            MirrorHead head = MirrorHead.Read(mirror, null, verify);
            ChainReader chain = new(mirror, head, findings, progress);
            found = Find(chain, new Execution(head.Genesis, verify, findings), number);
            chain.Conclude();
            ChainFsck.CheckHead(chain, head, null, verify, findings);
            if (found?.Closed is null)
            {
                findings.Add(FindingClass.Missing, $"period {number} was not closed in this log");
            }
            else
            {
                found.Judge(new ReceiptMaker(mirror, head), findings);
            }
        }
        catch (MirrorException unreadable)
        {
            findings.Add(unreadable.Class, unreadable.Message);
        }

        return new SettlementReport(
            findings.ToReport(),
            found?.Closed,
            found?.ClosedAt ?? 0,
            found?.Claims ?? [],
            found?.Payments ?? []);
    }

    private static Settlement Find(ChainReader chain, Execution execution, int number)
    {
        Settlement found = new(number);
        foreach (LogBlock block in chain.Blocks())
        {
            if (found.Closed is null && !execution.HasStopped)
            {
                execution.Run(block);
                found.TakeArchived(execution.Last);
                found.Take(block, execution.State);
            }
            else if (block.IsWhole)
            {
                found.TakePayments(block);
            }
        }

        return found;
    }

    /// <summary>What is known of the period so far.</summary>
    private sealed class Settlement(int number)
    {
        private readonly Dictionary<string, long> _places = new(StringComparer.Ordinal);
        private readonly SortedDictionary<int, SettledPayment> _payments = [];

        /// <summary>The archived records that the period may net.</summary>
        private readonly Dictionary<TripId, ArchivedRecord> _archived = [];

        public Period? Closed { get; private set; }

        public long ClosedAt { get; private set; }

        public ImmutableArray<SettledClaim> Claims { get; private set; } = [];

        public ImmutableArray<SettledPayment> Payments => [.. _payments.Values];

        /// <summary>Remembers what claims the block made, and whether it closed the period.
        /// </summary>
        public void TakeArchived(AppliedBlock? block)
        {
            foreach (ChargeId changed in block?.Charges ?? [])
            {
                _archived.Remove(changed.Leg.Trip);
            }

            foreach (ArchivedRecord record in block?.Retired.Archived ?? [])
            {
                if (record.OpenPeriod >= number)
                {
                    _archived[record.Id] = record;
                }
            }
        }

        public void Take(LogBlock block, LedgerState state)
        {
            for (int i = 0; i < block.Entries.Length; i++)
            {
                foreach (Effect effect in Entry.EffectsOf(block.Entries[i]))
                {
                    switch (effect)
                    {
                        case CdrIssued issued:
                            _places[issued.Cdr.Session.ToString()] = block.FirstIndex + i;
                            break;
                        case LegBroken ended:
                            _places[ended.Broken.Leg.ToString()] = block.FirstIndex + i;
                            break;
                        case DisputeEnded ended:
                            _places[CreditOf(ended.Session)] = block.FirstIndex + i;
                            break;
                        case DisputeWaits { State: DisputeState.AwaitsOwner } opened:
                            _places[CreditOf(opened.Session)] = block.FirstIndex + i;
                            break;
                        case PeriodClosed closed when closed.Period.Number == number:
                            (Closed, ClosedAt) = (closed.Period, block.FirstIndex + i);
                            break;
                        default:
                            // It makes no claim.
                            break;
                    }
                }
            }

            if (Closed is { } period)
            {
                Claims = Netted(state);
                foreach (Payment each in period.Payments)
                {
                    _payments[each.Number] = new SettledPayment(each, null, null);
                }

                TakePayments(block);
            }
        }

        /// <summary>Remembers who said what of the payments.</summary>
        public void TakePayments(LogBlock block)
        {
            for (int i = 0; i < block.Entries.Length && _payments.Count > 0; i++)
            {
                foreach (Payment each in
                    Entry.EffectsOf(block.Entries[i]).SelectMany(ChangedPayments))
                {
                    _payments[each.Number] =
                        _payments.TryGetValue(each.Number, out SettledPayment? known)
                            ? known with { Payment = each }
                            : new SettledPayment(each, null, null);
                }

                TakeEnds(block.Entries[i], block.FirstIndex + i);
                if (block.Entries[i] is not TransactionEntry { Outcome.IsApplied: true })
                {
                    continue;
                }

                Body? body = block.Transactions[i]?.Content.Body;
                if (body is ReportPayment said && said.Period == number)
                {
                    _payments[said.Number] =
                        _payments[said.Number] with { ReportedAt = block.FirstIndex + i };
                }
                else if (body is WithdrawPaymentReport undone && undone.Period == number)
                {
                    _payments[undone.Number] = _payments[undone.Number] with { ReportedAt = null };
                }
            }
        }

        private IEnumerable<Payment> ChangedPayments(Effect effect) => effect switch
        {
            LossesReturned each when each.Period == number => each.Payments,
            PaymentSetOff each when each.Period == number => each.Payments,
            _ => [],
        };

        /// <summary>Notes the payments that an entry confirmed or wrote off.</summary>
        private void TakeEnds(Entry entry, long index)
        {
            foreach (Effect effect in Entry.EffectsOf(entry))
            {
                switch (effect)
                {
                    case PaymentConfirmed end when end.Period == number:
                        _payments[end.Number] = _payments[end.Number] with { ConfirmedAt = index };
                        break;
                    case PaymentWrittenOff end when end.Period == number:
                        _payments[end.Number] = _payments[end.Number] with { WrittenOffAt = index };
                        break;
                    default:
                        // It ends no payment of this period.
                        break;
                }
            }
        }

        /// <summary>Every claim is in the log, and together they are the positions.</summary>
        public void Judge(ReceiptMaker receipts, FindingList findings)
        {
            Claims =
            [
                .. Claims.Select(each => each with
                {
                    Receipt = receipts.Of(each.Index, receipts.Entry(each.Index)),
                }),
            ];
            foreach (SettledClaim each in Claims.Where(each => !receipts.IsIncluded(each.Receipt!)))
            {
                findings.Add(new Finding(
                    FindingClass.Inclusion, "the entry is not included in the checkpoint's tree",
                    Index: each.Index));
            }

            if (!Netting.Positions(Netting.WithPosition(Closed!, Claims.Select(each => each.Claim)))
                .SequenceEqual(Closed!.Positions))
            {
                findings.Add(
                    FindingClass.Rules,
                    $"the positions of period {number} do not match its claims");
            }

            findings.Count("claims", Claims.Length, "entries");
        }

        /// <summary>A session may have a CDR and a credit, each made by an entry of its own.
        /// </summary>
        private static string CreditOf(ChargeId charge) => $"credit of {charge}";

        private ImmutableArray<SettledClaim> Netted(LedgerState state)
        {
            ArchivedRecord[] archived =
                [.. _archived.Values.Select(each => each.StandingIn(state.OpenPeriodNumber))];
            IEnumerable<SettledClaim> cdrs =
                from each in state.Cdrs.Values.Select(state.Standing)
                    .Concat(archived.SelectMany(x => x.Cdrs))
                where each.SettledIn == number
                select new SettledClaim(
                    new Claim(each.Home, each.Owner, each.Total), each, null, null,
                    _places[each.Session.ToString()], null);
            IEnumerable<SettledClaim> broken =
                from each in state.Of(Tables.BrokenLegs).Values
                    .Concat(archived.SelectMany(x => x.Broken))
                where each.SettledIn == number
                select new SettledClaim(
                    each.Claim, null, each, null, _places[each.Leg.ToString()], null);
            IEnumerable<SettledClaim> credits =
                from each in state.Of(Tables.Disputes).Values
                    .Concat(archived.SelectMany(x => x.Disputes)).SelectMany(x => x.Parts())
                where each.SettledIn == number
                select new SettledClaim(
                    each.Claim, null, null, each, _places[CreditOf(each.Session)], null);
            return
            [
                .. cdrs.Concat(broken).Concat(credits)
                    .OrderBy(each => each.Claim.Debtor).ThenBy(each => each.Claim.Creditor)
                    .ThenBy(each => each.Claim.Amount.Currency).ThenBy(each => each.Index),
            ];
        }
    }
}
