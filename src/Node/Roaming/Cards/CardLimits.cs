namespace Tomada.Node.Roaming.Cards;

/// <summary>Limits of a company's cards and of the card lists between members.</summary>
public static class CardLimits
{
    /// <summary>
    /// Cards of one company. Adding more is rejected, and so is a longer list from another member.
    /// Its backends can store twice as many tokens, including those of apps.
    /// </summary>
    public const int CardsMax = 2_000_000;

    /// <summary>Tokens of all eMSPs outside the network. Further ones are rejected.</summary>
    public const int OutsideTokensMax = 20_000_000;

    /// <summary>Maximum length of a card's label, in characters. A longer one is rejected.
    /// </summary>
    public const int LabelMax = 64;

    /// <summary>Maximum size of a CSV file of cards. A larger one is rejected.</summary>
    public const int FileBytesMax = 1024 * 1024 * 1024;

    /// <summary>Invalid rows that a failed import names. Further ones are only counted.</summary>
    public const int ImportErrorsMax = 20;

    /// <summary>Cards in one page of the control API.</summary>
    public const int ShownMax = 1_000;

    /// <summary>Cards in one message to a CPO. A larger message is rejected.</summary>
    public const int PageCardsMax = 2_000;

    /// <summary>Conflicts that are named for each member. Further ones are only counted.</summary>
    public const int ConflictsNamedMax = 20;

    /// <summary>Cards that are checked in one write when a list is erased or replaced.</summary>
    public const int SweepCardsMax = 20_000;

    /// <summary>
    /// Times in a burst that a member can send its list from the start. It regains one a minute.
    /// </summary>
    public const int RestartsMax = 10;

    /// <summary>Complete pulls in a row without a backend's token after which its card is removed.
    /// </summary>
    public const int TokenMissesMax = 2;

    /// <summary>Complete pulls in a row without a backend's token after which the token is erased.
    /// Until then, sessions that are reported late still reach the backend.</summary>
    public const int TokenMissesKept = 35;

    /// <summary>How long a roaming partner's blocked token is kept. One that was learned from a tap
    /// is erased if it is not used for twice as long.</summary>
    public static readonly TimeSpan OutsideTokenIdle = TimeSpan.FromDays(35);

    /// <summary>
    /// Attempts to read a responding CPO's copy of the list after a restore. The list is then sent
    /// anyway.
    /// </summary>
    public const int ComparisonAttemptsMax = 3;

    /// <summary>Cards that one CPO's copy of a small list may block after a restore. A copy that
    /// would block more is ignored, with a warning.</summary>
    public const int LostBlocksMax = 20;

    /// <summary>The same for a large list, as a share of its cards.</summary>
    public const int LostBlocksPercentMax = 1;

    /// <summary>
    /// How long after a restore a node takes card blocks from the CPOs' copies of its list. It does
    /// so for longer while its cards are suspended.
    /// </summary>
    public static readonly TimeSpan ComparedFor = TimeSpan.FromDays(7);

    /// <summary>Interval at which an eMSP confirms that a CPO's copy of its list is current.
    /// </summary>
    public static readonly TimeSpan ConfirmPeriod = TimeSpan.FromSeconds(10);

    /// <summary>Interval at which a CPO writes the time of the last confirmation to disk.</summary>
    public static readonly TimeSpan ConfirmationSavePeriod = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long a list stays fresh after its last confirmation. It is also the longest time that an
    /// eMSP pays for a blocked card, and that it keeps the ID of a removed card.
    /// </summary>
    public static readonly TimeSpan FreshFor = TimeSpan.FromHours(24);

    /// <summary>Timeout for a CPO's response to a part of a list, which is then resent.</summary>
    public static readonly TimeSpan PageTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Delay before a list is offered again to a CPO that did not respond.</summary>
    public static readonly TimeSpan RetryPeriod = TimeSpan.FromMilliseconds(500);

    /// <summary>Interval between checks for members that joined or left.</summary>
    public static readonly TimeSpan MembersPeriod = TimeSpan.FromSeconds(1);
}
