using System.Collections.Immutable;
using System.Globalization;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Ten companies whose cars charge at one another's stations hour after hour, through the ledger's
/// own rules: every trip is reserved, answered, charged, accepted and settled. Only the signatures
/// of transactions are a stand-in, because a year of them would take hours and says nothing of the
/// state; members and votes have real ones.
/// </summary>
internal sealed class GrowthWorld : IDisposable
{
    public const int Companies = 10;

    /// <summary>Reserved, answered, started, ended, acknowledged and accepted.</summary>
    public const int TransactionsOfTrip = 6;

    private const int EvsesOfOne = 60;
    private const int HourMs = 3_600_000;
    private static readonly byte[] s_signature = new byte[64];
    private static readonly Digest s_reference = Digest.Of([1]);

    private static readonly Tariff s_price = new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, 1_990_000, 1)])]);

    private readonly CompanyId[] _companies =
        [.. Enumerable.Range(0, Companies).Select(i => CompanyId.Parse($"br-{i:d3}"))];

    private readonly long[] _numbers = new long[Companies];
    private readonly Ed25519Key[] _others = [.. Enumerable.Range(1, 2 * (Companies - 1))
        .Select(i => new Ed25519Key(Digest.Of(BitConverter.GetBytes(i)).ToArray()))];

    private readonly NodeKeys _first;
    private readonly Action<AppliedBlock> _made;
    private ImmutableArray<Charge> _charging = [];
    private long _trips;

    /// <param name="first">Keys of the company whose node may keep it all.</param>
    /// <param name="start">When the network was founded.</param>
    /// <param name="made">Told of each block.</param>
    public GrowthWorld(NodeKeys first, Timestamp start, Action<AppliedBlock> made)
    {
        _first = first;
        _made = made;
        SignedMember[] founders =
        [
            first.SignedMember(_companies[0], "Company 0"),
            .. Enumerable.Range(1, Companies - 1).Select(OtherFounder),
        ];
        GenesisDraft draft = new("growth", [.. founders], Rules.Default, start, false);
        byte[] message = draft.SignedMessage();
        Genesis = new Genesis(
            draft,
            [
                first.SignIdentity(message),
                .. Enumerable.Range(1, Companies - 1).Select(i => Identity(i).Sign(message)),
            ]);
        State = LedgerState.FromGenesis(Genesis);
        Publish();
    }

    public Genesis Genesis { get; }

    public LedgerState State { get; private set; }

    /// <summary>The company whose keys were given.</summary>
    public CompanyId First => _companies[0];

    /// <summary>Trips that were asked for.</summary>
    public long Trips => _trips;

    /// <summary>Transactions that were decided.</summary>
    public long Transactions => _numbers.Sum();

    /// <summary>
    /// One hour: what was reserved an hour ago charges, and so many new trips are reserved for the
    /// next.
    /// </summary>
    public void PassHour(int trips)
    {
        long hour = (State.Time.UnixMs / HourMs) + 1;
        At(hour, 1, _charging.Select(Start));
        ImmutableArray<Charge> next = Reserve(hour, trips);
        At(hour, 50, _charging.Select(End));
        At(hour, 51, _charging.Select(each => (each.Home, (Body)new AcknowledgeCdr(each.Session))));
        At(hour, 52, _charging.Select(each => (each.Home, (Body)new AcceptCdr(each.Session))));
        if (hour % 24 == 0)
        {
            Settle(hour);
        }

        _charging = next;
    }

    /// <summary>The proof that a quorum decided the newest block.</summary>
    /// <param name="block">The newest.</param>
    /// <param name="members">Who decided it.</param>
    public Certificate Certify(AppliedBlock block, MemberSet members)
    {
        VoteContent content = new(VoteType.Accept, block.Seal.Height, 0, block.Digest);
        byte[] message = content.SignedBytes(State.Network, members.Hash);
        return new Certificate(
            content.Type, content.Height, 0, content.Digest,
            [
                .. Enumerable.Range(0, members.Q).Select(i => new VoteSeal(
                    _companies[i],
                    i == 0 ? _first.SignVote(message) : Voter(i).Sign(message))),
            ]);
    }

    public void Dispose()
    {
        foreach (Ed25519Key key in _others)
        {
            key.Dispose();
        }
    }

    private Ed25519Key Identity(int company) => _others[company - 1];

    private Ed25519Key Voter(int company) => _others[company - 1 + Companies - 1];

    private SignedMember OtherFounder(int number)
    {
        MemberRecord member = new(
            _companies[number],
            $"Company {number}",
            Identity(number).Public,
            Voter(number).Public,
            Digest.Of([(byte)number]));
        return new SignedMember(member, Identity(number).Sign(member.SignedMessage()));
    }

    private ImmutableArray<Charge> Reserve(long hour, int trips)
    {
        TimeWindow window = new(new((hour + 1) * HourMs), new((hour + 2) * HourMs));
        Timestamp asking = new((hour * HourMs) + (2 * 60_000));
        Timestamp answering = asking.Plus(TimeSpan.FromSeconds(5));
        SortedDictionary<TripId, Charge> asked = [];
        List<SignedTransaction> proposals = [];
        for (int i = 0; i < trips; i++)
        {
            long trip = _trips++;
            int owner = (int)(trip % Companies);
            int home = (int)((trip / Companies) + owner + 1) % Companies;
            EvseId evse = Evse(owner, (int)(trip / Companies % EvsesOfOne));
            byte[] secret = Digest.Of(BitConverter.GetBytes(trip)).ToArray();
            SignedTransaction proposal = Sign(asking, home, new ProposeTrip(
                Digest.Of(secret),
                PriorityClass.Normal,
                30_000,
                [
                    new LegRequest(
                        evse, window, 20_000, s_price.Hash(), new Money(5_000, Currency.Brl),
                        LegRequest.HashSecret(secret)),
                ]));
            proposals.Add(proposal);
            TripId id = new(proposal.Id.Digest);
            asked[id] = new Charge(
                owner, home, new SessionId(new LegId(id, 1), 1), evse, secret, window);
        }

        Append(asking, proposals);
        Append(answering, asked.Values.Select(
            each => Sign(answering, each.Owner, new AnswerLeg(each.Session.Leg, null))));
        return [.. asked.Values];
    }

    private static (int Company, Body Body) Start(Charge each) => (each.Owner, new StartSession(
        new SessionStart(each.Session, each.Evse, each.Secret, each.Window.From, 1_000_000),
        s_signature));

    private static (int Company, Body Body) End(Charge each) => (each.Owner, new EndSession(
        new SessionEnd(
            each.Session,
            1,
            each.Window.From.Plus(TimeSpan.FromMinutes(40)),
            1_018_500,
            EndReason.Complete),
        s_signature));

    private void Settle(long hour)
    {
        // The rules may have ended one themselves.
        Net();
        At(hour, 53, [(0, new ClosePeriod(State.Periods.Keys.Last()))]);
        Net();
        (int Period, Payment Payment)[] due =
        [
            .. State.Periods.Values.SelectMany(period => period.Payments
                .Where(payment => payment.State == PaymentState.Instructed)
                .Select(payment => (period.Number, payment))),
        ];
        At(hour, 54, due.Select(each => (
            Array.IndexOf(_companies, each.Payment.From),
            (Body)new ReportPayment(each.Period, each.Payment.Number, s_reference))));
        At(hour, 55, due.Select(each => (
            Array.IndexOf(_companies, each.Payment.To),
            (Body)new ConfirmPayment(each.Period, each.Payment.Number, s_reference))));
        if (hour / 24 % 20 == 0)
        {
            At(hour, 56, Offers());
        }
    }

    /// <summary>Each block nets a part, whether anybody sends something or not.</summary>
    private void Net()
    {
        while (State.Periods.Values.Any(period => period.State == PeriodState.CutOff))
        {
            Decide(State.Time.Plus(TimeSpan.FromMilliseconds(10)), []);
        }
    }

    private void Publish()
    {
        long hour = State.Time.UnixMs / HourMs;
        At(hour, 1, _companies.SelectMany((company, i) => new (int, Body)[]
        {
            (i, new PutTariff(new TariffId(company, "day"), s_price)),
            (i, new PutLocation(
                new LocationId(company, "site"), "Posto", "BR-101", "Salvador", -12_970_000,
                -38_500_000, "America/Bahia")),
        }));
        At(hour, 2, Evses().Select(each => (each.Company, (Body)new PutEvse(
            each.Evse,
            new LocationId(each.Evse.Company, "site"),
            Key(1_000),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)],
            new TariffId(each.Evse.Company, "day")))));
        At(hour, 3, Offers());
    }

    private IEnumerable<(int Company, Body Body)> Offers() => Evses().Select(each => (
        each.Company,
        (Body)new SetEvseAvailability(
            each.Evse, Availability.Available, State.Time.Plus(TimeSpan.FromDays(29)))));

    private IEnumerable<(int Company, EvseId Evse)> Evses() =>
        Enumerable.Range(0, Companies).SelectMany(company =>
            Enumerable.Range(0, EvsesOfOne).Select(number => (company, Evse(company, number))));

    private EvseId Evse(int company, int number) => new(
        _companies[company], string.Create(CultureInfo.InvariantCulture, $"evse-{number}"));

    private void At(long hour, int minute, IEnumerable<(int Company, Body Body)> bodies)
    {
        Timestamp time = new((hour * HourMs) + (minute * 60_000));
        Append(time, bodies.Select(each => Sign(time, each.Company, each.Body)));
    }

    private void Append(Timestamp time, IEnumerable<SignedTransaction> transactions)
    {
        SignedTransaction[] left = [.. transactions];
        for (; left.Length > 0; time = new Timestamp(time.UnixMs + 1))
        {
            left = Decide(time, left);
        }
    }

    /// <summary>Makes a block, and returns the transactions that did not fit.</summary>
    private SignedTransaction[] Decide(Timestamp time, SignedTransaction[] all)
    {
        AppliedBlock block = BlockExecution.Build(
            State,
            all,
            time,
            _companies[0],
            State.Height == 0 ? null : [1],
            static (_, _, _) => true);
        State = block.After;
        Outcome? refused = block.Entries.OfType<TransactionEntry>()
            .Select(entry => entry.Outcome).FirstOrDefault(outcome => !outcome.IsApplied);
        SignedTransaction[] left = [.. all.Except(block.Transactions.OfType<SignedTransaction>())];
        if (refused is not null || (left.Length > 0 && !block.IsFull))
        {
            throw UserException.Failed($"block {State.Height}: {refused?.Detail ?? "left out"}");
        }

        _made(block);
        return left;
    }

    private SignedTransaction Sign(Timestamp time, int company, Body body) =>
        SignedTransaction.Sign(new Transaction(
            State.Network, _companies[company], 0, ++_numbers[company],
            time.Plus(TimeSpan.FromMinutes(5)), body), static _ => s_signature);

    private static PublicKey Key(int number) => new(Digest.Of(BitConverter.GetBytes(number)));

    private sealed record Charge(
        int Owner, int Home, SessionId Session, EvseId Evse, byte[] Secret, TimeWindow Window);
}
