/** Every limit of the page, with what happens at it. */
export const Limits = {
  /** Newest blocks kept by the live list; older ones are dropped and read again when asked for. */
  liveBlocksMax: 500,
  /** Blocks read at first, and per request while a gap is filled. */
  livePageSize: 50,
  /** The pause between two updates of the live blocks, in ms. Faster blocks are skipped. */
  feedEveryMs: 1_000,
  /** The same pause after a block could not be loaded, in ms. */
  feedRetryMs: 3_000,
  /** A live block with more entries is not loaded, and shows only its number of transactions. */
  headlineEntriesMax: 200,
  /** A trip shows this many of the first and of the last steps of a stop, and more on request. */
  stepsPerEnd: 5,
  /** Steps of a trip that are loaded at the same time. */
  stepsAtOnce: 4,
  /** Rows of one list; after that the list offers no further page. */
  listRowsMax: 2000,
  /** Sites listed beside the map at first, and more at each wish. */
  sitesShown: 60,
  /** A network up to both sizes is loaded whole. */
  wholeLocationsMax: 1_000,
  wholeEvsesMax: 2_500,
  /** Locations that a larger network's map or search loads. The map clusters the others. */
  sitesLoaded: 300,
  /** The pause after a map movement or an input, before locations are loaded, in ms. */
  settleMs: 200,
  /** Names of locations and EVSEs in memory. At the limit, they are loaded again as needed. */
  namesMax: 20_000,
  /** Rows per request of a list. */
  listPageSize: 50,
  /** Answers remembered for reading while the node is away; the oldest goes first. */
  rememberedMax: 600,
  /** A request without an answer is given up after this, in ms. */
  requestTimeoutMs: 10_000,
  /** A stream that has said something and is silent for this long is opened anew, in ms. */
  streamSilenceMs: 30_000,
  /** First and longest wait before the stream is opened again, in ms; it doubles in between. */
  retryFirstMs: 500,
  retryLongestMs: 8_000,
  /** Failed attempts after which "reconnecting" becomes "offline". */
  attemptsUntilOffline: 3,
  /** The network's own record is read again at most this often while blocks come, in ms. */
  networkEveryMs: 5_000,
  /** A list that follows the chain is read again at most this often, in ms. */
  refreshEveryMs: 2_000,
  /** … and no sooner than after so many times as long as reading it took. */
  restTimes: 2,
  /** Locations are read again at most this often, in ms. */
  sitesEveryMs: 5_000,
  /** Tariffs that are loaded from a network with many locations. */
  tariffsMax: 500,
  /** The front page reloads its figures at most this often, in ms. */
  overviewEveryMs: 15_000,
  /** What changes without a block is read again after this, in ms. */
  beatMs: 10_000,
  /** A proof that is not there yet is asked for again after this, in ms, or as the node says … */
  proofRetryMs: 1_000,
  /** … but no later than this. */
  proofRetryLongestMs: 10_000,
  /** While blocks come, the newest head is checked at most this often, in ms. */
  headEveryMs: 5_000,
  /** Other companies' nodes that this page may read, as many as its node's policy lets it. */
  nodesMax: 32,
  /** Another company's node that says nothing for so long is away, in ms. */
  nodeTimeoutMs: 5_000,
  /** While another company's node is read, the page's own is tried this often, in ms. */
  ownNodeEveryMs: 10_000,
  /** The other companies' newest heads are compared this often, in ms. */
  headsEveryMs: 60_000,
  /** Characters of a search; the field takes no more. */
  searchTextMax: 200,
  /** Pages of each list that are looked through for the start of an id. */
  searchPagesMax: 4,
  /** Rows per request where a list is only looked through. */
  widePageSize: 100,
  /** Trips that waited and are asked for one by one, to compare companies; older ones are not. */
  waitedMax: 100,
  /** Places of the waiting list that are proven; the page says so of a longer one. */
  waitingProven: 20,
  /** Hits shown; who gets so many says more. */
  searchHitsMax: 50,
  /** Children of one node of a JSON tree shown at once; the rest is only counted. */
  treeChildrenMax: 200,
} as const;
