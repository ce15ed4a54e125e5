using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Export;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Network;
using Tomada.Node.PublicApi.Proofs;
using Tomada.Node.PublicApi.Settlements;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.PublicApi.Trips;
using Tomada.Primitives;
using static Tomada.Node.PublicApi.Http.ApiParameter;

namespace Tomada.Node.PublicApi;

/// <summary>
/// What everybody may read of a node; it changes nothing. Each route stands here with what the
/// OpenAPI document says of it, and answers with a record of <c>Tomada.Api.Public</c>.
/// </summary>
internal sealed class PublicRoutes(
    LedgerClient desk,
    PublicHistory chronicle,
    NodeMetrics metrics,
    EventStream events,
    Exports exports,
    LongReads reads,
    StatisticsEndpoints statistics,
    StateEndpoints states,
    LogEndpoints log,
    WitnessEndpoint witness,
    PlaceEndpoints places,
    ConsensusEndpoints consensus,
    LiveSources? live)
{
    private const string SessionName = "trip/number/attempt; its slashes may stand as they are.";

    /// <summary>Every route there is.</summary>
    public void Map(IEndpointRouteBuilder builder)
    {
        ApiRoutes routes = new(
            builder, metrics, new ResponseCache(() => desk.State.Height));
        MapNetwork(routes);
        MapBlocks(routes);
        MapTrips(routes);
        MapLog(routes);
        MapProofs(routes);
        MapStreams(routes);
        MapStatistics(routes);
    }

    private void MapStatistics(ApiRoutes routes)
    {
        ApiParameter days = new("days", typeof(int), "How many, today included.")
        {
            Min = 1,
            Max = PublicApiLimits.DaysMax,
            Default = PublicApiLimits.DaysDefault,
        };
        routes.Json(
            new("/v1/statistics", "getStatistics",
                "Energy, money, refusals and waiting of the last days, and a year's uptime.", days),
            statistics.ReadAsync);
        routes.Text(
            new("/v1/export/statistics.csv", "exportStatistics",
                "The same numbers of each day and company as CSV (RFC 4180).", days),
            "text/csv",
            statistics.CsvAsync);
    }

    private void MapNetwork(ApiRoutes routes)
    {
        NetworkEndpoints network = new(desk, chronicle, log, live);
        routes.Json(
            new("/v1/network", "getNetwork", "The network and how much it withstands."),
            network.Network);
        routes.Json(
            new("/v1/consensus", "getConsensus",
                "Who takes part in deciding now, and how long it takes, as this node sees it."),
            consensus.Read);
        routes.Json(
            new("/v1/locations", "listLocations", "Sites with their EVSEs, by id; not cut."),
            network.LocationsAsync);
        routes.Json(
            new("/v1/tariffs", "listTariffs", "Price lists in force, by id; not cut."),
            network.Tariffs);
        routes.Json(
            new("/v1/places", "listPlaces",
                "Places that this company plans journeys between: by name, the best match first, "
                + "or by id, in the order asked for.",
                new("name", typeof(string),
                    "How a word of the name begins; accents do not matter."),
                new("id", typeof(string), "Ids with commas between them.")),
            places.Find);
        routes.Json(
            new("/healthz", "getHealth", "Whether the process answers."), NetworkEndpoints.Health);
        routes.Json(
            new("/readyz", "getReadiness", "Whether the node has read its chain; 503 until then."),
            network.ReadinessAsync);
        routes.Text(
            new("/openapi/v1.json", "getOpenApi", "This document."),
            ApiJson.MediaType,
            NetworkEndpoints.OpenApiAsync);
        GovernanceEndpoints governance = new(desk, chronicle);
        routes.JsonOfBlock(
            new("/v1/companies", "listCompanies", "Members by id, then who was one; not cut."),
            governance.CompaniesAsync);
        routes.Json(
            new("/v1/companies/{id}", "getCompany", "One company.", Id("As br-abc.")),
            governance.CompanyAsync);
        routes.Json(
            new("/v1/governance/proposals", "listProposals",
                "Open changes of the members, the oldest first; not cut."),
            governance.Proposals);
        routes.Json(
            new("/v1/governance/proposals/{id}", "getProposal", "One open change of the members.",
                DigestId),
            governance.Proposal);
    }

    private void MapBlocks(ApiRoutes routes)
    {
        BlockEndpoints blocks = new(desk, chronicle, reads);
        routes.JsonOfBlock(
            new("/v1/blocks", "listBlocks", "Blocks, newest first.", Limit, Before),
            blocks.ListAsync);
        routes.JsonForEver(
            new("/v1/blocks/{height}", "getBlock", "One block with its entries.", Number("height")),
            blocks.One);
        routes.Json(
            new("/v1/blocks/{height}/certificate", "getCertificate",
                "What proves that the block was decided, as this node has it.", Number("height")),
            blocks.Certificate);
        routes.Json(
            new("/v1/blocks/{height}/votes", "getHeardVotes",
                "The votes of a height that this node heard, unchecked. They are there some "
                + "seconds after the block and for a day; after a fork they hold what no "
                + "certificate shows.",
                Number("height")),
            blocks.Votes);
        routes.JsonOfBlock(
            new("/v1/transactions", "listTransactions",
                "Transactions, newest first; kind, outcome and company narrow the list together.",
                Limit,
                Before,
                new("kind", typeof(string), "As ProposeTrip."),
                Outcome,
                new("company", typeof(string), "Who asked.")),
            blocks.TransactionsAsync);
        routes.Json(
            new("/v1/transactions/{id}", "getTransaction", "One transaction.", DigestId, Wait)
            {
                MayBePending = true,
            },
            blocks.TransactionAsync);
    }

    private void MapTrips(ApiRoutes routes)
    {
        TripEndpoints trips = new(chronicle);
        routes.Json(
            new("/v1/trips", "listTrips", "Trips, newest first.", Limit, Before), trips.ListAsync);
        routes.Json(
            new("/v1/trips/{id}", "getTrip", "One trip with its legs.", DigestId), trips.OneAsync);
        routes.Json(
            new("/v1/waiting", "listWaiting",
                "Trips on the waiting list, in the order in which they are served.",
                Limit,
                Before,
                new("evse", typeof(string),
                    "company/name: only trips that have this EVSE in one of their choices.")),
            new WaitingEndpoints(desk).List);
        routes.Json(
            new("/v1/sessions/{**id}", "getSession", "One charging session.", Id(SessionName)),
            trips.SessionAsync);
        routes.Json(
            new("/v1/cdrs/{**id}", "getCdr", "What a session cost.", Id(SessionName)),
            trips.CdrAsync);
        SettlementEndpoints settlements = new(chronicle);
        routes.Json(
            new("/v1/settlements", "listSettlements", "Settlement periods, newest first.",
                Limit, Before),
            settlements.ListAsync);
        routes.Json(
            new("/v1/settlements/{period}", "getSettlement", "One settlement period.",
                Number("period")),
            settlements.OneAsync);
    }

    private void MapLog(ApiRoutes routes)
    {
        routes.Text(
            new("/checkpoint", "getCheckpoint",
                "The newest head that a quorum cosigned (C2SP tlog-checkpoint)."),
            LogEndpoints.TextType,
            log.CheckpointAsync);
        routes.Text(
            new("/tile/{**path}", "getTile",
                "A tile of hashes or a bundle of entries (C2SP tlog-tiles).",
                InPath("path", typeof(string),
                    "Level or entries, and index, as 0/x001/234 or entries/001.p/7.")),
            LogEndpoints.BinaryType,
            log.TileAsync);
        routes.Json(
            new("/v1/network/genesis", "getGenesis",
                "The network's beginning, signed by all founders; its draft's hash is the "
                + "network's id."),
            log.Genesis);
        routes.Text(
            new("/v1/network/policy", "getPolicy",
                "The quorum of companies that a head needs (C2SP tlog-policy)."),
            LogEndpoints.TextType,
            log.PolicyAsync);
        routes.Json(
            new("/v1/proofs/consistency", "getConsistency",
                "That the log of one size begins that of another.",
                new("from", typeof(long), "Entries of the older log.") { IsRequired = true },
                new("to", typeof(long), "Of the newer one; by default the newest cosigned.")),
            log.Consistency);
        routes.Post(
            new(WitnessEndpoint.Path, "addCheckpoint",
                "Cosigns a head of this log (C2SP tlog-witness)."),
            LogEndpoints.TextType,
            witness.AddAsync);
    }

    private void MapProofs(ApiRoutes routes)
    {
        ReceiptEndpoints receipts = new(chronicle, log);
        routes.Text(
            new("/v1/transactions/{id}/receipt", "getTransactionReceipt",
                "A receipt of a transaction (c2sp.org/tlog-proof@v1).", DigestId, Wait)
            {
                MayBePending = true,
            },
            LogEndpoints.TextType,
            receipts.TransactionAsync);
        routes.Text(
            new("/v1/trips/{id}/receipt", "getTripReceipt",
                "A receipt of the entry that confirmed a trip.", DigestId, Wait)
            {
                MayBePending = true,
            },
            LogEndpoints.TextType,
            receipts.TripAsync);
        routes.Text(
            new("/v1/log/{index}/receipt", "getEntryReceipt", "A receipt of an entry of the log.",
                InPath("index", typeof(long), "Log index.") with { Min = 0 }, Wait)
            {
                MayBePending = true,
            },
            LogEndpoints.TextType,
            log.EntryAsync);
        routes.Json(
            new("/v1/state", "getStateRow",
                "A row of the state after a block, or its absence, with the proof.",
                new("table", typeof(string), "A table of spec/encoding.md, State tree.")
                {
                    IsRequired = true,
                },
                new("key", typeof(string), "The row's key: an id as it is, anything else in JSON.")
                {
                    IsRequired = true,
                },
                AtHeight,
                Wait),
            states.RowAsync);
        routes.Json(
            new("/v1/state/{path}", "getState",
                "What the state after a block has at a path, or that it has nothing there.",
                InPath("path", typeof(Digest), "SHA-256(table, 00, key), spec/encoding.md."),
                AtHeight,
                Wait),
            states.PathAsync);
        EvidenceEndpoints evidence = new(chronicle);
        routes.Json(
            new("/v1/evidence", "listEvidence",
                "Members proven to have contradicted themselves, by id; not cut."),
            evidence.List);
        routes.Json(
            new("/v1/evidence/{id}", "getEvidence",
                "One proof, as a file that verifies offline.", Id("company.kind.height.ballot.")),
            evidence.One);
    }

    private void MapStreams(ApiRoutes routes)
    {
        routes.Stream(
            new("/v1/events", "streamEvents", "Blocks as server-sent events.",
                new("from", typeof(long), "Log index to start at.") { Min = 0 },
                new("Last-Event-ID", typeof(long), "The last id received; wins over from.")
                {
                    Place = ParameterPlace.Header,
                    Min = 0,
                }),
            "text/event-stream",
            events.ServeAsync);
        routes.Text(
            new("/v1/export/transactions.csv", "exportCsv", "Transactions as CSV (RFC 4180).",
                ApiParameter.Range),
            "text/csv",
            exports.CsvAsync);
        routes.Text(
            new("/v1/export/transactions.jsonl", "exportJsonLines", "Transactions as JSON lines.",
                ApiParameter.Range),
            "application/jsonl",
            exports.JsonLinesAsync);
        routes.Text(
            new("/v1/export/transactions.parquet", "exportParquet", "Transactions as Parquet.",
                ApiParameter.Range),
            Exports.ParquetType,
            exports.ParquetAsync);
        routes.Json(
            new("/v1/export/transactions/manifest", "exportManifest",
                "What an export of the same part must hold.", ApiParameter.Range),
            exports.ManifestAsync);
    }
}
