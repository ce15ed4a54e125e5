using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The sums of a month's journal, with tax and after credits and rebates. Amounts are
/// listed by currency.</summary>
/// <param name="Month">The month, such as 2026-12.</param>
/// <param name="TimeZone">The time zone of its days.</param>
/// <param name="Ended">Whether it has ended.</param>
/// <param name="Complete">False if the node lacks a part of the history, has not booked all of it
/// yet, or has lost data of this month.</param>
/// <param name="Drivers">Sales to the company's own drivers and guests, at any CPO.</param>
/// <param name="Partners">Sales to roaming partners.</param>
/// <param name="Members">Sales to other members.</param>
/// <param name="Purchases">Purchases from other members.</param>
/// <param name="Payments">Payments from members and roaming partners, less those to them.</param>
/// <param name="Closed">True if staff have closed it, so that it gets no more lines.</param>
public sealed record JournalAnswer(
    string Month, string TimeZone, bool Ended, bool Complete, Money[] Drivers, Money[] Partners,
    Money[] Members, Money[] Purchases, Money[] Payments, bool Closed = false);

/// <summary>Closes a month of the journal, and all before it.</summary>
/// <param name="Month">A month that has ended, such as 2026-12.</param>
public sealed record CloseJournalRequest(string Month);
