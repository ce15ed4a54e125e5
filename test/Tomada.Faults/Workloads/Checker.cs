using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>
/// Compares the responses that clients got with the ledger. An accepted request must have taken
/// effect exactly once and as the response said. A rejected one must have had no effect. A request
/// without a response may have taken effect once. Nothing else may be on the ledger.
/// </summary>
public sealed class Checker
{
    private readonly LedgerFacts _ledger;
    private readonly IReadOnlyList<LossWindow> _losses;

    /// <param name="operations">The requests and their responses.</param>
    /// <param name="losses">The times of which companies lost their local data.</param>
    /// <param name="ledger">The log.</param>
    public Checker(
        IReadOnlyList<Operation> operations, IReadOnlyList<LossWindow> losses, LedgerFacts ledger)
    {
        (_ledger, _losses) = (ledger, losses);
        Problems.AddRange(ledger.Problems);
        Reservation[] reservations = [.. operations.OfType<Reservation>()];
        ILookup<TripId, Cancellation> cancellations =
            operations.OfType<Cancellation>().ToLookup(each => each.Trip);
        CheckSubmissions(operations.OfType<Submission>());
        CheckReservations(reservations);
        CheckCancellations(cancellations);
        CheckWindows(reservations, cancellations);
        CheckCharges([.. operations.OfType<Charge>()]);
    }

    /// <summary>The inconsistencies.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>The differences that a restore or an unplanned takeover may cause.</summary>
    public List<string> Excused { get; } = [];

    private void CheckSubmissions(IEnumerable<Submission> submissions)
    {
        foreach (Submission each in submissions.Where(each => each.Place is not null))
        {
            if (!_ledger.Transactions.TryGetValue(each.Id!, out LogPlace place))
            {
                Report(each, "The transaction is not in the log.");
            }
            else if (place != each.Place)
            {
                Report(each, $"The log has it at {place}.");
            }
        }
    }

    private void CheckReservations(Reservation[] reservations)
    {
        ILookup<(CompanyId, long), LoggedTrip> trips =
            _ledger.Trips.Values.ToLookup(each => (each.Home, each.Mark));
        foreach (Reservation each in reservations)
        {
            // An eMSP that lost its record of a request treats the retry as a new one.
            bool isForgotten = IsLost(each.Company, each, TimeSpan.Zero);
            LoggedTrip[] found = [.. trips[(each.Company, each.Mark)]];
            if (found.Length > 1)
            {
                Report(each, $"It became {found.Length} trips.", isForgotten);
            }

            if (found.Any(trip => !trip.Stops.SequenceEqual(each.Stops)))
            {
                Report(each, "The ledger has other legs.");
            }

            if (each.Response == Response.Accepted
                && !found.Any(trip => trip.Id == each.Trip && trip.WasConfirmed))
            {
                Report(each, "The ledger has not confirmed this trip.");
            }

            if (each.Response is Response.Declined or Response.Failed
                && found.FirstOrDefault(trip => trip.WasConfirmed) is { } confirmed)
            {
                Report(each, $"The ledger confirmed it as trip {confirmed.Id}.", isForgotten);
            }
        }

        HashSet<(CompanyId, long)> requested =
            [.. reservations.Select(each => (each.Company, each.Mark))];
        Problems.AddRange(trips.Where(each => !requested.Contains(each.Key))
            .Select(each => $"No driver requested trip {each.First().Id}."));
    }

    private void CheckCancellations(ILookup<TripId, Cancellation> cancellations)
    {
        foreach (Cancellation each in cancellations.SelectMany(each => each))
        {
            if (each.IsEnded && _ledger.Trips.GetValueOrDefault(each.Trip)?.End
                is var end and not TripState.Canceled)
            {
                Report(each, $"On the ledger, the trip is {end?.ToString() ?? "still open"}.");
            }
        }

        foreach (LoggedTrip trip in _ledger.Trips.Values.Where(each => each.HasCancellation))
        {
            if (!cancellations.Contains(trip.Id))
            {
                Problems.Add($"Trip {trip.Id} was canceled, but not by its driver.");
            }
            else if (cancellations[trip.Id].All(each => each.Response == Response.Failed)
                && cancellations[trip.Id].First() is var rejected)
            {
                Report(
                    rejected, "The ledger canceled the trip.",
                    IsLost(trip.Home, rejected, TimeSpan.Zero));
            }
        }
    }

    /// <summary>Checks that no two drivers had the same window confirmed at the same time.
    /// </summary>
    private void CheckWindows(
        Reservation[] reservations, ILookup<TripId, Cancellation> cancellations)
    {
        IEnumerable<IGrouping<Stop, Reservation>> windows =
            from each in reservations
            where each is { Response: Response.Accepted, Stops.Length: > 1 }
            orderby each.Until
            from stop in each.Stops
            group each by stop;
        foreach (IGrouping<Stop, Reservation> window in windows)
        {
            foreach ((Reservation first, Reservation next) in window.Zip(window.Skip(1)))
            {
                // A late response can be about a trip that was confirmed and ended long ago.
                if (IsHeld(first, next.Until) && IsHeld(next, next.Until))
                {
                    Report(next, $"Trip {first.Trip} still had {window.Key.Evse} then.");
                }
            }
        }

        bool IsHeld(Reservation reservation, DateTimeOffset at) =>
            _ledger.Trips.GetValueOrDefault(reservation.Trip!.Value) is { IsBroken: false } trip
            && at.ToUnixTimeMilliseconds() < trip.Stops[0].Window.From.UnixMs
            && !cancellations[trip.Id].Any(each => each.From <= at);
    }

    private void CheckCharges(Charge[] charges)
    {
        // A card's CDR does not name its driver, so any CDR with the same values can be its own.
        Dictionary<(CompanyId, EvseId, LegId?), List<LoggedCdr>> unmatched = _ledger.Cdrs.Values
            .GroupBy(each => (each.Home, each.Evse, each.IsAdHoc ? null : (LegId?)each.Session.Leg))
            .ToDictionary(each => each.Key, each => each.ToList());

        // Sessions that must have a CDR choose first.
        foreach (Charge each in charges.Where(each => each.Response != Response.Failed)
            .OrderBy(each => (each.Response == Response.None, MayBeUnbilled(each))))
        {
            List<LoggedCdr> cdrs =
                unmatched.GetValueOrDefault((each.Company, each.Evse, each.Leg)) ?? [];

            // Of equal CDRs, an unaccepted one belongs to a session that its eMSP lost.
            LoggedCdr? cdr = cdrs.Where(one => one.EnergyWh == each.EnergyWh)
                    .MinBy(one => (one.DueIn is null) != MayBeUnaccepted(each))
                ?? (each.Response == Response.None
                    ? cdrs.Where(one => one.EnergyWh < each.EnergyWh).MaxBy(one => one.EnergyWh)
                    : null);
            if (cdr is not null)
            {
                cdrs.Remove(cdr);
                CheckCdr(each, cdr);
            }
            else if (each.Response == Response.Accepted)
            {
                Report(each, "The ledger has no CDR with this energy.", MayBeUnbilled(each));
            }
        }

        Problems.AddRange(unmatched.Values.SelectMany(each => each)
            .Select(each => $"No driver charged for {each}."));
    }

    private void CheckCdr(Charge charge, LoggedCdr cdr)
    {
        if (cdr.Cents != cdr.EnergyWh * charge.CentsPerWh)
        {
            Report(charge, $"CDR {cdr.Session} has {cdr.Cents} cents, not the published price.");
        }

        if (cdr.DueIn is null)
        {
            Report(
                charge, $"The eMSP has not accepted CDR {cdr.Session}.", MayBeUnaccepted(charge));
        }
    }

    /// <summary>An eMSP that lost a card session leaves its CDR for staff to review.</summary>
    private bool MayBeUnaccepted(Charge charge) =>
        charge.Leg is null && IsLost(charge.Company, charge, WorkloadLimits.ReportDelay);

    /// <summary>Only the CPO's node knows a card session until it is billed.</summary>
    private bool MayBeUnbilled(Charge charge) =>
        charge.Leg is null && IsLost(charge.Evse.Company, charge, WorkloadLimits.ReportDelay);

    private bool IsLost(CompanyId company, Operation operation, TimeSpan delay) =>
        _losses.Any(each => each.Company == company
            && each.From <= operation.Until + delay && operation.From <= each.Until);

    private void Report(Operation operation, string difference, bool isExcused = false) =>
        (isExcused ? Excused : Problems).Add($"{operation.Describe()}. {difference}");
}
