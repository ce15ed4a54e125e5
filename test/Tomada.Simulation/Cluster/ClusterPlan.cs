using System.Collections.Immutable;

namespace Tomada.Simulation.Cluster;

/// <summary>At which point of carrying out one step's effects a node dies.</summary>
public enum CrashPoint
{
    /// <summary>Nothing of the step reached the disk.</summary>
    BeforeSync = 1,

    /// <summary>All of it did; nothing was sent.</summary>
    AfterSync = 2,

    /// <summary>Some messages left.</summary>
    WhileSending = 3,

    /// <summary>All messages left; nobody in the node heard of the blocks.</summary>
    AfterSending = 4,
}

/// <summary>What one owner does with the first trip that is proposed.</summary>
public enum FirstAnswer
{
    /// <summary>Every owner accepts.</summary>
    Accept = 1,

    /// <summary>The last leg's owner refuses.</summary>
    Refuse = 2,

    /// <summary>The last leg's owner stays silent until the deadline.</summary>
    Silence = 3,
}

/// <summary>What becomes of the disk of the node that dies.</summary>
public enum DiskLoss
{
    /// <summary>It holds what was synced.</summary>
    None = 0,

    /// <summary>It is empty; the keys are kept elsewhere.</summary>
    Empty = 1,

    /// <summary>An older copy is put back.</summary>
    OlderCopy = 2,
}

/// <summary>Everything that is decided before a history begins.</summary>
public sealed record ClusterPlan
{
    /// <summary>The longest that every company is busy.</summary>
    internal const int LoadMaxMs = 8_000;

    /// <summary>Members; also companies, and legs of a trip.</summary>
    public required int N { get; init; }

    /// <summary>A member that lies; -1: none. Below four members none may.</summary>
    public int Liar { get; init; } = -1;

    /// <summary>What it does.</summary>
    public ClusterLies Lies { get; init; }

    /// <summary>A member that never takes up what one other submits; -1: none.</summary>
    public int Censor { get; init; } = -1;

    /// <summary>Whom it ignores.</summary>
    public int Censored { get; init; }

    /// <summary>Until then every company submits something all the time; 0: none does.</summary>
    public int LoadUntilMs { get; init; }

    public int LossPerMillion { get; init; }

    public int DuplicatePerMillion { get; init; }

    /// <summary>Messages that take up to 3 s, so that others overtake them.</summary>
    public int SlowPerMillion { get; init; }

    public int LatencyMaxMs { get; init; }

    public int ClockSkewMaxMs { get; init; }

    /// <summary>Whether the ledger clock may run faster than the wall.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>Its speed between confirmation and the last session's end.</summary>
    public int FastFactor { get; init; }

    /// <summary>How long a transaction may wait, in wall milliseconds.</summary>
    public int ValidityMs { get; init; }

    /// <summary>From then on nothing fails any more.</summary>
    public int FaultsUntilMs { get; init; }

    /// <summary>The one node that dies.</summary>
    public int CrashNode { get; init; } = -1;

    /// <summary>It dies in its first step with effects from then on.</summary>
    public int CrashAtMs { get; init; }

    public CrashPoint CrashPoint { get; init; } = CrashPoint.BeforeSync;

    public int DownMs { get; init; }

    /// <summary>A node whose links break for a while; -1: none.</summary>
    public int CutNode { get; init; } = -1;

    public int CutAtMs { get; init; }

    public int CutMs { get; init; }

    /// <summary>Whether the cut node still hears the others.</summary>
    public bool IsCutOneWay { get; init; }

    /// <summary>A node whose wall clock jumps, and returns when the faults end; -1: none.</summary>
    public int JumpNode { get; init; } = -1;

    public int JumpMs { get; init; }

    public int JumpAtMs { get; init; }

    public FirstAnswer FirstAnswer { get; init; } = FirstAnswer.Accept;

    /// <summary>The company that proposes the trip, and closes the period.</summary>
    public int Home { get; init; }

    /// <summary>The company that asks for a window which the trip has.</summary>
    public int RivalHome => (Home + 1) % N;

    /// <summary>Ledger milliseconds for the owners to answer.</summary>
    public int DecideWithinMs { get; init; }

    /// <summary>The leg to which no car comes; 0: none.</summary>
    public int NoShowLeg { get; init; }

    /// <summary>The leg that its owner breaks once it is confirmed; 0: none.</summary>
    public int BrokenLeg { get; init; }

    /// <summary>Whether the home takes back a first trip that an owner leaves unanswered.</summary>
    public bool IsFirstCanceled { get; init; }

    /// <summary>Whether a long while passes before anybody pays.</summary>
    public bool PausesUnpaid { get; init; }

    /// <summary>The leg whose session nobody ends; 0: none.</summary>
    public int UnendedLeg { get; init; }

    /// <summary>
    /// Whether the home company acknowledges CDRs but never says that it accepts.
    /// </summary>
    public bool IsHomeSilent { get; init; }

    /// <summary>How companies differ about money; null: each pays what is asked.</summary>
    public MoneyPlan? Money { get; init; }

    /// <summary>What is wanted of the members; empty: they stay as they are.</summary>
    public ImmutableArray<ClusterChange> Changes { get; init; } = [];

    /// <summary>Whether the story of reservation, charging and settlement is told.</summary>
    public bool HasTrips { get; init; } = true;

    /// <summary>Drivers of each company who want the same few EVSEs; 0: none do.</summary>
    public int Crowd { get; init; }

    /// <summary>EVSEs of each company; trips use the first, a rival also the second.</summary>
    public int EvsesEach { get; init; } = 2;

    /// <summary>Whether there is a company that is no founder: number N.</summary>
    public bool HasNewcomer => Changes.Any(
        each => each.Kind is ClusterChangeKind.Admit or ClusterChangeKind.Replace);

    /// <summary>From when on the newcomer's node runs.</summary>
    public int NewcomerFromMs { get; init; }

    /// <summary>What becomes of the disk of the node that dies.</summary>
    public DiskLoss DiskLoss { get; init; }

    /// <summary>
    /// Blocks behind from which on a node takes a snapshot; 0: nobody makes or takes any.
    /// </summary>
    public int SnapshotGap { get; init; }

    /// <summary>Blocks between two snapshots of a node.</summary>
    public int SnapshotEvery { get; init; }

    /// <summary>
    /// Whether the node that dies does so while it takes up a snapshot, or not at all.
    /// </summary>
    public bool DiesAtSnapshot { get; init; }

    /// <summary>Whether busy companies also publish their pages.</summary>
    public bool PublishesPages { get; init; }

    /// <summary>When the copy was made that is put back.</summary>
    public int CopyAtMs { get; init; }

    /// <summary>Nothing fails, all are busy, and one leader ignores one company.</summary>
    public static ClusterPlan Censoring(int members, int censor, int censored) => new()
    {
        N = members,
        LatencyMaxMs = 5,
        FastFactor = 1,
        ValidityMs = 60_000,
        FaultsUntilMs = 1,
        DecideWithinMs = 5_000,
        Censor = censor,
        Censored = censored,
        LoadUntilMs = LoadMaxMs,
    };

    /// <summary>
    /// Everybody wants the same plugs, while a node dies, another is cut off, and from four members
    /// on the last one lies.
    /// </summary>
    public static ClusterPlan Crowded(int members, int drivers, int evses) => new()
    {
        N = members,
        Crowd = drivers,
        EvsesEach = evses,
        HasTrips = false,
        LossPerMillion = 20_000,
        DuplicatePerMillion = 20_000,
        SlowPerMillion = 5_000,
        LatencyMaxMs = 10,
        FastFactor = 1,
        ValidityMs = 30_000,
        FaultsUntilMs = 120_000,
        DecideWithinMs = 10_000,
        CrashNode = 1,
        CrashAtMs = 12_000,
        CrashPoint = CrashPoint.WhileSending,
        DownMs = 20_000,
        CutNode = 0,
        CutAtMs = 50_000,
        CutMs = 15_000,
        Liar = members >= 4 ? members - 1 : -1,
        Lies = members >= 4
            ? ClusterLies.WrongRoot | ClusterLies.InvalidBlock | ClusterLies.WithheldVotes
                | ClusterLies.Replay
            : ClusterLies.None,
    };

    /// <summary>Nothing fails, and the last member cosigns two logs.</summary>
    public static ClusterPlan TwoHeads(int members) => Censoring(members, -1, 0) with
    {
        Liar = members - 1,
        Lies = ClusterLies.TwoHeads,
    };

    /// <summary>
    /// The third of three dies; a fourth wants to join while it is down; later the dead one is
    /// replaced or put out, still while it is down.
    /// </summary>
    public static ClusterPlan JoiningWhileDown(ClusterChangeKind later, int lossPerMillion) =>
        Censoring(members: 3, censor: -1, censored: 0) with
        {
            LossPerMillion = lossPerMillion,
            DuplicatePerMillion = lossPerMillion,
            SlowPerMillion = lossPerMillion,
            FaultsUntilMs = 40_000,
            LoadUntilMs = 0,
            CrashNode = 2,
            CrashAtMs = 1_000,
            DownMs = 45_000,
            HasTrips = false,
            NewcomerFromMs = 500,
            Changes =
            [
                new ClusterChange(ClusterChangeKind.Admit, -1, 2_000),
                new ClusterChange(later, 2, 20_000),
            ],
        };

    /// <summary>The same once no message is lost, doubled or slow any more.</summary>
    public ClusterPlan Healed() => this with
    {
        LossPerMillion = 0,
        DuplicatePerMillion = 0,
        SlowPerMillion = 0,
    };

    public override string ToString() =>
        $"n={N} simulated={IsSimulated} factor={FastFactor} validity={ValidityMs}ms"
        + $" loss={LossPerMillion} duplicate={DuplicatePerMillion} slow={SlowPerMillion}"
        + $" latency={LatencyMaxMs}ms skew={ClockSkewMaxMs}ms faults until {FaultsUntilMs}ms"
        + $" crash of {CrashNode} {CrashPoint} at {CrashAtMs}ms for {DownMs}ms"
        + $" cut of {CutNode} at {CutAtMs}ms for {CutMs}ms"
        + $" one way={IsCutOneWay} jump of {JumpNode} by {JumpMs}ms at {JumpAtMs}ms"
        + $" home={Home} first answer={FirstAnswer} no show={NoShowLeg} unended={UnendedLeg}"
        + $" broken={BrokenLeg} first canceled={IsFirstCanceled}"
        + $" unpaid for long={PausesUnpaid}"
        + $" {(object?)Money ?? "pays"}"
        + $" home silent={IsHomeSilent} liar={Liar} ({Lies}) censor={Censor} of {Censored}"
        + $" load until {LoadUntilMs}ms crowd={Crowd} at {EvsesEach} EVSEs trips={HasTrips}"
        + $" disk={DiskLoss} copied at {CopyAtMs}ms"
        + $" newcomer from {NewcomerFromMs}ms snapshot gap={SnapshotGap} every {SnapshotEvery}"
        + string.Concat(Changes.Select(each => $" {each.Kind}({each.Company}) at {each.AtMs}ms"));
}
