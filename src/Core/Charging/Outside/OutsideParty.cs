using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>An eMSP outside the network, as one OCPI connection reaches it.</summary>
/// <param name="Connection">The connection's name.</param>
/// <param name="Id">Its OCPI party, as a company ID.</param>
/// <param name="OffSince">Null while staff allow its drivers, and 0 if they never have.</param>
/// <param name="Limit">The unpaid amount from which no further session starts.</param>
/// <param name="HubStatus">Its OCPI ConnectionStatus, if a hub has sent one.</param>
public sealed record OutsideParty(
    string Connection, CompanyId Id, Timestamp? OffSince, Money? Limit = null,
    string? HubStatus = null)
{
    public const string NotEnabled = "the operator does not accept this card's provider";
    public const string AtLimit = "the card's provider has reached its credit limit here";

    public bool IsOn => OffSince is null && HubStatus != "SUSPENDED";

    /// <summary>Returns why none of its drivers can start a session now, or null.</summary>
    /// <param name="unpaid">Returns what it owes in a currency.</param>
    public string? WhyNotStart(Func<Currency, long> unpaid)
    {
        if (!IsOn)
        {
            return NotEnabled;
        }

        return Limit is { } limit && unpaid(limit.Currency) >= limit.Amount ? AtLimit : null;
    }

    /// <summary>Returns whether it pays for a session that a station has already started.</summary>
    public bool PaysFor(Timestamp start) => !(OffSince <= start);
}
