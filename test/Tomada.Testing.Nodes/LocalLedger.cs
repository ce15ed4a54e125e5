using System.Runtime.CompilerServices;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>
/// The real rules with one member, who makes a block of each transaction at once; a test may speak
/// for a second one.
/// </summary>
internal sealed class LocalLedger : IDisposable
{
    private readonly Lock _gate = new();
    private readonly TimeProvider _wall;
    private readonly Ed25519Key _identity = new(Digest.Of([1]).ToArray());
    private readonly Ed25519Key _otherIdentity = new(Digest.Of([4]).ToArray());
    private readonly List<AppliedBlock> _blocks = [];
    private readonly List<Body> _applied = [];
    private TaskCompletionSource _moved = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _number;
    private long _aheadMs;

    /// <param name="company">The member that makes the blocks.</param>
    /// <param name="rules">The first rules.</param>
    /// <param name="wall">The wall clock; default: the machine's.</param>
    /// <param name="other">A second member, later in the alphabet.</param>
    public LocalLedger(
        CompanyId company, Rules rules, TimeProvider? wall = null, CompanyId? other = null)
    {
        _wall = wall ?? new StallProofClock();
        using Ed25519Key voting = new(Digest.Of([2]).ToArray());
        MemberRecord member = new(company, "One", _identity.Public, voting.Public, Digest.Of([3]));
        List<(MemberRecord Member, Ed25519Key Key)> founders = [(member, _identity)];
        if (other is { } second)
        {
            founders.Add((
                new(second, "Two", _otherIdentity.Public, new(Digest.Of([5])), Digest.Of([6])),
                _otherIdentity));
        }

        GenesisDraft draft = new(
            "test",
            [
                .. founders.Select(each =>
                    new SignedMember(each.Member, each.Key.Sign(each.Member.SignedMessage()))),
            ],
            rules, WallNow, Simulated: true);
        State = LedgerState.FromGenesis(
            new Genesis(draft, [.. founders.Select(each => each.Key.Sign(draft.SignedMessage()))]));
        Desk = new(company, () => State, Now, SubmitOfDeskAsync, FollowAsync, _wall)
        {
            Prepare = body => Prepare(company, body),
            SubmitPrepared = SubmitPreparedAsync,
            FindOutcome = FindOutcome,
        };
    }

    public LedgerState State { get; private set; }

    public HandlerLedger Desk { get; }

    /// <summary>Signs with the first member's identity key.</summary>
    public SignMessage Sign => _identity.Sign;

    /// <summary>Signs with the second member's identity key.</summary>
    public SignMessage SignAsOther => _otherIdentity.Sign;

    /// <summary>What a transaction of the desks waits for; default: nothing.</summary>
    public Func<Body, Task> Delay { get; set; } = _ => Task.CompletedTask;

    /// <summary>What the rules took, in its order.</summary>
    public IReadOnlyList<Body> Applied
    {
        get
        {
            lock (_gate)
            {
                return [.. _applied];
            }
        }
    }

    /// <summary>Every block, the first one first.</summary>
    public IReadOnlyList<AppliedBlock> Blocks
    {
        get
        {
            lock (_gate)
            {
                return [.. _blocks];
            }
        }
    }

    /// <summary>
    /// Whether no block is remembered, as when they come faster than they are read.
    /// </summary>
    public bool IsTooFast { get; init; }

    private Timestamp WallNow =>
        new(_wall.GetUtcNow().ToUnixTimeMilliseconds() + Interlocked.Read(ref _aheadMs));

    /// <summary>So much ledger time passes in which nothing happens.</summary>
    public void Pass(TimeSpan time) =>
        Interlocked.Add(ref _aheadMs, (long)(time / State.Clock.Factor).TotalMilliseconds);

    public Timestamp Now() => State.Clock.ToLedger(WallNow);

    public Submission Submit(Body body) => Submit(Desk.Self, body);

    public Submission Submit(CompanyId sender, Body body) => Submit(() => Prepare(sender, body));

    /// <summary>Makes a block of a prepared transaction, unless it is used or too old.</summary>
    public Submission Submit(Transaction prepared) => Submit(() => prepared);

    public Transaction Prepare(CompanyId sender, Body body) => new(
        State.Network, sender, 0, Interlocked.Increment(ref _number),
        NextTime().Plus(LedgerClient.Validity * State.Clock.Factor), body);

    private Timestamp NextTime() => Now() > State.Time ? Now() : new(State.Time.UnixMs + 1);

    private Submission Submit(Func<Transaction> prepare)
    {
        TaskCompletionSource moved;
        TransactionEntry entry;
        SignedTransaction signed;
        lock (_gate)
        {
            Transaction content = prepare();
            Timestamp time = NextTime();
            signed = SignedTransaction.Sign(
                content, (content.Company == Desk.Self ? _identity : _otherIdentity).Sign);
            Lane lane = State.Lanes.GetValueOrDefault(new(content.Company, 0), Lane.Unused);
            if (content.ValidUntil < time || !lane.IsFree(content.Number))
            {
                return new Submission(signed.Id, null, "it is used or too old");
            }

            AppliedBlock block = BlockExecution.Build(
                State, [signed], time, Desk.Self, State.Height == 0 ? null : [1], Ed25519.Verify);
            entry = block.Entries.OfType<TransactionEntry>().Single();
            State = block.After;
            _blocks.Add(block);
            if (entry.Outcome == Outcome.Applied)
            {
                _applied.Add(content.Body);
            }

            moved = _moved;
            _moved = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        moved.SetResult();
        return new Submission(signed.Id, entry.Outcome, entry.Outcome.Detail);
    }

    /// <summary>Offers an EVSE of 60 kW, at a site and a price per kWh of its own.</summary>
    public void Offer(EvseId evse, PublicKey? stationKey, Timestamp until)
    {
        LocationId site = new(evse.Company, "site");
        TariffId day = new(evse.Company, "day");
        Tariff tariff = new(
            Currency.Brl,
            [new TariffElement([new PriceComponent(TariffDimension.Energy, 2_000_000, 1)])]);
        Body[] bodies =
        [
            new PutLocation(
                site, "Posto", "BR-101", "Salvador", -12_970_000, -38_500_000, "America/Bahia"),
            new PutTariff(day, tariff),
            new PutEvse(
                evse, site, stationKey,
                [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 60_000)], day),
            new SetEvseAvailability(evse, Availability.Available, until),
        ];
        Assert.All(
            bodies, body => Assert.Equal(Outcome.Applied, Submit(evse.Company, body).Outcome));
    }

    /// <summary>Reserves an offered EVSE for half an hour, from about an hour from now.</summary>
    public (LegId Leg, Timestamp From) Reserve(
        CompanyId home, EvseId evse, byte[] secret, long cap = 1_000)
    {
        long gridMs = State.Rules.GridMs;
        Timestamp from = new(Now().Plus(TimeSpan.FromHours(1)).UnixMs / gridMs * gridMs);
        LegRequest request = new(
            evse, new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(30))), 5_000,
            Vouchers.TariffOf(State, evse)!.Value, new Money(cap, Currency.Brl),
            LegRequest.HashSecret(secret));
        Submission held =
            Submit(home, new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request]));
        LegId leg = new(new TripId(held.Id.Digest), 1);
        Assert.Equal(Outcome.Applied, Submit(evse.Company, new AnswerLeg(leg, null)).Outcome);
        return (leg, from);
    }

    public void Dispose()
    {
        _identity.Dispose();
        _otherIdentity.Dispose();
    }

    /// <summary>Waits for a state that has what the caller looks for.</summary>
    public async Task<T> WaitForAsync<T>(Func<LedgerState, T?> look)
        where T : class
    {
        while (true)
        {
            Task moved = _moved.Task;
            if (look(State) is { } found)
            {
                return found;
            }

            await moved.WaitAsync(TestContext.Current.CancellationToken);
        }
    }

    private async Task<Submission> SubmitOfDeskAsync(Body body, CancellationToken ct)
    {
        await Delay(body).WaitAsync(ct);
        return Submit(body);
    }

    private async Task<Submission> SubmitPreparedAsync(Transaction prepared, CancellationToken ct)
    {
        await Delay(prepared.Body).WaitAsync(ct);
        return Submit(prepared);
    }

    private Outcome? FindOutcome(TransactionId id) => Blocks
        .Where(block => block.Transactions.Any(each => each?.Id == id))
        .Select(block => block.Entries.OfType<TransactionEntry>().Single().Outcome)
        .FirstOrDefault();

    private async IAsyncEnumerable<AppliedBlock> FollowAsync(
        long after, [EnumeratorCancellation] CancellationToken ct)
    {
        for (long known = after; ; known++)
        {
            AppliedBlock? next = null;
            while (next is null)
            {
                Task moved;
                lock (_gate)
                {
                    moved = _moved.Task;
                    next = _blocks.Count > known ? _blocks[(int)known] : null;
                }

                if (next is null)
                {
                    await moved.WaitAsync(ct);
                }
            }

            if (IsTooFast)
            {
                throw new FollowerTooSlowException(known + 1);
            }

            yield return next;
        }
    }
}
