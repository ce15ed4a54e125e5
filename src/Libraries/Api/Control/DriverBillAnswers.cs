using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>What the company's drivers are billed in one month.</summary>
/// <param name="Month">The month, such as 2026-12.</param>
/// <param name="TimeZone">The time zone in which months end.</param>
/// <param name="Ended">True if the month has ended, so that staff can close it.</param>
/// <param name="Exported">True if staff have closed it, so that its file is final.</param>
/// <param name="Totals">The sums for each currency.</param>
/// <param name="Unpriced">Sessions of this month that are held for review, or whose plan or CDR
/// this node lacks. Each is booked in the month in which it gets a price.</param>
/// <param name="MayRepeat">True if the node was restored in or after this month, so that the file
/// can have lines that you have billed already.</param>
/// <param name="Complete">False if the node has lost data of this month, so that sales may be
/// missing.</param>
/// <param name="OpenMonths">All months that have lines and are not closed, oldest first.</param>
public sealed record DriverBillsAnswer(
    string Month, string TimeZone, bool Ended, bool Exported, BillTotalAnswer[] Totals,
    int Unpriced, bool MayRepeat, bool Complete = true, string[]? OpenMonths = null);

/// <summary>Closes a month of the drivers' bills.</summary>
/// <param name="Month">A month that has ended, such as 2026-12.</param>
/// <param name="Restored">Required while `mayRepeat` is true. It confirms that you check for
/// billed lines.</param>
public sealed record CloseDriverBillsRequest(string Month, bool? Restored = null);

/// <summary>The sum of a month's lines in one currency.</summary>
/// <param name="Lines">The number of charges and corrections.</param>
/// <param name="Net">The amount without tax.</param>
/// <param name="Tax">The tax.</param>
/// <param name="Total">The amount with tax.</param>
public sealed record BillTotalAnswer(long Lines, Money Net, Money Tax, Money Total);
