using Tomada.Charging;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Lists the transactions that make the ledger match the plan of one location. They come in three
/// steps, and each step needs the state after the one before.
/// </summary>
internal sealed class SiteChanges(SitePlan plan, OcpiConnection connection, FaultWatch faults)
{
    private const int UidsListedMax = 3;

    private string? _failure;

    public SitePlan Plan => plan;

    /// <summary>Whether the location belongs on the ledger.</summary>
    public bool IsLive { get; } = plan.IsPublic && connection.IsOn(SiteSettings.Publish)
        && connection.State != ConnectionState.Removing;

    /// <summary>Whether a transaction failed, so that the location must be tried again.</summary>
    public bool HasFailed => RetryIn is not null;

    /// <summary>The time until the first failed transaction can be sent again.</summary>
    public TimeSpan? RetryIn { get; private set; }

    /// <summary>The submitter's keys of the failed transactions.</summary>
    public List<string> FailedKeys { get; } = [];

    public static bool IsUnused(LedgerState state, TariffId tariff) =>
        state.TariffHashes.ContainsKey(tariff)
        && !state.Of(Tables.TariffEvses).ContainsKey(tariff);

    /// <summary>Notes a result. A transaction that must still wait keeps its earlier one.</summary>
    public void Note(string key, SubmitResult result)
    {
        Outcome? outcome = result.End.Outcome;
        if (outcome is not { IsApplied: true })
        {
            FailedKeys.Add(key);
            RetryIn = RetryIn < result.RetryIn ? RetryIn : result.RetryIn;
            _failure ??= outcome is null ? null : ReasonMessages.Of(outcome);
        }
    }

    public IEnumerable<Body> TariffsAndLocation(LedgerState state) =>
        plan.First.Where(body => IsLive && RecordChange.Of(state, body).IsNeeded);

    public IEnumerable<Body> Evses(LedgerState state)
    {
        foreach (EvseRow row in plan.Rows.Where(each => !HasStation(state, each)))
        {
            EvseId id = row.Evse.Id;
            PutEvse? published = FindActive(state, id)?.Published;
            if (IsLive && row.Status.Exists())
            {
                if (!HasFailed && plan.Evses.TryGetValue(id, out PutEvse? wanted)
                    && new RecordChange(wanted, published).IsNeeded)
                {
                    yield return wanted;
                }
            }
            else if (published is not null && MayWithdraw(published))
            {
                yield return new WithdrawEvse(id);
            }
        }
    }

    public IEnumerable<Body> Offers(LedgerState state, Timestamp now)
    {
        LocationId location = plan.Location.Id;
        if (state.Locations.ContainsKey(location) && !(IsLive && plan.Evses.Count > 0)
            && !state.Of(Tables.SiteEvses).ContainsKey(location))
        {
            yield return new WithdrawLocation(location);
        }

        // After a timeout, the ledger may still have an old price.
        bool isDecided = !HasFailed || _failure is not null;
        foreach (EvseRow row in plan.Rows.Where(x => IsLive && isDecided && x.Status.Exists()))
        {
            EvseId id = row.Evse.Id;
            if (FindActive(state, id) is not { Published.IsAtBackend: true } evse
                || IsClosedByStaff(state, evse, now))
            {
                continue;
            }

            bool isDown = evse.Availability != Availability.Available
                && (FaultTimer.Classify(row.Status.ToStation(), Capabilities.Backend)
                    ?? evse.Availability == Availability.OutOfOrder);
            Availability wanted =
                faults.IsFaulted(id, isDown) || !plan.Evses.ContainsKey(id) || _failure is not null
                    ? Availability.OutOfOrder
                    : Availability.Available;
            if (wanted != evse.Availability
                || evse.AvailableUntil < now.Plus(SiteLimits.OfferLife / 2))
            {
                yield return new SetEvseAvailability(
                    id, wanted, now.Plus(SiteLimits.OfferLife), evse.Reservable);
            }
        }
    }

    /// <summary>Describes what is left out, and why; null if nothing is.</summary>
    public OcpiProblem? FindProblem(LedgerState state)
    {
        List<EvseRow> existing = plan.Rows.FindAll(each => plan.IsPublic && each.Status.Exists());
        List<string> reasons = [.. plan.Reasons];
        if (existing.Find(each => HasStation(state, each)) is { } taken)
        {
            reasons.Add($"A charging station of this node has taken over {taken.Evse.Id}");
        }

        if (_failure is not null)
        {
            reasons.Add($"The ledger rejected a transaction: {_failure.TrimEnd('.')}");
        }

        if (reasons.Count == 0)
        {
            return null;
        }

        string[] left = [.. existing.Where(each => !plan.Evses.ContainsKey(each.Evse.Id))
            .Select(each => each.Evse.Uid)];
        string summary = left.Length == 0
            ? "is not offered in full"
            : $"has {left.Length} EVSE(s) off the offer, such as "
                + string.Join(", ", left.Take(UidsListedMax));
        BackendKey key = plan.Location.Key;
        return new OcpiProblem(
            key.Connection, SiteProblems.Location, key.ToString(),
            $"Location {key.Id} {summary}. {string.Join(". ", reasons)}.")
        {
            Group = reasons[0],
        };
    }

    /// <summary>A new EVSE is inoperative too, but only until the time of its block.</summary>
    private static bool IsClosedByStaff(LedgerState state, Evse evse, Timestamp now) =>
        evse.Availability == Availability.Inoperative
        && evse.AvailableUntil > state.Time && evse.AvailableUntil > now;

    /// <summary>A dry run must not withdraw the EVSEs that were imported earlier.</summary>
    private bool MayWithdraw(PutEvse published) =>
        published.IsAtBackend || (connection.IsOn(SiteSettings.Publish)
            && connection.State != ConnectionState.Removing);

    private static Evse? FindActive(LedgerState state, EvseId id) =>
        state.Evses.GetValueOrDefault(id) is { IsWithdrawn: false } evse ? evse : null;

    private static bool HasStation(LedgerState state, EvseRow row) =>
        FindActive(state, row.Evse.Id) is { } evse && SiteNames.HasStation(evse.Published);
}
