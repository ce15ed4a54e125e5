using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Keeps the eMSPs outside the network, and applies their terms. Thread-safe.</summary>
internal sealed class OutsideParties(
    HandlerLedger ledger, EmspStore store, Func<CompanyId, string> countryOf)
{
    /// <summary>Applies the decisions of staff to a request. A session that a station has already
    /// started is paid for and stopped.</summary>
    /// <returns>The request, or why it is rejected.</returns>
    public static (VoucherRequest Request, string? Why) Admit(
        SessionRows rows, VoucherRequest request)
    {
        if (request.Backend is not { Payer: { } id } use)
        {
            return (request, null);
        }

        if (rows.Parties.Find(use.Connection, id) is not { } party)
        {
            return (request, OutsideParty.NotEnabled);
        }

        string? why = party.WhyNotStart(currency => rows.Bills.Outside.SumUnpaid(id, currency));
        return request.StartedAt is { } start && party.PaysFor(start)
            ? (request with { Stop = request.Stop ?? why }, null)
            : (request, why);
    }

    /// <summary>Gives a session its payer's tax treatment. One that is billed again keeps its own.
    /// </summary>
    public BackendUse? AddTreatment(SessionRows rows, BackendUse? use, BackendUse? earlier = null)
    {
        if (use?.Payer is not { } payer)
        {
            return use;
        }

        bool? kept = earlier?.Payer == payer ? earlier.IsReverseCharged : null;
        return use with { IsReverseCharged = kept ?? IsReverseCharged(rows, payer) };
    }

    /// <summary>Returns a party's tax treatment, and whether staff have chosen it.</summary>
    public (bool IsReverseCharged, bool IsChosen) FindTreatment(CompanyId id) => store.Read(rows =>
        (IsReverseCharged(rows, id), rows.Parties.FindReverseCharge(id) is not null));

    /// <summary>Gives a party's tax treatment to its sessions that no closed month has. Storing a
    /// session books it again and corrects its CDR. It can always be repeated.</summary>
    /// <param name="party">The party, as one connection reaches it.</param>
    /// <param name="corrected">A closed month whose sales get the treatment too.</param>
    public async Task ApplyTreatmentAsync(OutsideParty party, int? corrected)
    {
        long after = 0;
        while (store.Read(rows => rows.Parties.ListSessions(party, after)) is [_, ..] page)
        {
            after = page[^1].Number;
            await WriteAsync(rows =>
            {
                bool applies = IsReverseCharged(rows, party.Id);
                int closed = rows.Bills.Outside.FindClosed();
                foreach (DriverSession session in
                    from each in page
                    let line = rows.Bills.Outside.FindLast(each.Leg)
                    where line is not { Corrects: null } || line.Period > closed
                        || line.Period == corrected
                    let found = rows.Find(each.Leg)
                    where found?.Backend is { } use && (use.IsReverseCharged ?? false) != applies
                    select found)
                {
                    BackendUse use = session.Backend! with { IsReverseCharged = applies };
                    rows.Put(session with { Backend = use }, ledger.Now());
                }
            });
        }
    }

    /// <summary>Returns whether a session without a line may have got one that a restore has lost.
    /// Staff may have billed a session without a payer to a partner's card.</summary>
    public bool MayBeInvoiced(CpoSession session, DataLoss loss) =>
        loss.MayInclude(ledger.State(), session.Start)
        && store.Read(rows => session switch
        {
            _ when (session.Request ?? session.NextRequest) is { } asked
                && asked.Authorization != session.Grant?.Id =>
                asked.Home == ledger.Self && rows.Bills.Outside.IsUsed(),
            { Voucher.Leg: var leg } => rows.Find(leg)?.Backend?.Payer is not null
                && rows.Bills.Outside.FindSale(leg) is null,
            _ => session is { HasPayer: false, Home: null, Backend: null }
                && rows.Bills.Outside.IsUsed(),
        });

    /// <summary>Books the corrections that a backup had not booked yet in the backup's month. The
    /// lost node did so too, and a later invoice must not repeat them.</summary>
    public Task BackdateAsync(List<CpoSession> decided, DateTimeOffset backupAt)
    {
        Timestamp at = ledger.State().Clock.ToLedger(new(backupAt.ToUnixTimeMilliseconds()));
        List<LegId> sold = store.Read(rows => decided.Select(each => each.Voucher?.Leg)
            .OfType<LegId>().Where(leg => rows.Bills.Outside.FindSale(leg) is not null).ToList());
        return sold.Count == 0
            ? Task.CompletedTask
            : WriteAsync(rows => sold.ForEach(leg => rows.Bills.Mark(leg, at)));
    }

    public OutsideParty? Find(string connection, CompanyId id) =>
        store.Read(rows => rows.Parties.Find(connection, id));

    /// <inheritdoc cref="OutsidePartyRows.List"/>
    public List<OutsideParty> List(string connection = "") =>
        store.Read(rows => rows.Parties.List(connection));

    /// <summary>Adds the parties that are new. The company never sells to itself this way.
    /// </summary>
    public Task AddAsync(string connection, IEnumerable<CompanyId> ids, bool isOn)
    {
        CompanyId[] added =
            [.. ids.Distinct().Where(id => id != ledger.Self && Find(connection, id) is null)];
        return added.Length == 0
            ? Task.CompletedTask
            : WriteAsync(rows => Array.ForEach(added, x => rows.Parties.Add(connection, x, isOn)));
    }

    /// <summary>Runs a change, and waits until it is on disk.</summary>
    public Task WriteAsync(Action<SessionRows> change) => store.WriteAsync(
        rows =>
        {
            change(rows);
            return true;
        },
        CancellationToken.None);

    /// <summary>Where the law is not known, a partner is treated like a member.</summary>
    private bool IsReverseCharged(SessionRows rows, CompanyId id) =>
        rows.Parties.FindReverseCharge(id)
        ?? TaxLaw.IsReverseCharged(countryOf(ledger.Self), countryOf(id))
        ?? ledger.State().Rules.ReverseCharge == true;
}
