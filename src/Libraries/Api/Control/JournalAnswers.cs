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

/// <summary>Lines of the journal, in the order of booking.</summary>
/// <param name="Lines">The lines after the request's cursor.</param>
/// <param name="After">The cursor for the next request.</param>
/// <param name="More">Whether to ask again at once.</param>
/// <param name="Complete">False if the node lacks a part of the history or has lost data, so that
/// lines may be missing.</param>
public sealed record JournalLinesAnswer(
    JournalLineAnswer[] Lines, string After, bool More, bool Complete = true);

/// <summary>One change of a charge, a rebate or a payment.</summary>
/// <param name="Id">The line's ID.</param>
/// <param name="Corrects">The ID of the item's first line, if this is a later one.</param>
/// <param name="Day">The day on which it counts, such as 2026-12-02.</param>
/// <param name="Kind">SALE, PURCHASE, FEE, CREDIT, WRITE_OFF, PAYMENT or ADJUSTMENT.</param>
/// <param name="Account">DRIVERS, PARTNERS, MEMBERS, PURCHASES or PAYMENTS.</param>
/// <param name="Party">The member or roaming partner.</param>
/// <param name="Driver">The company's own driver, unless they were erased.</param>
/// <param name="Type">RESERVED, AD_HOC, NO_SHOW, PENALTY, REBATE or PAYMENT.</param>
/// <param name="Item">The charge's ID or the payment reference.</param>
/// <param name="Evse">The EVSE of a charge.</param>
/// <param name="EnergyWh">The change of the energy.</param>
/// <param name="Net">The change of the amount without tax.</param>
/// <param name="Tax">The change of the tax.</param>
/// <param name="Total">Their sum. A credit is negative, and so is a payment to others.</param>
public sealed record JournalLineAnswer(
    string Id, string? Corrects, string Day, string Kind, string Account, string? Party,
    string? Driver, string Type, string Item, string? Evse, long EnergyWh, Money Net, Money Tax,
    Money Total);

/// <summary>Closes a month of the journal, and all before it.</summary>
/// <param name="Month">A month that has ended, such as 2026-12.</param>
public sealed record CloseJournalRequest(string Month);
