using System.Collections.Immutable;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Limits of the sessions that a company pays for as eMSP.</summary>
internal static class EmspLimits
{
    /// <summary>The most open vouchers of one card or driver at one CPO. A voucher is open while
    /// its session runs or may still start.</summary>
    public const int OpenPerCardMax = 20;

    /// <summary>The same for sessions that started offline, which arrive together.</summary>
    public const int OpenLatePerCardMax = 200;

    /// <summary>The most stored vouchers without a CDR at one other CPO. Further cards and remote
    /// starts there are rejected.</summary>
    public const int UnbilledPerCpoMax = 1_000_000;

    /// <summary>Sessions without a CDR that a restored CPO gets from one eMSP. Older ones are not
    /// listed for review.</summary>
    public const int UnbilledListedMax = 2_000;

    /// <summary>How often the node looks for sessions that former members have not reported.
    /// </summary>
    public static TimeSpan UnreportedInterval { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Rejected cards at one CPO that are logged each minute.</summary>
    public const int RejectionLogsMax = 60;

    /// <summary>The most requests that wait for the disk. Further callers wait for room.</summary>
    public const int QueueMax = 10_000;

    /// <summary>The most requests that are written with one sync.</summary>
    public const int BatchMax = 256;

    /// <summary>The most expired sessions that one write removes.</summary>
    public const int PruneMax = 64;

    /// <summary>The most sessions on one page of the list for staff.</summary>
    public const int ListedMax = 1_000;

    /// <summary>The most sessions of one CPO that are listed for staff to accept. Further ones
    /// appear as these are decided.</summary>
    public const int RequestsPerCpoMax = 200;

    /// <summary>A CPO's request to accept a session counts as withdrawn if the CPO has not repeated
    /// it for this long.</summary>
    public static TimeSpan RequestKept { get; } = TimeSpan.FromMinutes(1);

    /// <summary>The most versions of the sessions setting that are kept. An older session is judged
    /// by the oldest of them.</summary>
    public const int SettingsKeptMax = 100;

    /// <summary>How long the health warning about a spending limit lasts after the limit was last
    /// reached, in ledger time.</summary>
    public static TimeSpan BreachShownFor { get; } = TimeSpan.FromHours(24);

    /// <summary>The most notices about tariffs that a plan excludes. Those with the most EVSEs are
    /// listed.</summary>
    public const int ExclusionsListedMax = 20;

    /// <summary>How often the ceilings of retail plans are compared with the tariffs.</summary>
    public static TimeSpan ExclusionsInterval { get; } = TimeSpan.FromMinutes(1);

    /// <summary>The most currencies in which one CPO gets standing vouchers, if sessions.currencies
    /// is set.</summary>
    public const int StandingCurrenciesMax = 10;

    /// <summary>The same if it is not set.</summary>
    public const int StandingCurrenciesByDefault = 3;

    /// <summary>How often a standing voucher is sent again, because the CPO may have restored a
    /// backup, in ledger time.</summary>
    public static TimeSpan StandingRepeat { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How often a standing voucher is renewed, in ledger time.</summary>
    public static TimeSpan StandingRenewal { get; } = TimeSpan.FromDays(1);

    /// <summary>A session must start within this time after its authorization.</summary>
    public static TimeSpan StartWithin { get; } = TimeSpan.FromMinutes(15);

    /// <summary>A quote's maximum covers this much more time at full power than its energy takes,
    /// because charging stops only after a meter reading.</summary>
    public static TimeSpan QuoteOverrun { get; } = TimeSpan.FromMinutes(2);

    /// <summary>A quote's maximum covers at least this much time at full power, so that the energy
    /// until a station's first reading is paid.</summary>
    public static TimeSpan QuoteAtLeast { get; } = TimeSpan.FromMinutes(5);

    /// <summary>A running session without progress counts as open for this long.</summary>
    public static TimeSpan SilentOpen { get; } = TimeSpan.FromHours(24);

    /// <summary>How long a running session's progress stays only in memory. After a crash, the
    /// driver sees older values until the CPO's next report.</summary>
    public static TimeSpan ProgressSaveInterval { get; } = TimeSpan.FromMinutes(5);

    /// <summary>How many attempts to price a session of an earlier release its refund waits for.
    /// After that, the credit only lowers the session's amount.</summary>
    public const int RefundWaitTries = 12;

    /// <summary>How long a session is kept, so that the company can bill its driver.</summary>
    public static TimeSpan SessionKept { get; } = TimeSpan.FromDays(400);

    /// <summary>How long a session at another CPO that got no CDR is kept after its voucher has
    /// expired.</summary>
    public static TimeSpan UnbilledKept { get; } = TimeSpan.FromDays(60);

    /// <summary>For this long in wall time, a backend's repeated start command is a duplicate even
    /// if its session has ended. Later, it starts a new session.</summary>
    public static TimeSpan DuplicateWithin { get; } = TimeSpan.FromMinutes(1);

    /// <summary>How long the node waits for a CPO's reply to a start, a stop or an unlock. After
    /// that, the result is unknown.</summary>
    public static TimeSpan OrderTimeout { get; } = TimeSpan.FromSeconds(28);

    /// <summary>How long the node waits for a CPO to store a standing voucher.</summary>
    public static TimeSpan StandingTimeout { get; } = TimeSpan.FromSeconds(6);

    /// <summary>A leg that charges until full is extended this long before its end.</summary>
    public static TimeSpan ExtendBefore { get; } = TimeSpan.FromMinutes(10);

    /// <summary>The time that one such extension adds.</summary>
    public static TimeSpan ExtendBy { get; } = TimeSpan.FromMinutes(20);

    /// <summary>For this long after a reading with power, a car counts as charging.</summary>
    public static TimeSpan ChargingFor { get; } = TimeSpan.FromMinutes(20);

    /// <summary>If the network has no other price in a currency, a CDR is compared with those that
    /// its EVSE had this long before the session, in ledger time.</summary>
    public static TimeSpan EarlierPricesFor { get; } = TimeSpan.FromDays(7);

    /// <summary>Time between two checks of the CDRs that still need a decision.</summary>
    public static TimeSpan ClearingInterval { get; } = TimeSpan.FromMilliseconds(250);

    /// <summary>Time between two checks of an archived CDR that waits for signed values.</summary>
    public static TimeSpan SignedValuesWait { get; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Time after which a car that waits for a reservation gets a reply that names the CPO that has
    /// not responded. By then, a CPO has detected an unreachable station.
    /// </summary>
    public static TimeSpan OwnerAnswer { get; } = TimeSpan.FromSeconds(8);

    /// <summary>
    /// Maximum number of legs in all choices of a waiting trip. This many fit into one transaction
    /// even with the longest IDs.
    /// </summary>
    public const int WaitingLegsMax = 176;

    /// <summary>
    /// Time allowed for a block to include a request to charge now. The window starts in the grid
    /// slot that contains the end of this time.
    /// </summary>
    public static TimeSpan SoonDecided { get; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Minimum free time for a request to charge now. With less, the reply is OCCUPIED.
    /// </summary>
    public static TimeSpan NowAtLeast { get; } = TimeSpan.FromMinutes(2);

    /// <summary>Longest window for a request to charge now.</summary>
    public static TimeSpan NowAtMost { get; } = TimeSpan.FromDays(1);

    /// <summary>Timeout for the CPO's response to a request to charge now.</summary>
    public static TimeSpan NowDecidedWithin { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Extensions of a stop that are offered to a driver.</summary>
    public static ImmutableArray<TimeSpan> MoreOffered { get; } =
        [TimeSpan.FromMinutes(15), TimeSpan.FromMinutes(30), TimeSpan.FromHours(1)];
}
