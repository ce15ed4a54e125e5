using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>A leg with its trip.</summary>
internal sealed record TripLeg(Trip Trip, Leg Leg)
{
    public LegId Id => new(Trip.Id, Leg.Number);

    public LegRequest Request => Leg.Request;
}

/// <summary>What a move sees of the ledger, and what it does to it.</summary>
internal sealed class Turn(LedgerState state, Timestamp now, Step step, Market market)
{
    public const long MinuteMs = 60_000;
    public const long HourMs = 60 * MinuteMs;
    public const long DayMs = 24 * HourMs;

    public LedgerState State => state;

    public Market Market => market;

    public Dice Dice { get; } = new(step.Seed);

    /// <summary>Makes choices on which all steps of the subject agree.</summary>
    public Dice SubjectDice => new(step.Subject);

    /// <summary>The time of the next block.</summary>
    public Timestamp Now { get; private set; } = now;

    /// <summary>Whether a node restarts from its snapshot before the next block.</summary>
    public bool Restarts { get; set; }

    /// <summary>Whether the network decides nothing until <see cref="Now"/>.</summary>
    public bool IsOutage { get; private set; }

    /// <summary>The plan of a recovery block that ends the outage.</summary>
    public RecoveryPlan? Recovery { get; set; }

    /// <summary>Whether the next deadline that is due gets parked.</summary>
    public bool Parks { get; set; }

    public List<(CompanyId Sender, Body Body)> Sent { get; } = [];

    /// <summary>Transactions whose rejection breaks a guarantee.</summary>
    public List<(Guarantee Guarantee, Body Body)> Insisted { get; } = [];

    public CompanyId Selfish => market.Selfish!.Value;

    /// <summary>The pseudonym of the subject's trips. It is also the secret of their legs.
    /// </summary>
    public Digest Driver => SubjectDice.Digest();

    /// <summary>The member that the subject is about.</summary>
    public CompanyId Company => Pick(state.Members.Keys).Single();

    public CompanyId AnyMember => Dice.Of<CompanyId>([.. state.Members.Keys]);

    public IEnumerable<TripLeg> Legs =>
        state.Trips.Values.SelectMany(trip => trip.Legs.Select(leg => new TripLeg(trip, leg)));

    /// <summary>Decides whether to make a mistake here. Only careless steps do.</summary>
    public bool Errs() => Dice.OneIn(4) && step.IsCareless;

    /// <summary>Returns the right value, or one of the others if the step errs.</summary>
    public T Or<T>(T right, params ReadOnlySpan<T> wrong) => Errs() ? Dice.Of(wrong) : right;

    public Timestamp In(long ms) => new(Now.UnixMs + ms);

    public void AdvanceTo(long unixMs) => Now = new Timestamp(Math.Max(Now.UnixMs, unixMs));

    public void Stall(long ms) => (Now, IsOutage) = (In(ms), true);

    /// <summary>Returns the founder that plays a role in the subject's script.</summary>
    public CompanyId Cast(Role role)
    {
        CompanyId[] honest =
        [
            .. state.Genesis.Draft.Founders.Select(each => each.Member.Company)
                .Where(each => each != Selfish)
                .OrderBy(each => Dice.Hash(step.Subject, each.Value)),
        ];
        return role switch
        {
            Role.Selfish => Selfish,
            Role.Victim => honest[0],
            Role.Third => honest[^1],
            _ => Dice.Of<CompanyId>([Selfish, .. honest]),
        };
    }

    /// <summary>Sends a transaction that the ledger must apply, if a guarantee says so.</summary>
    public void Insist(Guarantee? guarantee, CompanyId sender, Body body)
    {
        Sent.Add((sender, body));
        if (guarantee is { } owed)
        {
            Insisted.Add((owed, body));
        }
    }

    public void Send(CompanyId sender, Body body) =>
        Sent.Add((Errs() ? Dice.Of(History.Companies.AsSpan()) : sender, body));

    /// <summary>Sends the same transaction from nearly all of the companies.</summary>
    public void SendByMost(IEnumerable<CompanyId> senders, Body body)
    {
        foreach (CompanyId sender in senders.Where(_ => !Dice.OneIn(12)))
        {
            Send(sender, body);
        }
    }

    /// <summary>Signs a message as the EVSE's charging station.</summary>
    public byte[] SignAt(EvseId evse, byte[] message)
    {
        PublicKey wrong = LedgerWorld.Key("unknown");
        PublicKey key = state.Evses.GetValueOrDefault(evse)?.Published.StationKey ?? wrong;
        return LedgerWorld.Sign(Or(key, wrong), message);
    }

    /// <summary>
    /// Picks one row, or none if there is none. Each row is ranked by a hash of subject and key,
    /// so the choice stays the same when the shrinker removes other rows.
    /// </summary>
    public IEnumerable<T> Pick<T>(IEnumerable<T> rows, Func<T, object>? key = null)
        where T : notnull =>
        rows.OrderBy(row => Dice.Hash(step.Subject, (key?.Invoke(row) ?? row).ToString()!)).Take(1);

    /// <summary>
    /// Picks a row that fits, preferably of the subject's own trips. A careless step may pick one
    /// that does not fit.
    /// </summary>
    public IEnumerable<T> PickOfTrip<T>(
        IEnumerable<T> rows, Func<T, LegId> legOf, Func<T, bool> fits)
    {
        Digest own = Driver;
        return rows.Where(Errs() ? _ => true : fits).OrderBy(Rank).Take(1);

        // Trip ids change when steps are removed, but pseudonyms do not.
        (ulong, long, int) Rank(T row)
        {
            (Digest driver, Timestamp at) = OriginOf(legOf(row));
            ulong rank = driver == own ? 0 : Dice.Hash(step.Subject, driver.ToShortString());
            return (rank, at.UnixMs, legOf(row).Number);
        }

        // A subject uses its pseudonym as the id of its voucher.
        (Digest, Timestamp) OriginOf(LegId leg)
        {
            if (state.Trips.TryGetValue(leg.Trip, out Trip? trip))
            {
                return (trip.Driver, trip.ProposedAt);
            }

            Cdr cdr = state.Cdrs[new SessionId(leg, 1)];
            return (cdr.Voucher!.Value, cdr.IssuedAt);
        }
    }

    public IEnumerable<TripLeg> PickLeg(params LegState[] states) =>
        PickOfTrip(Legs, each => each.Id, each => states.Contains(each.Leg.State));
}
