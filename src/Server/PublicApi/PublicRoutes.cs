using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Export;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Network;
using Tomada.Node.PublicApi.Proofs;
using Tomada.Node.PublicApi.Settlements;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.PublicApi.Trips;
using Tomada.Primitives;
using static Tomada.Node.PublicApi.Http.ApiParameter;
using static Tomada.Node.PublicApi.Http.ApiRoute;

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
    FollowEndpoints follow,
    LocationEndpoints locations)
{
    private const string SessionName =
        "The session id: trip/number/attempt. The slashes need no encoding.";

    private static readonly Audience s_tripDriver =
        new() { LegOf = id => new LegId(new TripId(Digest.Parse(id)), 1) };

    private static readonly Audience s_sessionDriver =
        new() { LegOf = id => SessionId.Parse(id).Leg };

    /// <summary>Every route there is.</summary>
    public void Map(IEndpointRouteBuilder builder)
    {
        ApiRoutes routes = new(
            builder, metrics, new ResponseCache(() => desk.State.Height),
            context => ReaderGuard.ViewOf(context, desk));
        MapNetwork(routes);
        MapBlocks(routes);
        MapTrips(routes);
        MapSettlements(routes);
        MapLog(routes);
        MapProofs(routes);
        MapArchive(routes);
        MapEvidence(routes);
        MapStreams(routes);
        MapStatistics(routes);
        follow.Map(routes);
    }

    private void MapStatistics(ApiRoutes routes)
    {
        ApiParameter days = new("days", typeof(int), "The number of days, including today.")
        {
            Min = 1,
            Max = PublicApiLimits.DaysMax,
            Default = PublicApiLimits.DaysDefault,
        };
        routes.Json(
            Audit("/v1/statistics", "getStatistics",
                "Get daily totals for energy, money, rejections and waiting, and a year's uptime.",
                days),
            statistics.ReadAsync);
        routes.Text(
            Audit("/v1/export/statistics.csv", "exportStatistics",
                "Export the daily totals as CSV (RFC 4180).", days),
            "text/csv",
            statistics.CsvAsync);
    }

    private void MapNetwork(ApiRoutes routes)
    {
        NetworkEndpoints network = new(desk, chronicle, log, follow.Side);
        routes.Json(
            Open("/v1/network", "getNetwork", "Get the network and its fault tolerance."),
            network.Network);
        routes.Json(
            Audit("/v1/consensus", "getConsensus",
                "Get each member's participation in consensus and the latency, as this node sees "
                    + "them."),
            consensus.Read);
        MapLocations(routes);
        routes.Json(
            Open("/v1/tariffs", "listTariffs",
                "List current tariffs, ordered by id. Without parameters, returns all.",
                TariffEndpoints.Parameters),
            new TariffEndpoints(desk).List);
        routes.Json(
            Open("/v1/places", "listPlaces",
                "Find places on this company's road map. A search by name returns the best match "
                    + "first. A lookup by id returns the places in the requested order.",
                new("name", typeof(string),
                    "The start of a word in the name. Accents are ignored."),
                new("id", typeof(string), "Comma-separated place ids.")),
            places.Find);
        routes.Json(
            Lenient("/healthz", "getHealth", "Check that the process is running."),
            NetworkEndpoints.Health);
        routes.Json(
            Lenient(
                "/readyz", "getReadiness",
                "Check that the node follows a network that can decide. Otherwise returns 503."),
            network.ReadinessAsync);
        routes.Text(
            Lenient("/openapi/v1.json", "getOpenApi", "Get this OpenAPI document."),
            ApiJson.MediaType,
            NetworkEndpoints.OpenApiAsync);
        GovernanceEndpoints governance = new(desk, chronicle);
        routes.JsonOfBlock(
            Open("/v1/companies", "listCompanies", "List all members by id, then former members."),
            governance.CompaniesAsync);
        routes.Json(
            Open("/v1/companies/{id}", "getCompany", "Get a company.", Id(
                "The company id, such as br-abc.")),
            governance.CompanyAsync);
        routes.Json(
            Audit("/v1/governance/proposals", "listProposals",
                "List all pending membership changes, oldest first."),
            governance.Proposals);
        routes.Json(
            Audit("/v1/governance/proposals/{id}", "getProposal",
                "Get a pending membership change.", DigestId),
            governance.Proposal);
    }

    private void MapLocations(ApiRoutes routes)
    {
        routes.Json(
            Open("/v1/locations", "listLocations",
                "List locations with their EVSEs. Without parameters, returns all, ordered by id.",
                [.. LocationQuery.Parameters, LocationQuery.ClustersParameter]),
            locations.ListAsync);
        routes.Json(
            Open("/v1/statuses", "listStatuses",
                "List the current status of the EVSEs at the selected locations, ordered by id.",
                LocationQuery.Parameters),
            locations.ListStatusesAsync);
    }

    private void MapBlocks(ApiRoutes routes)
    {
        BlockEndpoints blocks = new(desk, chronicle, reads);
        routes.JsonOfBlock(
            Audit("/v1/blocks", "listBlocks", "List blocks, newest first.", Limit, Before),
            blocks.ListAsync);
        routes.JsonForEver(
            Audit(
                "/v1/blocks/{height}", "getBlock",
                "Get a block with its entries.", Number("height")),
            blocks.One);
        routes.Json(
            Audit("/v1/blocks/{height}/certificate", "getCertificate",
                "Get this node's certificate, which proves that the block was decided.",
                Number("height")),
            blocks.Certificate);
        routes.Json(
            Audit("/v1/blocks/{height}/votes", "getHeardVotes",
                "Get the unverified votes that this node received for a height. They are available "
                    + "from a few seconds after the block until a day later. After a fork, they "
                    + "can contain evidence that is in no certificate.",
                Number("height")),
            blocks.Votes);
        routes.JsonOfBlock(
            Audit("/v1/transactions", "listTransactions",
                "List transactions, newest first. A transaction must match all given filters.",
                Limit,
                Before,
                new("kind", typeof(string), "Filter by kind, such as ProposeTrip."),
                Outcome,
                new("company", typeof(string), "Filter by the company that signed.")),
            blocks.TransactionsAsync);
        routes.Json(
            Audit("/v1/transactions/{id}", "getTransaction", "Get a transaction.",
                DigestId, Wait) with
            {
                MayBePending = true,
            },
            blocks.TransactionAsync);
    }

    private void MapTrips(ApiRoutes routes)
    {
        TripEndpoints trips = new(chronicle);
        routes.Json(
            Audit(
                "/v1/trips", "listTrips",
                "List trips, newest first.", Limit, Before), trips.ListAsync);
        routes.Json(
            Audit("/v1/trips/{id}", "getTrip", "Get a trip with its legs.", DigestId) with
            {
                Audience = s_tripDriver,
            },
            trips.OneAsync);
        routes.Json(
            Audit("/v1/waiting", "listWaiting",
                "List waiting trips in the order in which they are served.",
                Limit,
                Before,
                new("evse", typeof(string),
                    "Return only trips that have this EVSE in one of their choices.")),
            new WaitingEndpoints(desk).List);
        routes.Json(
            Audit("/v1/sessions/{**id}", "getSession", "Get a charging session.",
                Id(SessionName)) with
            {
                Audience = s_sessionDriver,
            },
            trips.SessionAsync);
        routes.JsonOfBlock(
            Audit("/v1/cdrs", "listCdrs",
                "List CDRs, those of the newest trip or ad hoc session first. The CDRs of a trip "
                    + "stay on one page, even if they exceed the limit.",
                Limit,
                Before,
                new("period", typeof(int), "Return only CDRs that this period netted, even partly.")
                {
                    Min = 1,
                },
                new("disputed", typeof(bool), "If true, return only CDRs that were disputed.")),
            new CdrEndpoints(chronicle, reads).ListAsync);
        routes.Json(
            Audit("/v1/cdrs/{**id}", "getCdr", "Get a charge detail record (CDR).",
                Id(SessionName)) with
            {
                Audience = s_sessionDriver,
            },
            trips.CdrAsync);
    }

    private void MapSettlements(ApiRoutes routes)
    {
        SettlementEndpoints settlements = new(chronicle, reads);
        routes.Json(
            Audit("/v1/settlements", "listSettlements", "List settlement periods, newest first.",
                Limit, Before),
            settlements.ListAsync);
        routes.Json(
            Audit("/v1/settlements/{period}", "getSettlement", "Get a settlement period.",
                Number("period")),
            settlements.OneAsync);
        routes.Json(
            Audit("/v1/settlements/{period}/items", "listSettlementItems",
                "List the CDRs, fees, penalties and refunds that a period netted. The limit "
                    + "counts trips and ad hoc sessions, so a page can have more items or none.",
                Number("period"), Limit, Before),
            settlements.ItemsAsync);
    }

    private void MapLog(ApiRoutes routes)
    {
        routes.Text(
            Open("/checkpoint", "getCheckpoint",
                "Get the latest checkpoint that a quorum cosigned (C2SP tlog-checkpoint)."),
            LogEndpoints.TextType,
            log.CheckpointAsync);
        routes.Text(
            Audit("/tile/{**path}", "getTile",
                "Get a tile of hashes or a bundle of entries (C2SP tlog-tiles).",
                InPath("path", typeof(string),
                    "The tile's level and index, such as 0/x001/234 or entries/001.p/7.")) with
            {
                Audience = new() { IsOpen = LogEndpoints.IsHashTile },
            },
            LogEndpoints.BinaryType,
            log.TileAsync);
        routes.Json(
            Audit("/v1/log/readable", "getReadableLog",
                "Get how much of the log you can download. Without a token, it ends before the "
                    + "oldest withheld trip."),
            log.ReadableAsync);
        routes.Json(
            Open("/v1/network/genesis", "getGenesis",
                "Get the genesis, signed by all founders. The hash of its draft is the network "
                    + "id."),
            log.Genesis);
        routes.Text(
            Open("/v1/network/policy", "getPolicy",
                "Get the keys and the quorum that a checkpoint needs (C2SP tlog-policy)."),
            LogEndpoints.TextType,
            log.PolicyAsync);
        routes.Json(
            Open("/v1/proofs/consistency", "getConsistency",
                "Get a proof that an older log is a prefix of a newer one.",
                new("from", typeof(long), "The size of the older log.") { IsRequired = true },
                new(
                    "to", typeof(long),
                    "The size of the newer log. Default: the latest checkpoint.")),
            log.ConsistencyAsync);
        routes.Post(
            Open(WitnessEndpoint.Path, "addCheckpoint",
                "Cosign a checkpoint of this log (C2SP tlog-witness)."),
            LogEndpoints.TextType,
            witness.AddAsync);
    }

    private void MapProofs(ApiRoutes routes)
    {
        ReceiptEndpoints receipts = new(chronicle, log);
        routes.Text(
            Audit("/v1/transactions/{id}/receipt", "getTransactionReceipt",
                "Get a receipt for a transaction (c2sp.org/tlog-proof@v1).", DigestId, Wait) with
            {
                // A trip has the ID of the transaction that requested its stops.
                Audience = s_tripDriver,
                MayBePending = true,
            },
            LogEndpoints.TextType,
            receipts.TransactionAsync);
        routes.Text(
            Audit("/v1/trips/{id}/receipt", "getTripReceipt",
                "Get a receipt for the entry that confirmed a trip.", DigestId, Wait) with
            {
                Audience = s_tripDriver,
                MayBePending = true,
            },
            LogEndpoints.TextType,
            receipts.TripAsync);
        routes.Text(
            Audit("/v1/log/{index}/receipt", "getEntryReceipt", "Get a receipt for a log entry.",
                InPath("index", typeof(long), "Log index.") with { Min = 0 }, Wait) with
            {
                MayBePending = true,
            },
            LogEndpoints.TextType,
            log.EntryAsync);
        routes.Json(
            Audit("/v1/state", "getStateRow",
                "Get a state record after a block, or its absence, with a proof.",
                new("table", typeof(string), "A table name (spec/encoding.md, State tree).")
                {
                    IsRequired = true,
                },
                new("key", typeof(string),
                    "The record's key: an id unchanged, or any other key as JSON.")
                {
                    IsRequired = true,
                },
                AtHeight,
                Wait),
            states.RowAsync);
        routes.Json(
            Audit("/v1/state/{path}", "getState",
                "Get the state record at a path after a block, or its absence, with a proof.",
                InPath("path", typeof(Digest), "SHA-256(table, 00, key), spec/encoding.md."),
                AtHeight,
                Wait),
            states.PathAsync);
    }

    private void MapArchive(ApiRoutes routes) => routes.Json(
        Audit("/v1/archive/{**id}", "getArchivedRecord",
            "Get an archived trip or ad hoc session after a block, with a proof.",
            Id("A trip, leg or session id. The slashes need no encoding."),
            AtHeight,
            Wait),
        states.ArchivedAsync);

    private void MapEvidence(ApiRoutes routes)
    {
        EvidenceEndpoints evidence = new(chronicle);
        routes.Json(
            Audit("/v1/evidence", "listEvidence",
                "List all evidence of equivocation, ordered by id."),
            evidence.List);
        routes.Json(
            Audit("/v1/evidence/{id}", "getEvidence",
                "Download evidence as a file that can be verified offline.",
                Id("company.kind.height.ballot.")),
            evidence.One);
    }

    private void MapStreams(ApiRoutes routes)
    {
        routes.Stream(
            Audit("/v1/events", "streamEvents", "Stream blocks as server-sent events.",
                new("from", typeof(long), "Log index to start at.") { Min = 0 },
                new("Last-Event-ID", typeof(long), "The last id received. Overrides from.")
                {
                    Place = ParameterPlace.Header,
                    Min = 0,
                }),
            "text/event-stream",
            events.ServeAsync);
        routes.Text(
            Audit(
                "/v1/export/transactions.csv", "exportCsv",
                "Export transactions as CSV (RFC 4180).",
                ApiParameter.Range),
            "text/csv",
            exports.CsvAsync);
        routes.Text(
            Audit(
                "/v1/export/transactions.jsonl", "exportJsonLines",
                "Export transactions as JSON Lines.",
                ApiParameter.Range),
            "application/jsonl",
            exports.JsonLinesAsync);
        routes.Text(
            Audit(
                "/v1/export/transactions.parquet", "exportParquet",
                "Export transactions as Parquet.",
                ApiParameter.Range),
            Exports.ParquetType,
            exports.ParquetAsync);
        routes.Json(
            Audit("/v1/export/transactions/manifest", "exportManifest",
                "Get the totals that an export of the same range must match.", ApiParameter.Range),
            exports.ManifestAsync);
    }
}
