using System.Collections.Immutable;
using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Lab.Bench;

/// <summary>
/// A ledger with so many charges of ten companies' drivers at one another's plugs. It is loaded as
/// a snapshot is, for to reserve and charge each of them would take minutes and is measured
/// elsewhere; the rules compute every CDR again when they write it.
/// </summary>
internal sealed class ClearingWorld
{
    public const int Companies = 10;
    private const long QuarterMs = 15 * 60_000;
    private const long MeterWh = 1_000_000;
    private static readonly byte[] s_signature = new byte[64];
    private static readonly Timestamp s_founded = Timestamp.Parse("2026-11-01T00:00:00Z");

    /// <summary>
    /// Who owns the plugs and whose drivers come, in parts of the whole: some companies have more
    /// of one than of the other, so that there is something to pay after netting.
    /// </summary>
    private static readonly int[] s_plugs = [25, 5, 18, 8, 12, 10, 4, 10, 3, 5];
    private static readonly int[] s_drivers = [20, 16, 13, 11, 10, 9, 8, 6, 4, 3];

    private readonly CompanyId[] _companies =
        [.. Enumerable.Range(0, Companies).Select(i => CompanyId.Parse($"br-{i:d3}"))];

    public ClearingWorld(int charges)
    {
        Charges = [.. Enumerable.Range(0, charges).Select(Make).OrderBy(each => each.Session.Id)];
        State = Load(AccountKind.Suspense, cdr => cdr);
    }

    /// <summary>What every plug costs.</summary>
    public static Tariff Price { get; } = new(
        Currency.Brl,
        [
            new TariffElement(
            [
                new PriceComponent(TariffDimension.Energy, 1_990_000, 1),
                new PriceComponent(TariffDimension.Time, 3_000_000, 60),
            ]),
        ]);

    private static Digest PriceHash { get; } = Price.Hash();

    /// <summary>By the id of their sessions.</summary>
    public ImmutableArray<Charge> Charges { get; }

    /// <summary>All are acknowledged, and the next blocks accept them by silence.</summary>
    public LedgerState State { get; }

    /// <summary>All are accepted and name no period, as edition 1 leaves them.</summary>
    public LedgerState Unnamed() =>
        Load(AccountKind.Clearing, cdr => cdr with { State = CdrState.Accepted });

    /// <summary>The block that closes the first period.</summary>
    public AppliedBlock Close(LedgerState state) => Build(state, SignedTransaction.Sign(
        new Transaction(
            state.Network, _companies[0], 0, 1, state.Time.Plus(TimeSpan.FromMinutes(5)),
            new ClosePeriod(1)),
        static _ => s_signature));

    /// <summary>The next block in which the rules act alone.</summary>
    public AppliedBlock GoOn(LedgerState state) => Build(state);

    private AppliedBlock Build(LedgerState state, params SignedTransaction[] transactions) =>
        BlockExecution.Build(
            state, transactions, new Timestamp(state.Time.UnixMs + 1), _companies[0], [1],
            static (_, _, _) => true);

    private Genesis Found()
    {
        GenesisDraft draft = new(
            "clearing",
            [
                .. _companies.Select((company, i) => new SignedMember(
                    new MemberRecord(company, $"Company {i}", Key(i), Key(i + Companies),
                        Digest.Of([(byte)i])),
                    s_signature)),
            ],
            Rules.Default with { ArchiveThreshold = ArchiveLimits.ThresholdMax }, s_founded, false);
        return new Genesis(draft, [.. _companies.Select(_ => s_signature)]);
    }

    private static PublicKey Key(int number) => new(Digest.Of(BitConverter.GetBytes(number)));

    private Charge Make(int number)
    {
        Digest random = Digest.Of(BitConverter.GetBytes(number));
        uint draw = BitConverter.ToUInt32(random.ToArray());
        int owner = Pick(s_plugs, draw % 100);
        int home = Pick(s_drivers, draw / 100 % 100);
        home = home == owner ? (home + 1) % Companies : home;
        EvseId evse = new(
            _companies[owner], string.Create(CultureInfo.InvariantCulture, $"evse-{number / 96}"));
        Timestamp from = new(s_founded.UnixMs + (number % 96 * QuarterMs));
        Timestamp until = new(from.UnixMs + QuarterMs);
        LegId leg = new(new TripId(random), 1);
        Session session = new(
            new SessionId(leg, 1), _companies[home], evse,
            new SessionStart(new SessionId(leg, 1), evse, random.ToArray(), from, MeterWh),
            1, until, MeterWh + 5_000 + (draw % 40_000), SessionState.Completed);
        LegRequest request = new(
            evse, new TimeWindow(from, until), 45_000, PriceHash, new Money(20_000, Currency.Brl),
            random);
        Cdr cdr = CdrRules.Compute(session, request, Price, until, null) with
        {
            State = CdrState.Acknowledged,
            AcknowledgedAt = until,
        };
        return new Charge(session, request, cdr);
    }

    private static int Pick(int[] shares, uint percent)
    {
        int company = 0;
        for (long left = percent; left >= shares[company]; company++)
        {
            left -= shares[company];
        }

        return company;
    }

    private LedgerState Load(AccountKind kind, Func<Cdr, Cdr> rowOf)
    {
        LedgerState founded = LedgerState.FromGenesis(Found());
        Cdr[] cdrs = [.. Charges.Select(each => rowOf(each.Cdr))];
        SortedDictionary<AccountId, Account> accounts = [];
        foreach (Cdr cdr in cdrs)
        {
            Post(cdr.Owner, debit: cdr.Total.Amount, credit: 0);
            Post(cdr.Home, debit: 0, credit: cdr.Total.Amount);

            void Post(CompanyId company, long debit, long credit)
            {
                AccountId id = new(company, kind, cdr.Total.Currency);
                Account before = accounts.GetValueOrDefault(id) ?? new Account(0, 0);
                accounts[id] = new Account(before.Debits + debit, before.Credits + credit);
            }
        }

        StateSection[] sections =
        [
            .. StatePart.Of(founded).SelectMany(part => part.Sections),
            Section(Tables.Tariffs, [KeyValuePair.Create(PriceHash, Price)]),
            Section(Tables.Trips, Charges.Select(each => KeyValuePair.Create(
                each.Session.Id.Leg.Trip, TripOf(each)))),
            Section(Tables.Sessions, Charges.Select(
                each => KeyValuePair.Create(each.Session.Id, each.Session))),
            Section(Tables.Cdrs, cdrs.Select(cdr => KeyValuePair.Create(cdr.Session, cdr))),
            Section(Tables.Accounts, accounts),
            .. Silences(cdrs),
        ];
        StateLoader loader = new(founded.Genesis);
        Invariant.Require(loader.TryAdd(new StatePart([.. sections]), out string? why), $"{why}");
        StateTree tree = StateTree.Empty.Apply(sections.SelectMany(section => section.Rows.Select(
            row => new StateChange(
                StateTree.Path(section.Table, row.Key), Digest.Of(row.Value)))));
        Seal seal = new(
            1, founded.Tip, 0, 0, Digest.Zero, tree.Root, founded.GovernanceRoot,
            s_founded.Plus(TimeSpan.FromDays(2)), _companies[0], null);
        Invariant.Require(
            loader.TryFinish(seal, Digest.Zero, out LedgerState? state, out why), $"{why}");
        return state!;
    }

    private static StateSection[] Silences(Cdr[] cdrs)
    {
        StateSection deadlines = Section(Tables.DeadlineTimes, cdrs
            .Where(cdr => cdr.State == CdrState.Acknowledged)
            .Select(cdr => KeyValuePair.Create(
                new DeadlineSubject(DeadlineKind.CdrSilence, cdr.Session.ToString()),
                cdr.Period.Until))
            .OrderBy(row => row.Key));
        return deadlines.Rows.IsEmpty ? [] : [deadlines];
    }

    private static Trip TripOf(Charge charge) => new(
        charge.Session.Id.Leg.Trip, charge.Session.Home, Digest.Zero, TripState.Completed,
        s_founded, s_founded, [new Leg(1, charge.Request, LegState.Fulfilled, 1)]);

    private static StateSection Section<TKey, TValue>(
        Table<TKey, TValue> table, IEnumerable<KeyValuePair<TKey, TValue>> rows)
        where TKey : notnull => new(
        table.Name,
        [
            .. rows.Select(row => new StateRow(
                table.Key.Encode(row.Key), table.Value.Encode(row.Value))),
        ]);

    /// <summary>One charge of a driver at another company's plug.</summary>
    /// <param name="Session">As its station signed it.</param>
    /// <param name="Request">What was reserved.</param>
    /// <param name="Cdr">Acknowledged.</param>
    public sealed record Charge(Session Session, LegRequest Request, Cdr Cdr);
}
