using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Simulation.Cluster;

/// <summary>Something that a company has to say on the ledger.</summary>
/// <param name="Key">The same duty has the same key, so that it is not submitted twice at a
/// time.</param>
/// <param name="Body">What to submit.</param>
internal sealed record Duty(string Key, Body Body);

/// <summary>What a desk looks at when it asks itself what it owes.</summary>
/// <param name="State">The newest state its node has applied.</param>
/// <param name="Self">Whose desk it is.</param>
/// <param name="Plan">How the people and devices of this history behave.</param>
/// <param name="Now">The ledger clock.</param>
/// <param name="Proposed">Drivers of its own proposals that are in the log, whatever became of
/// them.</param>
/// <param name="IsHealed">Whether faults are over.</param>
/// <param name="Members">What it knows of the members; null where they stay as they are.</param>
internal sealed record HandlerView(
    LedgerState State, CompanyId Self, ClusterPlan Plan, Timestamp Now,
    IReadOnlySet<Digest> Proposed, bool IsHealed, MembershipView? Members = null)
{
    /// <summary>
    /// Once the story was told long ago: how far the clocks were put forward; 0 before.
    /// </summary>
    public long PausedMs { get; init; }

    /// <summary>The trips of the state that have time of somebody.</summary>
    public IReadOnlyList<Trip> Booked { get; init; } = [];

    public CompanyId Home => ClusterCompanies.Company(Plan.Home);

    /// <summary>The company that never pays; null: there is none.</summary>
    public CompanyId? Bankrupt => Plan.Money?.IsBankrupt == true ? Home : null;
}

/// <summary>
/// A company's desks as a pure function: what is owed follows from the ledger's state alone, so a
/// restarted node owes the same as before.
/// </summary>
internal static class Duties
{
    public static IEnumerable<Duty> Of(HandlerView view)
    {
        bool isMember = view.State.Members.ContainsKey(view.Self);
        IEnumerable<Duty> own = isMember ? StationDuties.Of(view) : [];
        if (view.Members is { } members)
        {
            own = MembershipDuties.Of(view, members).Concat(own);
        }

        if (isMember && view.Plan.Crowd > 0)
        {
            own = own.Concat(CrowdDuties.Of(view));
        }

        return !isMember || !view.Plan.HasTrips ? own
            : own.Concat(TripDuties.Of(view))
                .Concat(ChargingDuties.Of(view))
                .Concat(ClearingDuties.Of(view))
                .Concat(RulesDuties.Of(view));
    }

    /// <summary>
    /// Whether the story is told: trips ended, money settled, the clock slow again.
    /// </summary>
    /// <param name="state">The state.</param>
    /// <param name="bankrupt">Who never pays: its payments are late for ever.</param>
    public static bool IsOver(LedgerState state, CompanyId? bankrupt = null) =>
        (!state.Periods.TryGetValue(1, out Period? first) || first.State != PeriodState.Open)
        && state.Periods.Values.All(period => period.State != PeriodState.CutOff
            && period.Payments.All(payment => PaymentDuties.IsOver(payment, bankrupt)))
        && !state.Trips.Values.Any(IsRunning)
        && state.Cdrs.Values.All(
            cdr => cdr.State is CdrState.Accepted or CdrState.Settled or CdrState.Credited)
        && !state.Of(Tables.DeadlineTimes).Keys.Any(IsAboutMoney)
        && state.Clock.Factor == 1;

    /// <summary>Whether anything of the story still is in the state that can leave it.</summary>
    public static bool HasRowsLeft(LedgerState state) =>
        !state.Trips.IsEmpty || !state.Sessions.IsEmpty || !state.Cdrs.IsEmpty
        || state.Periods.Values.Any(period => period.State == PeriodState.Final);

    private static bool IsAboutMoney(DeadlineSubject subject) => subject.Kind
        is DeadlineKind.Dispute or DeadlineKind.PeriodEnd or DeadlineKind.PeriodNetting
        or DeadlineKind.PeriodPayments;

    /// <summary>
    /// Whether the story's period is closed and payments are open, while the clock is slow.
    /// </summary>
    public static bool IsUnpaid(LedgerState state) => state.Clock.Factor == 1
        && state.Periods.TryGetValue(1, out Period? first) && first.State == PeriodState.Closed;

    public static bool IsRunning(Trip trip) =>
        trip.State is TripState.Waiting or TripState.Held or TripState.Confirmed;
}

/// <summary>Sites, price lists, EVSEs and offers.</summary>
internal static class StationDuties
{
    private static readonly Timestamp s_offeredUntil =
        ClusterCompanies.Epoch.Plus(TimeSpan.FromDays(5));

    private static readonly Timestamp s_renewedUntil =
        ClusterCompanies.Epoch.Plus(TimeSpan.FromDays(10));

    /// <summary>Trips leave with the first renewal, and their period when they have left.</summary>
    private const long SecondAfterMs = 60_000;

    public static IEnumerable<Duty> Of(HandlerView view)
    {
        LocationId location = ClusterCompanies.Location(view.Self);
        TariffId tariff = ClusterCompanies.TariffOf(view.Self);
        bool hasLocation = view.State.Locations.ContainsKey(location);
        bool hasTariff = view.State.TariffHashes.ContainsKey(tariff);
        if (!hasLocation)
        {
            yield return new Duty("location", new PutLocation(
                location, "Posto", "BR-101 km 1", "Salvador", -12_970_000, -38_500_000,
                "America/Bahia"));
        }

        if (!hasTariff)
        {
            yield return new Duty(
                "tariff", new PutTariff(tariff, ClusterCompanies.Price(view.Self)));
        }

        if (view.State.Edition.NamesPages && !view.State.Of(Tables.Pages).ContainsKey(view.Self))
        {
            yield return new Duty(
                "page", new PublishPage(PageOrigin.Parse($"https://{view.Self}.example")));
        }

        for (int i = 1; hasLocation && hasTariff && i <= view.Plan.EvsesEach; i++)
        {
            EvseId id = ClusterCompanies.Evse(view.Self, i);
            if (!view.State.Evses.TryGetValue(id, out Evse? evse))
            {
                yield return new Duty($"evse {id}", new PutEvse(
                    id, location, ClusterCompanies.StationKey(id),
                    [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)],
                    tariff));
            }
            else if (OfferOf(view) is var until && evse.AvailableUntil < until)
            {
                yield return new Duty($"offer {id} {until}", new SetEvseAvailability(
                    id, Availability.Available, until));
            }
        }
    }

    /// <summary>Whether every EVSE's last renewal is on the ledger.</summary>
    public static bool AreRenewed(LedgerState state, long pausedMs) =>
        state.Evses.Values.All(
            evse => evse.AvailableUntil.UnixMs >= s_renewedUntil.UnixMs + pausedMs + SecondAfterMs);

    /// <summary>
    /// Offers are renewed long after all is over; with these blocks ended rows leave the state.
    /// </summary>
    private static Timestamp OfferOf(HandlerView view) => view.PausedMs == 0
        ? s_offeredUntil
        : new Timestamp(s_renewedUntil.UnixMs + view.PausedMs
            + (view.State.Trips.IsEmpty ? SecondAfterMs : 0));
}

/// <summary>Trips: proposed by home companies, answered by owners.</summary>
internal static class TripDuties
{
    private const long GridMs = 60_000;
    private const int MinutesPerLeg = 2;

    /// <summary>The driver whose trip one owner refuses or leaves unanswered.</summary>
    public static Digest FirstDriver { get; } = Digest.Of("first driver"u8);

    private static Digest RivalDriver { get; } = Digest.Of("rival"u8);

    /// <summary>The driver for whom a company asks that never pays.</summary>
    private static Digest DebtorsDriver { get; } = Digest.Of("debtor's driver"u8);

    public static IEnumerable<Duty> Of(HandlerView view)
    {
        IEnumerable<Duty> own = Answers(view).Concat(Proposals(view));
        return view.Self == view.Bankrupt && view.State.Of(Tables.LatePayments)
            .ContainsKey(view.Self) && !view.Proposed.Contains(DebtorsDriver)
            ? own.Append(new Duty("propose unpaid", Propose(
                view, DebtorsDriver, FreshLegs(view, DebtorsDriver))))
            : own;
    }

    /// <summary>The trip that must come to its end; null before it is held.</summary>
    public static Trip? MainOf(LedgerState state) => state.Trips.Values.FirstOrDefault(trip =>
        trip.Driver != FirstDriver && trip.Driver != RivalDriver
        && trip.State is not (TripState.Refused or TripState.Expired));

    /// <summary>The secret that the driver's car gives at the plug.</summary>
    public static byte[] SecretOf(Digest driver, int leg) =>
        Digest.Of([.. driver.ToArray(), (byte)leg]).ToArray();

    private static IEnumerable<Duty> Answers(HandlerView view)
    {
        foreach (Trip trip in view.State.Trips.Values)
        {
            if (trip.State != TripState.Held || view.Now >= trip.DecideBy)
            {
                continue;
            }

            if (trip.Driver == FirstDriver && trip.Home == view.Self && view.Plan.IsFirstCanceled
                && view.Plan.FirstAnswer == FirstAnswer.Silence)
            {
                yield return new Duty($"cancel {trip.Id}", new CancelTrip(trip.Id));
            }

            foreach (Leg leg in trip.Legs)
            {
                bool isUnwilling = trip.Driver == FirstDriver && leg.Number == trip.Legs.Length;
                if (leg.Owner == view.Self && leg.State == LegState.Held
                    && !(isUnwilling && view.Plan.FirstAnswer == FirstAnswer.Silence))
                {
                    LegId id = new(trip.Id, leg.Number);
                    yield return new Duty($"answer {id}", new AnswerLeg(
                        id, isUnwilling ? RefusalReason.Occupied : null));
                }
            }
        }
    }

    private static IEnumerable<Duty> Proposals(HandlerView view)
    {
        LedgerState state = view.State;
        int evses = view.Plan.N * view.Plan.EvsesEach;
        bool isOpen = state.Periods.TryGetValue(1, out Period? period)
            && period.State == PeriodState.Open;
        if (!isOpen || state.Evses.Values.Count(evse => evse.IsOffered(view.Now)) < evses)
        {
            yield break;
        }

        Trip? main = MainOf(state);
        bool isFree = !state.Trips.Values.Any(Duties.IsRunning);
        if (view.Self == view.Home && main is null && isFree)
        {
            bool first = view.Plan.FirstAnswer != FirstAnswer.Accept
                && !view.Proposed.Contains(FirstDriver);
            Digest driver = first ? FirstDriver : NextDriver(view.Proposed);
            yield return new Duty("propose", Propose(view, driver, FreshLegs(view, driver)));
        }

        if (main is { State: TripState.Confirmed } && view.Now < main.Legs[0].Request.Window.From
            && view.Self == ClusterCompanies.Company(view.Plan.RivalHome)
            && !view.Proposed.Contains(RivalDriver))
        {
            yield return new Duty("propose", Propose(view, RivalDriver, RivalLegs(main)));
        }
    }

    private static ProposeTrip Propose(
        HandlerView view, Digest driver, IEnumerable<LegRequest> legs) =>
        new(driver, PriorityClass.Normal, view.Plan.DecideWithinMs, [.. legs]);

    private static Digest NextDriver(IReadOnlySet<Digest> proposed)
    {
        for (byte attempt = 0; ; attempt++)
        {
            Digest driver = Digest.Of([attempt]);
            if (!proposed.Contains(driver))
            {
                return driver;
            }
        }
    }

    /// <summary>One stop at each company, far enough ahead for every owner to answer.</summary>
    private static IEnumerable<LegRequest> FreshLegs(HandlerView view, Digest driver)
    {
        long earliest = view.Now.UnixMs + (4L * view.Plan.DecideWithinMs);
        long from = ((earliest / GridMs) + 1) * GridMs;
        for (int i = 0; i < view.Plan.N; i++)
        {
            CompanyId owner = ClusterCompanies.Company((view.Plan.Home + i) % view.Plan.N);
            long start = from + (i * MinutesPerLeg * GridMs);
            yield return new LegRequest(
                ClusterCompanies.Evse(owner, 1),
                new TimeWindow(
                    new Timestamp(start), new Timestamp(start + (MinutesPerLeg * GridMs))),
                20_000,
                ClusterCompanies.Price(owner).Hash(),
                new Money(10_000, Currency.Brl),
                LegRequest.HashSecret(SecretOf(driver, i + 1)));
        }
    }

    /// <summary>All stops but the last are free; the last is the trip's.</summary>
    private static IEnumerable<LegRequest> RivalLegs(Trip trip) => trip.Legs.Select(leg =>
        leg.Request with
        {
            Evse = ClusterCompanies.Evse(leg.Owner, leg.Number == trip.Legs.Length ? 1 : 2),
            SecretHash = LegRequest.HashSecret(SecretOf(RivalDriver, leg.Number)),
        });
}
