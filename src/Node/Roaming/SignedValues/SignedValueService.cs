using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>What the eMSP does with a CDR because of its signed values.</summary>
/// <param name="IsPending">Whether the values are still being fetched.</param>
/// <param name="Dispute">The dispute to submit, if the values do not prove the energy.</param>
internal readonly record struct SignedReview(bool IsPending = false, DisputeCdr? Dispute = null);

/// <summary>
/// Keeps and verifies signed meter values, as CPO and as eMSP. The eMSP fetches the values of each
/// CDR that has a hash. So the ledger records what is still to be fetched after a restart, and no
/// member can fill another member's disk without issuing CDRs. Any thread may call it.
/// </summary>
internal sealed partial class SignedValueService
{
    private readonly HandlerLedger _ledger;
    private readonly IPeerCalls _calls;
    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private readonly Lock _saving = new();

    /// <summary>The sessions in <see cref="_queues"/>, with the time since when.</summary>
    private readonly ConcurrentDictionary<SessionId, DateTimeOffset> _wanted = [];
    private readonly ConcurrentDictionary<CompanyId, ConcurrentQueue<Cdr>> _queues = [];

    public SignedValueService(
        SignedValueStore store, HandlerLedger ledger, IPeerCalls calls, TimeProvider wall,
        ILogger logger)
    {
        (Store, _ledger, _calls, _wall, _logger) = (store, ledger, calls, wall, logger);
        calls.Handle(FetchSignedCall.Call, (caller, call, _) => Task.FromResult(
            new FetchSignedResult(
                store.Find(call.Session) is { } kept && kept.Home == caller ? kept.Bundle : null)));
    }

    public SignedValueStore Store { get; }

    /// <summary>Verifies the values of a session at an own EVSE, without storing them.</summary>
    public SignedVerdict Check(EvseId evse, long energyWh, ImmutableArray<SignedValue> values) =>
        SignedValueCheck.Of(WithKey(evse, values), PublishedKey(evse), energyWh);

    /// <summary>Verifies and stores the values of a session at an own EVSE.</summary>
    /// <returns>The salted hash for the ledger, which is the same for a repeated call. Null if
    /// there are no values.</returns>
    public Digest? Keep(
        SessionId session, CompanyId home, EvseId evse, long energyWh,
        ImmutableArray<SignedValue> values)
    {
        if (values.IsDefaultOrEmpty)
        {
            return null;
        }

        // A station can sign an end below its start. The ledger rejects that end.
        energyWh = Math.Max(0, energyWh);
        lock (_saving)
        {
            // The first hash may be on the ledger already, so the first values stay.
            SignedSession? known = Store.Find(session);
            SignedBundle bundle = known?.Bundle ?? new SignedBundle(
                session, new Digest(RandomNumberGenerator.GetBytes(Digest.Size)),
                WithKey(evse, values));
            if (known?.Bundle is null || known.EnergyWh != energyWh)
            {
                SignedVerdict verdict =
                    SignedValueCheck.Of(bundle.Values, PublishedKey(evse), energyWh);
                Save(new SignedSession(session, home, evse, energyWh, verdict, bundle));
            }

            return bundle.Hash;
        }
    }

    /// <summary>Decides about a CDR that the company owes. It does not wait for the CPO.</summary>
    public SignedReview Review(LedgerState state, Cdr cdr)
    {
        if (cdr.SignedData is null || cdr.Evse.Company == _ledger.Self)
        {
            return default;
        }

        if (_wanted.ContainsKey(cdr.Session))
        {
            return new SignedReview(IsPending: true);
        }

        if (Store.Find(cdr.Session) is { } kept)
        {
            return new SignedReview(Dispute: DisputeOf(state, cdr, kept.Verdict));
        }

        if (_wanted.TryAdd(cdr.Session, _wall.GetUtcNow()))
        {
            _queues.GetOrAdd(cdr.Evse.Company, _ => []).Enqueue(cdr);
        }

        return new SignedReview(IsPending: true);
    }

    /// <summary>Fetches the wanted values, and deletes expired ones.</summary>
    public async Task WorkAsync(CancellationToken ct)
    {
        await Task.WhenAll(_queues.Values.Select(queue => DrainAsync(queue, ct)));
        Store.Prune(_wall.GetUtcNow() - SignedValueLimits.Retention);
    }

    /// <summary>Fetches, verifies and stores a CDR's values. False if the CPO did not respond.
    /// </summary>
    public async Task<bool> FetchAsync(Cdr cdr, CancellationToken ct)
    {
        FetchSignedResult? result = await _calls.CallAsync(
            cdr.Evse.Company, FetchSignedCall.Call, new FetchSignedCall(cdr.Session),
            SignedValueLimits.FetchTimeout, ct);
        if (result is null)
        {
            return false;
        }

        if (result.Bundle is not { } bundle
            || bundle.Hash != cdr.SignedData || bundle.Session != cdr.Session)
        {
            SaveMissing(cdr, "The CPO does not have the signed values that its CDR refers to.");
            return true;
        }

        SignedVerdict verdict =
            SignedValueCheck.Of(bundle.Values, PublishedKey(cdr.Evse), cdr.EnergyWh);
        lock (_saving)
        {
            // A revoked session is reported again with the same leg.
            if (verdict.SignedWh is not null
                && SignedValueCheck.FingerprintOf(bundle.Values) is { } fingerprint
                && Store.UsersOf(fingerprint).Any(other => other.Leg != cdr.Session.Leg))
            {
                verdict = new(
                    SignedStatus.Invalid, "The same signed values were billed in another session.");
            }

            Save(new SignedSession(cdr.Session, cdr.Home, cdr.Evse, cdr.EnergyWh, verdict, bundle));
        }

        return true;
    }

    private static DisputeCdr? DisputeOf(LedgerState state, Cdr cdr, SignedVerdict verdict)
    {
        // A CDR with less than the signed energy costs the eMSP nothing.
        if (verdict.Failure is null || verdict.SignedWh >= cdr.EnergyWh)
        {
            return null;
        }

        Money admitted = verdict.SignedWh is { } signedWh
            ? EnergyCheck.CostOf(state, cdr, signedWh)
            : new Money(0, cdr.Total.Currency);
        return admitted.Amount < cdr.Total.Amount
            ? new DisputeCdr(
                cdr.Session, DisputeReason.LessEnergy, SignedValueEvidence.Of(cdr.Session),
                admitted)
            : null;
    }

    private async Task DrainAsync(ConcurrentQueue<Cdr> queue, CancellationToken ct)
    {
        for (int i = 0; i < SignedValueLimits.FetchesPerRoundMax; i++)
        {
            if (!queue.TryDequeue(out Cdr? cdr))
            {
                return;
            }

            if (await FetchAsync(cdr, ct))
            {
                _wanted.TryRemove(cdr.Session, out _);
                continue;
            }

            if (IsOverdue(cdr))
            {
                SaveMissing(cdr, "The CPO did not deliver the signed values in time.");
                _wanted.TryRemove(cdr.Session, out _);
            }
            else
            {
                queue.Enqueue(cdr);
            }

            // The CPO is unreachable, so its other sessions wait for the next round.
            return;
        }
    }

    private bool IsOverdue(Cdr cdr)
    {
        long allowedMs = Math.Min(
            (long)SignedValueLimits.DeliveryMax.TotalMilliseconds,
            _ledger.State().Rules.AcceptanceMs / 2);
        return _ledger.Now().UnixMs - cdr.IssuedAt.UnixMs > allowedMs
            && _wall.GetUtcNow() - _wanted[cdr.Session] >= SignedValueLimits.TryingMin;
    }

    private void SaveMissing(Cdr cdr, string why) => Save(new SignedSession(
        cdr.Session, cdr.Home, cdr.Evse, cdr.EnergyWh, new(SignedStatus.Missing, why), null));

    private void Save(SignedSession session)
    {
        Store.Save(session, _wall.GetUtcNow());
        if (session.Verdict.Failure is { } why)
        {
            LogFailed(_logger, session.Session, session.Evse, why);
        }
    }

    private Digest? PublishedKey(EvseId evse) =>
        _ledger.State().Evses.GetValueOrDefault(evse)?.Published.MeterKey;

    /// <summary>Adds the key that the operator stored, for a station that does not send it.
    /// </summary>
    private ImmutableArray<SignedValue> WithKey(EvseId evse, ImmutableArray<SignedValue> values) =>
        !values.IsEmpty && PublishedKey(evse) is { } hash
        && !SignedValueCheck.KeysOf(values).Any() && Store.FindKey(hash) is { } key
            ? [.. values.Select(each => each with { PublicKey = key.ToString() })]
            : values;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The signed meter values of session {Session} at EVSE {Evse} failed the check. "
            + "{Why} See 'tomada meter show'")]
    private static partial void LogFailed(
        ILogger logger, SessionId session, EvseId evse, string why);
}
