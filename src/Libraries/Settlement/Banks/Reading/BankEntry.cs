using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>
/// One transfer in a bank file. A collective booking with details gives one entry for each of its
/// transfers. An ID is null where the bank wrote none, or a placeholder such as NONREF.
/// </summary>
public sealed record BankEntry
{
    /// <summary>The IBAN or number of the statement's account, without spaces.</summary>
    public string? Account { get; init; }

    /// <summary>The national code of that account's bank, if the file states it apart.</summary>
    public string? BankCode { get; init; }

    /// <summary>The branch of that account, if the file states it apart.</summary>
    public string? Branch { get; init; }

    /// <summary>The booking day in the bank's time zone, or else the value day.</summary>
    public DateOnly? Day { get; init; }

    /// <summary>
    /// The amount that was transferred, without the fees of the account's bank, in the currency of
    /// <see cref="Booked"/>. It is positive if the file marks the entry as a credit.
    /// </summary>
    public required Money Amount { get; init; }

    /// <summary>The change of the account's balance, including fees.</summary>
    public required Money Booked { get; init; }

    /// <summary>The fees that the file states for this transfer; positive.</summary>
    public Money? Fees { get; init; }

    /// <summary>The amount that the payer ordered, if it is in another currency; signed.</summary>
    public Money? Instructed { get; init; }

    /// <summary>
    /// The bank's ID of the booking. The transfers of a collective booking share it, and some banks
    /// repeat it for different bookings.
    /// </summary>
    public string? EntryId { get; init; }

    /// <summary>The bank's ID of the transfer within the booking.</summary>
    public string? DetailId { get; init; }

    /// <summary>The payer's ID of the transfer.</summary>
    public string? EndToEndId { get; init; }

    /// <summary>The MsgId of the pain.001 file that ordered the transfer.</summary>
    public string? MessageId { get; init; }

    /// <summary>The PmtInfId of the group in that file.</summary>
    public string? PaymentInformationId { get; init; }

    /// <summary>The number of transfers, if this is a collective booking without details.</summary>
    public int? BatchCount { get; init; }

    /// <summary>The remittance texts. The lines of one text are joined by line feeds.</summary>
    public ImmutableArray<string> Texts { get; init; } = [];

    public string? CounterpartyName { get; init; }

    public string? CounterpartyAccount { get; init; }

    /// <summary>
    /// Whether the entry undoes an earlier one, as a reversal or a return. The sign cannot be
    /// trusted then: some banks give a reversal the sign of the original.
    /// </summary>
    public bool IsReversal { get; init; }

    /// <summary>The bank's reason for a return, such as "AC04 (account closed)".</summary>
    public string? ReturnReason { get; init; }

    /// <summary>Whether the entry is a fee of the bank, and not a transfer.</summary>
    public bool IsFee { get; init; }

    /// <summary>Whether the bank has announced the entry but has not booked it.</summary>
    public bool IsPending { get; init; }

    /// <summary>The position of the entry's statement in its file, from 0.</summary>
    public int Statement { get; init; }

    /// <summary>
    /// Describes a contradiction in the entry, such as details that do not add up to the booking.
    /// A person must decide on an entry that has one.
    /// </summary>
    public string? Doubt { get; init; }

    /// <summary>Finds a network's references in the end-to-end ID and the texts.</summary>
    public ImmutableArray<ReferenceMention> FindReferences(string network) =>
        PaymentReference.FindAll(EndToEndId is null ? Texts : Texts.Prepend(EndToEndId), network);
}
