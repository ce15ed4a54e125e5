using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Cdrs;

/// <summary>
/// Handles the CDRs that the company owes as eMSP. It disputes a CDR whose energy the EVSE could
/// not have delivered, or that its signed meter values contradict. It acknowledges every other one,
/// computes its price again, and accepts it if the price is the same. A CDR with another price is
/// left for a person. So is one above the company's ceiling, one that overlaps an earlier CDR of
/// its EVSE, and an ad hoc CDR that does not match the session as this node saw it. A CDR at ten
/// times the usual price is left too, but is disputed before the ledger would accept it.
/// </summary>
internal sealed partial class ClearingHandler(
    HandlerLedger ledger, ILogger logger, EmspService? emsp = null,
    SignedValueService? signed = null)
{
    private readonly Lock _gate = new();
    private readonly Wakeup _wakeup = new();
    private readonly LedgerSubmitter _submitter = new(ledger);
    private readonly List<Task> _sending = [];
    private readonly SortedSet<SessionId> _open = [];

    /// <summary>The last submission for each open CDR, and the CDR as it was then.</summary>
    private readonly Dictionary<SessionId, (Cdr Cdr, string Key)> _submitted = [];

    /// <summary>
    /// The power of each EVSE when its session started, so that the CPO cannot raise it afterwards.
    /// After a restart, the power that is published by then counts.
    /// </summary>
    private readonly SortedDictionary<SessionId, int> _powerW = [];

    /// <summary>The overpriced CDRs, by the time until which they wait for staff.</summary>
    private readonly SortedSet<(Timestamp Until, SessionId Session)> _overpriced = [];

    private readonly UsualPrices _usual = new();

    private Overlaps _overlaps = new([]);

    public void AddWorkers(Supervisor tasks)
    {
        LedgerFollower follower = new(
            ledger, state => Note(() => Start(state)), block => Note(() => On(block)));
        tasks.Add(Worker.Loop("blocks for CDRs", follower.RunAsync, follower.CheckCaughtUp));
        tasks.Add(new Worker("CDR acceptance", StepAsync) { Wakeup = _wakeup });
        tasks.AddQueue("responses to CDRs", () => _submitter.IsIdle);
    }

    /// <summary>Takes up a state whose blocks were not seen.</summary>
    public void Start(LedgerState state)
    {
        _overlaps = new Overlaps(state.Cdrs.Values);
        _open.UnionWith(state.Cdrs.Values.Where(IsOpen).Select(cdr => cdr.Session));
        _open.UnionWith(_powerW.Keys.Where(session => !IsActive(state, session)));
        foreach (Session session in state.Sessions.Values.Where(each => IsActive(state, each.Id)))
        {
            RememberPower(state, session.Id);
        }
    }

    public void On(AppliedBlock block)
    {
        foreach (Effect effect in HandlerLedger.EffectsOf(block))
        {
            switch (effect)
            {
                case SessionStarted started:
                    RememberPower(block.After, started.Session);
                    break;
                case CdrIssued issued:
                    _overlaps.Add(block.After, issued.Cdr);
                    _open.UnionWith(IsOpen(issued.Cdr) ? [issued.Cdr.Session] : []);
                    break;
                case LegEnded ended:
                    // Work forgets the sessions without an open CDR, such as failed attempts.
                    _open.UnionWith(Enumerable.Range(1, SessionId.AttemptMax)
                        .Select(attempt => new SessionId(ended.Leg, attempt))
                        .Where(_powerW.ContainsKey));
                    break;
                default:
                    // It concerns no CDR of this company.
                    break;
            }
        }
    }

    /// <summary>Submits the next step for each open CDR, without waiting for a block.</summary>
    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        bool? hasGaps = null;
        while (_overpriced.Count > 0 && _overpriced.Min.Until <= ledger.Now())
        {
            _open.Add(_overpriced.Min.Session);
            _overpriced.Remove(_overpriced.Min);
        }

        foreach (SessionId session in _open.ToArray())
        {
            Cdr? cdr = state.Cdrs.GetValueOrDefault(session) is { } found && IsOpen(found)
                ? found
                : null;

            // Deciding reads the disk, and this runs after every block.
            if (_submitted.TryGetValue(session, out var last) && ReferenceEquals(last.Cdr, cdr)
                && (_submitter.IsRunning(last.Key) || _submitter.IsPaused(last.Key)))
            {
                continue;
            }

            // An overlapping CDR may be in a batch that the node is still fetching.
            if (cdr?.State == CdrState.Acknowledged && (hasGaps ??= ledger.Archive.HasGaps(state)))
            {
                continue;
            }

            SignedReview review = cdr is null ? default : signed?.Review(state, cdr) ?? default;
            if (review.IsPending)
            {
                continue;
            }

            Body? next = cdr is null ? null : NextStep(state, cdr, review.Dispute);
            if (next is null)
            {
                _open.Remove(session);
                _powerW.Remove(session);
                _submitted.Remove(session);
                continue;
            }

            string key = $"{next.Kind} {session}";

            // The service of signed values logs its own disputes.
            if (next is DisputeCdr { Reason: not DisputeReason.WrongPrice } dispute
                && dispute != review.Dispute
                && !_submitter.IsRunning(key) && !_submitter.IsPaused(key))
            {
                LogDisputed(logger, session, cdr!.Evse, cdr.EnergyWh, cdr.Period, dispute.Admitted);
            }

            _submitted[session] = (cdr!, key);
            _sending.Add(_submitter.SubmitAsync(key, next, ct));
        }
    }

    /// <summary>Returns the dispute that admits the least, or null if the CDR gives no reason.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="cdr">The CDR.</param>
    /// <param name="powerW">The EVSE's power at the start; 0 if it is not known.</param>
    /// <param name="bySignedValues">The dispute that its signed meter values support.</param>
    public static DisputeCdr? FindDispute(
        LedgerState state, Cdr cdr, int powerW, DisputeCdr? bySignedValues)
    {
        powerW = powerW > 0 ? powerW : EnergyCheck.PowerOf(state, cdr.Evse);
        DisputeCdr?[] disputes = [bySignedValues, EnergyCheck.DisputeOf(state, cdr, powerW)];
        return disputes.OfType<DisputeCdr>().MinBy(each => each.Admitted.Amount);
    }

    private void Note(Action change)
    {
        lock (_gate)
        {
            change();
            if (_open.Count > 0)
            {
                _wakeup.Set();
            }
        }
    }

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        // A submission throws only for a defect, which must stop the node.
        _sending.RemoveAll(each => each.IsCompletedSuccessfully);
        await (_sending.Find(each => each.IsFaulted) ?? Task.CompletedTask);
        lock (_gate)
        {
            Work(ct);

            // Signed values, archive batches and retries become ready without a block.
            return _open.Count + _overpriced.Count > 0
                ? Due.In(EmspLimits.ClearingInterval)
                : Due.WhenWoken;
        }
    }

    /// <summary>Returns what to submit for a CDR, or null if nothing is left to do.</summary>
    private Body? NextStep(LedgerState state, Cdr cdr, DisputeCdr? bySignedValues)
    {
        DriverSession? adHoc = cdr.Voucher is null ? null : emsp?.Find(cdr.Session.Leg);
        int powerW = adHoc?.PowerW ?? _powerW.GetValueOrDefault(cdr.Session);

        if (FindDispute(state, cdr, powerW, bySignedValues) is { } dispute)
        {
            bool isPossible =
                DisputeOffer.Stands(state, ledger.Self, cdr.Session, cdr.Total.Currency);
            return isPossible ? dispute : null;
        }

        if (cdr.State == CdrState.Issued)
        {
            return new AcknowledgeCdr(cdr.Session);
        }

        bool isApproved = adHoc is { AcceptedRequest: not null, Voucher.Voucher.Cap: var cap }
            && cdr.DriverTotal.Amount <= cap.Amount;
        if (!isApproved && FindFairTotal(state, cdr) is { } fair)
        {
            return HoldOverpriced(state, cdr, fair);
        }

        if (cdr.State != CdrState.Acknowledged)
        {
            return null;
        }

        string? why = WhyReview(state, cdr, adHoc) ?? WhyOverlaps(state, cdr)
            ?? (isApproved ? null : emsp?.Spending.WhyNotAccept(cdr));
        if (why is not null)
        {
            LogLeft(logger, cdr.Session, cdr.Owner, why);
            return null;
        }

        return new AcceptCdr(cdr.Session);
    }

    /// <summary>
    /// Returns the usual cost of an overpriced CDR, or null. A company's own limit for a kWh
    /// replaces this check, and so does an earlier dispute or credit.
    /// </summary>
    private Money? FindFairTotal(LedgerState state, Cdr cdr)
    {
        if (cdr.Owner == ledger.Self || state.Of(Tables.Disputes).ContainsKey(cdr.Session)
            || emsp?.Spending.AllowsPriceOf(state, cdr) == true)
        {
            return null;
        }

        Timestamp since = cdr.Period.From.Plus(-EmspLimits.EarlierPricesFor);
        return _usual.FindFairTotal(state, cdr, () => Offer.At(state, cdr.Evse)
            .SelectMany(offer => emsp?.Tariffs.ListSince(state, offer, since) ?? []));
    }

    /// <summary>
    /// Leaves a CDR to staff for three quarters of the time, so that an outage of the node loses
    /// nothing. After that, it returns the dispute that keeps the ledger from accepting the CDR.
    /// </summary>
    private DisputeCdr? HoldOverpriced(LedgerState state, Cdr cdr, Money fair)
    {
        if (Deadlines.Find(state, DeadlineKind.CdrSilence, $"{cdr.Session}") is { } deadline
            && new Timestamp(deadline.UnixMs - (state.Rules.AcceptanceMs / 4)) is var until
            && ledger.Now() < until)
        {
            _overpriced.Add((until, cdr.Session));
            LogLeft(
                logger, cdr.Session, cdr.Owner,
                $"it costs {cdr.Total}, and would cost {fair} at the network's usual price");
            return null;
        }

        // The facts are on the ledger, so there is no further evidence.
        DisputeCdr dispute = new(cdr.Session, DisputeReason.WrongPrice, Digest.Zero, fair);
        return DisputeOffer.Stands(state, ledger.Self, cdr.Session, fair.Currency)
            ? dispute
            : null;
    }

    private static string? WhyReview(LedgerState state, Cdr cdr, DriverSession? adHoc)
    {
        if (!CdrCheck.Recomputes(state, cdr))
        {
            return "its price does not follow from its tariff";
        }

        if (cdr.Voucher is null)
        {
            return null;
        }

        if (adHoc?.Voucher?.Voucher is not { } own)
        {
            return DriverSession.NoVoucher;
        }

        // Under a standing voucher, the ledger accepts any tariff that the CPO brings.
        bool isStanding = state.Of(Tables.Reports).GetValueOrDefault(cdr.Session)
            ?.Report.Voucher.Voucher.Standing is not null;
        bool isCovered =
            own.Tariffs.Contains(cdr.Tariff) && cdr.DriverTotal.Amount <= own.Cap.Amount;
        return adHoc.WhyReview(cdr.Evse, cdr.EnergyWh) ?? (isStanding && !isCovered
            ? "it uses the standing voucher for a tariff or an amount that the node did not sign"
            : null);
    }

    // Of two CDRs in one block, both are left.
    private string? WhyOverlaps(LedgerState state, Cdr cdr) =>
        cdr.Total.Amount > 0 && _overlaps.Find(state, cdr.Evse, cdr.Period, cdr.Session.Leg)
            .Concat(ArchivedOverlaps.Find(ledger, cdr.Evse, cdr.Period, cdr.Session.Leg))
            .FirstOrDefault(each => each.IssuedAt <= cdr.IssuedAt) is { } other
            ? $"it overlaps CDR {other.Session} at the same EVSE"
            : null;

    private void RememberPower(LedgerState state, SessionId id)
    {
        if (state.Sessions.TryGetValue(id, out Session? session) && session.Home == ledger.Self)
        {
            _powerW.TryAdd(id, EnergyCheck.PowerOf(state.Evses[session.Evse].Published));
        }
    }

    private static bool IsActive(LedgerState state, SessionId id) =>
        state.Sessions.GetValueOrDefault(id)?.State == SessionState.Active;

    // A CDR that its deadline accepted while the node was down has not been checked yet.
    private bool IsOpen(Cdr cdr) => cdr.Home == ledger.Self
        && (cdr.AcknowledgedAt is null || cdr.State == CdrState.Acknowledged);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Not accepting the CDR of session {Session} from {Owner}: {Why}. Review it, and "
            + "dispute it before its deadline with 'tomada company dispute-cdr'")]
    private static partial void LogLeft(
        ILogger logger, SessionId session, CompanyId owner, string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Disputing the CDR of session {Session}: EVSE {Evse} cannot deliver {EnergyWh} "
            + "Wh during {Period}. The dispute admits {Admitted}")]
    internal static partial void LogDisputed(
        ILogger logger, SessionId session, EvseId evse, long energyWh, TimeWindow period,
        Money admitted);
}
