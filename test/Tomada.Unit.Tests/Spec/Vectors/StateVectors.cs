using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Testing.Nodes.Vectors;
using Tomada.Transparency;

namespace Tomada.Spec.Tests;

/// <summary>A row of every table of the state tree, the tree over them, and proofs.</summary>
internal sealed class StateVectors
{
    private readonly List<JsonObject> _rows = [];
    private readonly List<StateChange> _leaves = [];

    private StateVectors()
    {
    }

    public IEnumerable<string> TableNames => _rows.Select(each => (string)each["table"]!);

    public static VectorFile File(Chain chain)
    {
        VectorFile file = new("state", "Rows of the state, its root, and proofs.");
        StateVectors all = OfEveryTable();
        file.Add("a row of every table", "state", all.Tree());
        StateVectors first = OfState(chain.First.After);
        file.Add("the state after block 1", "state", first.Tree());
        Invariant.Require(
            first.Root == chain.First.Seal.StateRoot, "the state root is that of the seal");
        foreach (JsonObject row in all._rows)
        {
            file.Add($"row of {row["table"]}", "row", row);
        }

        AddRecords(file);
        StateTree tree = StateTree.Empty.Apply(all._leaves);
        AddProof(file, "proof of a row", tree, Tables.Trips.PathOf(Sample.Trip), tree.Root);
        AddProof(
            file,
            "proof of absence",
            tree,
            Tables.Trips.PathOf(new TripId(Sample.Text("no trip"))),
            tree.Root);
        LocationId there = chain.First.After.Locations.Keys.First();
        AddAnswer(file, "answer about a row", chain, there);
        AddAnswer(
            file, "answer about no row", chain, new LocationId(there.Company, "nowhere"));
        return file;
    }

    private static void AddAnswer(VectorFile file, string name, Chain chain, LocationId location)
    {
        LedgerState state = chain.First.After;
        StateAnswer answer = new(
            chain.First.Block.Entries[^1],
            Tables.Locations.PathOf(location),
            state.Locations.TryGetValue(location, out PutLocation? row)
                ? Tables.Locations.Value.Encode(row)
                : null,
            state.Prove(Tables.Locations, location));
        Invariant.Require(answer.Verify(chain.First.Digest, out _), "an answer verifies");
        file.Record($"{name} as a record", "StateAnswer", answer);
        file.Record($"{name} with its place in the log", "StateReceipt", Place(chain, answer));
        file.Add(name, "stateAnswer", new JsonObject
        {
            ["hex"] = VectorFile.Hex(StateAnswer.Codec.Encode(answer)),
            ["block"] = chain.First.Digest.ToString(),
            ["table"] = Tables.Locations.Name,
            ["key"] = VectorFile.Hex(LocationId.Codec.Encode(location)),
            ["present"] = answer.Value is not null,
        });
    }

    /// <summary>The seal under a head of block 1 that a quorum cosigned.</summary>
    private static StateReceipt Place(Chain chain, StateAnswer answer)
    {
        Digest[] leaves = [.. chain.First.Block.Entries.Select(each => MerkleTree.LeafHash(each))];
        Checkpoint head = new(
            Checkpoint.OriginOf(Sample.Network), leaves.Length, MerkleTree.Root(leaves));
        (NoteKey Key, Signer By)[] signers =
        [
            (NoteKey.OfLog(head.Origin, Signer.Identity(Sample.A).Public),
                Signer.Identity(Sample.A)),
            .. new[] { Sample.A, Sample.B }.Select(each => (
                NoteKey.OfCompany(head.Origin, each, Signer.Identity(each).Public),
                Signer.Identity(each))),
        ];
        SignedNote note = new(
            head.ToText(),
            [.. signers.Select(each => each.Key.Sign(head.ToText(), 1_790_000_000, each.By.Sign))]);
        StateReceipt receipt = new(answer, new TlogProof(
            leaves.Length - 1,
            MerkleTree.Inclusion(leaves.Length - 1, leaves.Length, MerkleTree.NodesOf(leaves)),
            note).Encode());
        TlogPolicy policy = TlogPolicy.OfCompanies(
            head.Origin,
            [
                .. new[] { Sample.A, Sample.B, Sample.C }.Select(each =>
                    KeyValuePair.Create(each, Signer.Identity(each).Public)),
            ],
            quorum: 2);
        Invariant.Require(
            receipt.Verify(policy, Node.Keys.Ed25519.Verify, out _, out _, out _),
            "a receipt of the state verifies");
        return receipt;
    }

    private static void AddRecords(VectorFile file)
    {
        file.Record("party", "Party", Records.Party);
        file.Record("member proposal", "MemberProposal", Records.Proposal);
        file.Record("concluded change", "ConcludedChange", Records.Concluded);
        file.Record("lane", "Lane", Lane.Unused.Use(1).Use(3));
        file.Record("lane id", "LaneId", new LaneId(Sample.A, 0));
        file.Record("guilt id", "GuiltId", Records.Guilty);
        file.Record("guilt", "Guilt", Records.Guilt);
        file.Record("guilt of two heads", "HeadGuilt", Records.HeadGuilt);
        file.Record("evse", "Evse", new Evse(
            Bodies.Evse, Availability.Available, Sample.Start.Plus(TimeSpan.FromDays(20))));
        file.Record("withdrawn evse", "Evse", new Evse(
            Bodies.Evse, Availability.Inoperative, Sample.Start, Withdrawn: true));
        file.Record("trip", "Trip", Records.Trip);
        file.Record("booking", "Booking", new Booking(Sample.Window, Sample.Leg));
        file.Record("session", "Session", Records.Session);
        file.Record("settled cdr", "Cdr", Records.SettledCdr);
        file.Record("cdr that names its period", "Cdr", Records.SettledCdr with
        {
            State = CdrState.Accepted,
            SettledIn = null,
            DueIn = 1,
        });
        file.Record("hold", "Hold", new Hold(Sample.Leg, Sample.A, Sample.Request.PriceCap));
        file.Record("account id", "AccountId", Records.Owed);
        file.Record("account", "Account", new Account(4_730, 0));
        file.Record("period", "Period", Records.Period);
        file.Record(
            "deadline subject",
            "DeadlineSubject",
            new DeadlineSubject(DeadlineKind.CdrSilence, Sample.Session.ToString()));
        file.Record("part of a snapshot", "StatePart", SnapshotPart);
    }

    public static StateVectors OfEveryTable()
    {
        StateVectors rows = new();
        rows.Add(Tables.Members, Sample.A, Sample.Founders[0].Member);
        rows.Add(Tables.Rules, Tables.OnlyRow, Sample.FirstRules);
        rows.Add(Tables.RulesVotes, Sample.A, Sample.FasterRules);
        rows.Add(Tables.Clock, Tables.OnlyRow, Sample.Clock);
        rows.Add(Tables.Parties, Sample.C, Records.Party);
        rows.Add(Tables.Proposals, Bodies.Change.Id, Records.Proposal);
        rows.Add(Tables.MemberHistory, 7, Records.Concluded);
        rows.Add(Tables.Lanes, new LaneId(Sample.A, 0), Lane.Unused.Use(1).Use(3));
        rows.Add(Tables.Guilts, Records.Guilty, Records.Guilt);
        rows.Add(Tables.HeadGuilts, GuiltId.Of(Records.Heads), Records.HeadGuilt);
        rows.Add(Tables.Pages, Sample.B, Bodies.Page);
        rows.Add(Tables.Locations, Bodies.Location.Location, Bodies.Location);
        rows.Add(Tables.Evses, Sample.Evse, new Evse(
            Bodies.Evse, Availability.Available, Sample.Start.Plus(TimeSpan.FromDays(20))));
        rows.Add(Tables.TariffHashes, Bodies.Tariff.Id, Sample.Tariff.Hash());
        rows.Add(Tables.Tariffs, Sample.Tariff.Hash(), Sample.Tariff);
        rows.Add(Tables.OcpiTariffs, Sample.OcpiTariff.Hash(), Sample.OcpiTariff);
        rows.Add(Tables.Trips, Sample.Trip, Records.Trip);
        rows.Add(Tables.Calendar, Sample.Evse, [new Booking(Sample.Window, Sample.Leg)]);
        rows.Add(Tables.BrokenLegs, Sample.Leg, Records.Broken);
        rows.Add(Tables.Sessions, Sample.Session, Records.Session);
        rows.Add(Tables.Cdrs, Sample.Session, Records.SettledCdr);
        rows.Add(Tables.Readings, Sample.Session, Records.Readings);
        rows.Add(Tables.CdrPrices, Sample.Session, Records.Price);
        rows.Add(Tables.ChargedUntil, Sample.Evse, Sample.Start);
        rows.Add(Tables.Holds, Sample.Leg, new Hold(Sample.Leg, Sample.A, Sample.Request.PriceCap));
        rows.Add(Tables.Accounts, Records.Owed, new Account(4_730, 0));
        rows.Add(Tables.Periods, 1, Records.Period);
        rows.Add(
            Tables.GrossDebts,
            new GrossId(1, Sample.A, Currency.Brl),
            new GrossDebts([new GrossDebt(Sample.B, 4_730)]));
        rows.Add(
            Tables.PaymentContests,
            new PaymentId(1, 1),
            new PaymentContest(
                Sample.Text("the bank's statement"), [new PaymentVote(Sample.C, true)], null));
        rows.Add(Tables.WriteOffVotes, new PaymentId(1, 1), new WriteOffVotes([Sample.C]));
        rows.Add(
            Tables.CreditLimits,
            new DebtorId(Sample.B, Sample.A),
            new CreditLimits([new Money(500_000, Currency.Brl)]));
        rows.Add(Tables.Disputes, Sample.Session, Records.Dispute);
        rows.Add(
            Tables.DeadlineTimes,
            new DeadlineSubject(DeadlineKind.TripDecision, Sample.Trip.ToString()),
            Sample.Start.Plus(TimeSpan.FromSeconds(30)));
        rows.Add(Tables.FreeForWaiting, Sample.Evse, Sample.Window);
        rows.Add(Tables.Conducts, ConductId.Of(Sample.B, Sample.Start), new Conduct(1, 2, 3));
        rows.Add(Tables.PendingOffers, Sample.Evse, Offer);
        rows.Add(Tables.UpgradedTo, Tables.OnlyRow, 3);
        rows.Add(Tables.Parked, TimerWork.All(TimerKind.PeriodSchedule), new Parking(7, 1));
        rows.Add(Tables.Reports, AdHoc.Report.Session, AdHoc.Reported);
        AddEdition4(rows);
        return rows;
    }

    private static void AddEdition4(StateVectors rows)
    {
        Timestamp at = AdHoc.Report.End;
        DebtorId parties = new(Sample.B, Sample.A);
        rows.Add(Tables.Outages, Tables.OnlyRow, [new(at, at.Plus(TimeSpan.FromDays(4)))]);
        rows.Add(Tables.ExtendedAt, new DeadlineSubject(DeadlineKind.PeriodPayments, "1"), at);
        rows.Add(Tables.EarlierReportTime, Tables.OnlyRow, new(Rules.ReportMostMs, at));
        rows.Add(Tables.DisputeFloods, parties, at);
        rows.Add(Tables.WrittenOffDebts, new DebtId(parties, Currency.Brl), 1_100);
        rows.Add(Tables.NettingCursor, Tables.OnlyRow, (ChargeId)AdHoc.Report.Session);
        rows.Add(Tables.Archive, 7, new ArchiveBatch(2, Digest.Of([7]), at, [1, 2], [1]));
        rows.Add(Tables.NewestBatch, Tables.OnlyRow, 7);
        rows.Add(Tables.ArchivedIds, 1_500, [0xab, 0xcd, 0xef, 0x01, 0x20, 0x07, 0x01]);
        rows.Add(Tables.ArchivedDue, new(2, new(parties, Currency.Brl)), new(2, 900, 900));
        rows.Add(Tables.ArchivedTariffs, AdHoc.Report.Tariff, 7);
        rows.Add(Tables.ArchivedEvses, AdHoc.Report.Evse, 7);
        rows.Add(Tables.ArchiveDelays, Sample.Leg.Trip, new ArchiveDelay(at, Sample.A));
    }

    private static PendingOffer Offer => new(
        Sample.Window,
        new WaitPlace(PriorityClass.Normal, Sample.Start, 1, Sample.Trip),
        Sample.Window);

    /// <summary>A part of a snapshot with one row in each of two tables.</summary>
    public static StatePart SnapshotPart { get; } = new(
    [
        Section(Tables.Members, Sample.A, Sample.Founders[0].Member),
        Section(
            Tables.Holds, Sample.Leg, new Hold(Sample.Leg, Sample.A, Sample.Request.PriceCap)),
    ]);

    private static StateSection Section<TKey, TValue>(
        Table<TKey, TValue> table, TKey key, TValue value)
        where TKey : notnull =>
        new(table.Name, [new StateRow(table.Key.Encode(key), table.Value.Encode(value))]);

    private Digest Root => StateTree.Empty.Apply(_leaves).Root;

    private static StateVectors OfState(LedgerState state)
    {
        StateVectors rows = new();
        rows.AddAll(state, Tables.Members);
        rows.AddAll(state, Tables.Rules);
        rows.AddAll(state, Tables.Clock);
        rows.AddAll(state, Tables.Lanes);
        rows.AddAll(state, Tables.Locations);
        rows.AddAll(state, Tables.TariffHashes);
        rows.AddAll(state, Tables.Tariffs);
        rows.AddAll(state, Tables.Periods);
        return rows;
    }

    private JsonObject Tree() => new()
    {
        ["rows"] = new JsonArray([.. _rows.Select(each => each.DeepClone())]),
        ["root"] = Root.ToString(),
    };

    private void AddAll<TKey, TValue>(LedgerState state, Table<TKey, TValue> table)
        where TKey : notnull
    {
        foreach ((TKey key, TValue value) in state.Of(table))
        {
            Add(table, key, value);
        }
    }

    private void Add<TKey, TValue>(Table<TKey, TValue> table, TKey key, TValue value)
        where TKey : notnull
    {
        byte[] bytes = table.Value.Encode(value);
        Digest path = table.PathOf(key);
        _leaves.Add(new StateChange(path, Digest.Of(bytes)));
        _rows.Add(new JsonObject
        {
            ["table"] = table.Name,
            ["key"] = VectorFile.Hex(table.Key.Encode(key)),
            ["value"] = VectorFile.Hex(bytes),
            ["path"] = path.ToString(),
            ["valueHash"] = Digest.Of(bytes).ToString(),
        });
    }

    private static void AddProof(
        VectorFile file, string name, StateTree tree, Digest path, Digest root)
    {
        StateProof proof = tree.Prove(path);
        file.Record($"{name} as a record", "StateProof", proof);
        file.Add(name, "stateProof", new JsonObject
        {
            ["hex"] = VectorFile.Hex(StateProof.Codec.Encode(proof)),
            ["path"] = path.ToString(),
            ["valueHash"] = tree.Find(path)?.ToString(),
            ["root"] = root.ToString(),
        });
    }
}
