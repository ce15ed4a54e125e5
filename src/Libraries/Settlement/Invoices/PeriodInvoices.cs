using System.Collections.Immutable;
using System.Globalization;
using NodaTime;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Statements;
using Period = Tomada.Ledger.Period;

namespace Tomada.Settlement.Invoices;

/// <summary>What a node knows about the invoices of one period.</summary>
/// <param name="Network">The network's ID.</param>
/// <param name="Period">The number of the period.</param>
/// <param name="OpenStatementAsync">Opens the company's statement of that period.</param>
/// <param name="LoadAccounts">Loads the details of the companies.</param>
/// <param name="LocationOf">Finds an EVSE's location, unless it was removed.</param>
/// <param name="TimeZone">The time zone of the dates, unless the period has one. Null for
/// UTC.</param>
public sealed record InvoiceSource(
    Digest Network,
    int Period,
    Func<CancellationToken, Task<Statement>> OpenStatementAsync,
    Func<PaymentAccounts> LoadAccounts,
    Func<EvseId, PutLocation?> LocationOf,
    string? TimeZone)
{
    /// <summary>Opens the statement for a list of invoices, which needs only sums of its lines.
    /// </summary>
    public Func<CancellationToken, Task<Statement>> OpenSumsAsync { get; init; } =
        OpenStatementAsync;

    /// <summary>Returns whether the archive may lack invoices that were issued for a period.
    /// </summary>
    public Func<Period, bool> MayLackInvoices { get; init; } = _ => false;

    /// <summary>The period's rebates that this company pays or receives.</summary>
    public IReadOnlyList<AgreedRebate> Rebates { get; init; } = [];

    /// <summary>The credits that were signed in the period. Only these have documents while it is
    /// open.</summary>
    public IReadOnlyList<IssuedCredit> Credits { get; init; } = [];

    /// <summary>How long after the month's end an eMSP outside the network must pay.</summary>
    public TimeSpan OutsidePayWithin { get; init; }

    /// <summary>The network's rules. Without them, invoices state no deadlines.</summary>
    public Rules? Rules { get; init; }

    /// <summary>Whether the user confirms that the new documents were not issued before.</summary>
    public bool IsNotIssued { get; init; }
}

/// <summary>Lists, issues and exports a company's invoices for one closed period.</summary>
/// <param name="source">The period.</param>
/// <param name="archive">The issued invoices.</param>
/// <param name="messages">The language of problems and warnings.</param>
/// <param name="language">The language of new documents; null to choose it by the buyer.</param>
public sealed class PeriodInvoices(
    InvoiceSource source, InvoiceArchive archive, Language messages, Language? language)
{
    /// <exception cref="UserException">The period is not closed, or cannot be read.</exception>
    public async Task<InvoiceListAnswer> ListAsync(CancellationToken stop) =>
        ListOf(await PlanAsync(spool: null, stop));

    /// <summary>
    /// Issues the drafts that have no problems. Calls for one archive must not overlap.
    /// </summary>
    /// <param name="buyer">Limits it to the invoices to one company.</param>
    /// <param name="now">The time of issue.</param>
    /// <param name="stop">Cancels it before anything is issued.</param>
    /// <exception cref="UserException">An invoice may have been issued already.</exception>
    public Task<InvoiceListAnswer> IssueAsync(
        CompanyId? buyer, Timestamp now, CancellationToken stop) =>
        IssueChosenAsync(key => buyer is null || key.Buyer == buyer, now, stop);

    /// <summary>Issues only the credit note with a payment reference, likewise.</summary>
    public Task<InvoiceListAnswer> IssueCreditAsync(
        string reference, Timestamp now, CancellationToken stop) =>
        IssueChosenAsync(key => key.Credit == reference, now, stop);

    private async Task<InvoiceListAnswer> IssueChosenAsync(
        Func<InvoiceKey, bool> isChosen, Timestamp now, CancellationToken stop)
    {
        using Spool spool = archive.CreateSpool();
        Plan plan = await PlanAsync(spool, stop);
        ILookup<bool, Invoice> isReady = plan.Drafts.ToLookup(each =>
            isChosen(each.Charges.Key)
            && !InvoiceChecks.Problems(each, messages).Any());
        DateOnly today = InvoiceSums.DayOf(now, plan.Zone);
        Invoice[] issued = [.. isReady[true].Select(each => each with { IssuedOn = today })];
        issued = [.. issued.Select(each => WithCorrected(each, issued.Select(Describe)))];
        InvoiceListAnswer list = ListOf(plan with
        {
            Stored = [.. plan.Stored, .. issued.Select(Describe)],
            Drafts = [.. isReady[false]],
        });
        if (issued.Length > 0)
        {
            RequireUnused(plan, issued);
            archive.Add(list, write => WriteFiles(issued, write));
        }

        return list;
    }

    /// <summary>
    /// Cancels an issued document, and issues it again under a new number with today's company
    /// details. Calls for one archive must not overlap.
    /// </summary>
    /// <exception cref="UserException">It is unknown or canceled, or the details have problems.
    /// </exception>
    public async Task<InvoiceListAnswer> ReplaceAsync(
        string number, Timestamp now, CancellationToken stop)
    {
        InvoiceAnswer[] issued =
            [.. archive.ReadIndex(source.Period)?.Items.Where(x => x.IssuedOn is not null) ?? []];
        string standing = string.Join(", ", issued.Where(Stands).Select(each => each.Number));
        InvoiceAnswer old = issued.FirstOrDefault(each => each.Number == number && Stands(each))
            ?? throw UserException.Failed(messages[
                $"Period {source.Period} has no issued invoice {number} that can be replaced."
                    + (standing.Length == 0 ? "" : $" It has: {standing}."),
                $"O período {source.Period} não tem uma fatura emitida {number} para substituir."]);
        using Spool spool = archive.CreateSpool();
        (Plan plan, Invoice[] all) = await PlanDraftsAsync(issued, spool, stop);
        Invoice draft = all.FirstOrDefault(each => each.Charges.Key.Matches(old))
            ?? throw UserException.Failed(messages[
                $"This node has not fetched the rebate of {number} from its partner again yet.",
                $"Este nó ainda não recuperou do parceiro o desconto de {number}."]);
        draft = draft with { IssuedOn = InvoiceSums.DayOf(now, plan.Zone) };
        if (string.Join(' ', InvoiceChecks.Problems(draft, messages)) is { Length: > 0 } problems)
        {
            throw UserException.Failed(problems);
        }

        int revision = 1 + issued.Count(x => x.Cancels is not null && draft.Charges.Key.Matches(x));
        Invoice[] added =
        [
            draft with { Number = $"{draft.Number}-C{revision}", Cancels = old },
            draft with { Number = $"{draft.Number}-R{revision}", Replaces = old },
        ];
        InvoiceListAnswer list = ListOf(plan with
        {
            Stored =
            [
                .. issued.Where(each => each.Number != number),
                old with { CanceledBy = added[0].Number },
                .. added.Select(Describe),
            ],
        });
        RequireUnused(plan, added);
        archive.Add(list, write => WriteFiles(added, write));
        return list;
    }

    /// <summary>Writes a zip file with the files of all issued invoices and drafts.</summary>
    public async Task WriteZipAsync(Stream to, CancellationToken stop)
    {
        using Spool spool = archive.CreateSpool();
        Plan plan = await PlanAsync(spool, stop);
        InvoiceArchive.WriteZip(to, write =>
        {
            archive.CopyFiles(source.Period, write);
            WriteFiles(plan.Drafts, write);
        });
    }

    /// <summary>Writes one file. Returns false if the period has no file of this name.</summary>
    public async Task<bool> WriteFileAsync(string name, Stream to, CancellationToken stop)
    {
        bool isFound = false;
        archive.CopyFiles(source.Period, WriteIfNamed);
        if (!isFound)
        {
            using Spool spool = archive.CreateSpool();
            WriteFiles((await PlanAsync(spool, stop)).Drafts, WriteIfNamed);
        }

        return isFound;

        void WriteIfNamed(string each, Action<Stream> write)
        {
            if (each == name)
            {
                write(to);
                isFound = true;
            }
        }
    }

    internal static bool Stands(InvoiceAnswer invoice) =>
        invoice is { IssuedOn: not null, Cancels: null, CanceledBy: null };

    /// <summary>A rebate names its period's invoice, also if both are issued together.</summary>
    private static Invoice WithCorrected(Invoice invoice, IEnumerable<InvoiceAnswer> issued)
    {
        InvoiceKey key = invoice.Charges.Key;
        return key.IsDiscount
            && issued.FirstOrDefault((key with { IsRebate = false }).Matches) is { } corrected
                ? invoice with { Corrected = invoice.Corrected.SetItem(invoice.Period, corrected) }
                : invoice;
    }

    private async Task<Plan> PlanAsync(Spool? spool, CancellationToken stop)
    {
        InvoiceListAnswer? index = archive.ReadIndex(source.Period);
        InvoiceAnswer[] issued = [.. index?.Items.Where(each => each.IssuedOn is not null) ?? []];

        // A rebate can be agreed after the period's other documents were issued, and the note of
        // a credit can be issued before the period has any others.
        int rebates = issued.Count(each => each.Rebate && Stands(each))
            + (index?.Expected.Count(each => each.Rebate) ?? 0);
        if (index is not null && issued.Length == index.Items.Length
            && source.Credits.Count == 0 && issued.All(each => each.Adjustment is null)
            && rebates >= InvoiceSums.KeysOf(source.Rebates).Count())
        {
            return new(issued, [], index.Expected, DateTimeZone.Utc);
        }

        try
        {
            return (await PlanDraftsAsync(issued, spool, stop)).Plan;
        }
        catch (UserException failure) when (index is not null
            && (index.Items.Any(x => x.Adjustment is null)
                || index.Expected.Any(x => x.Adjustment is null)))
        {
            // Issued invoices must stay available, for example after the node has pruned. A
            // credit note alone must not hide that the period's invoices are missing.
            InvoiceAnswer[] stored =
            [
                .. index.Items.Select(each => each.IssuedOn is null
                    ? each with { Problems = [failure.Message], Warnings = [] }
                    : each),
            ];
            return new(stored, [], index.Expected, DateTimeZone.Utc);
        }
    }

    private async Task<(Plan Plan, Invoice[] All)> PlanDraftsAsync(
        InvoiceAnswer[] issued, Spool? spool, CancellationToken stop)
    {
        Statement statement =
            await (spool is null ? source.OpenSumsAsync : source.OpenStatementAsync)(stop);
        Period period = statement.Period;
        bool isClosed = period.State is PeriodState.Closed or PeriodState.Final;
        if (!isClosed && source.Credits.All(each => each.Seller != statement.Company))
        {
            throw UserException.Failed(messages[
                $"Period {period.Number} is not closed yet. Close it, and wait until it is netted.",
                $"O período {period.Number} ainda não foi fechado. Feche-o e aguarde o cálculo."]);
        }

        PaymentAccounts accounts = source.LoadAccounts();
        DateTimeZone zone = InvoiceSums.ZoneOf(period.TimeZone ?? source.TimeZone ?? "UTC");
        InvoiceSums sums = new(source.Network, statement.Company, zone, spool);
        ILookup<bool, InvoiceCharges> isSale =
            (isClosed ? await sums.ReadAsync(statement, source.Rebates, stop) : [])
            .Concat(sums.SumCredits(source.Credits))
            .ToLookup(each => each.Key.Seller == statement.Company);
        Invoice[] all =
        [
            .. isSale[true].Select((each, index) => Draft(each, index + 1, accounts) with
            {
                DisputeBy = source.Rules is null ? null : LastDay(LedgerLimits.EndedStaysMs),
                PayBy = each.Key.IsOutside
                    ? OutsideDeadline.Of(period.Until!.Value, source.OutsidePayWithin, zone.Id).Day
                    : LastDay(source.Rules?.PaymentMs),
                PayTo = each.Key.IsOutside
                    ? accounts.Find(each.Key.Seller, each.Key.Currency)
                    : null,
                MayDifferFromCdrs = each.Key.IsOutside
                    && source.MayLackInvoices(period with { Until = period.From }),
            }),
        ];
        RequireSame(issued, all);

        // Staff can close and invoice the month of outside eMSPs as soon as it has a sale.
        Timestamp chance =
            (statement.IsOutside ? sums.FirstAt : null) ?? FirstChance(period, statement, issued);
        Plan plan = new(
            issued,
            [.. all.Where(each => !issued.Any(each.Charges.Key.Matches))],
            [
                .. isSale[false].Select(each => new ExpectedInvoiceAnswer(
                    each.Key.Seller.Value, each.Key.IsUntaxed, each.Amounts, each.Key.IsRebate,
                    each.Key.Credit)),
            ],
            zone,
            source.MayLackInvoices(period with { Until = chance })
                || archive.HasLost(source.Period));
        return (plan, all);

        DateOnly? LastDay(long? afterMs) => period.Until?.UnixMs + afterMs is { } endMs
            ? InvoiceSums.DayOf(new Timestamp(endMs), zone).AddDays(-1)
            : null;
    }

    /// <summary>Returns the earliest time at which one of the drafts could have been issued.
    /// </summary>
    private Timestamp FirstChance(Period period, Statement statement, InvoiceAnswer[] issued) => (
        from credit in source.Credits
        let reference = PaymentReference.OfCredit(source.Network, credit).ToString()
        where credit.Seller == statement.Company && issued.All(x => x.Adjustment != reference)
        select (Timestamp?)credit.At).Append(period.Until).Min() ?? period.From;

    /// <summary>The date and the company details of a second issue could differ from the first.
    /// </summary>
    private void RequireUnused(Plan plan, Invoice[] invoices)
    {
        if (plan.IsHeld && !source.IsNotIssued)
        {
            string numbers = string.Join(", ", invoices.Select(each => each.Number));
            throw UserException.Failed(messages[
                $"This node was restored or lost data after period {source.Period} ended, so you "
                + $"may already have issued {numbers}. If you have, keep that document, and choose "
                + "the other buyers with --buyer. If you have not, run 'tomada company invoices' "
                + "with --not-issued.",
                $"Este nó foi restaurado ou perdeu dados após o fim do período {source.Period}, e "
                + $"você pode já ter emitido {numbers}. Nesse caso, mantenha o documento emitido. "
                + "Caso contrário, execute 'tomada company invoices' com --not-issued."]);
        }
    }

    /// <summary>
    /// Checks that the statement still gives each issued invoice. Pruned charges can cancel out in
    /// the position, and a draft would then take the number of an issued invoice.
    /// </summary>
    private void RequireSame(InvoiceAnswer[] issued, Invoice[] all)
    {
        if (issued.Where(old => (old.Cancels ?? old.Replaces) is null && !old.Rebate)
            .FirstOrDefault(old => !all.Any(each => each.Number == old.Number
                && each.Charges.Key.Matches(old) && each.Charges.Total == old.Amounts.Total))
            is { Number: var number })
        {
            throw UserException.Failed(messages[
                $"This node no longer has all charges of invoice {number}. Invoice the rest of "
                + "the period from the statement of a member that keeps all blocks.",
                $"Este nó não tem mais todas as cobranças da fatura {number}. Fature o restante do "
                + "período pelo extrato de um membro que guarde todos os blocos."]);
        }
    }

    /// <summary>
    /// Numbers a draft by its place in the period. The number depends only on the ledger, so a node
    /// that was restored from a backup cannot give it to another invoice.
    /// </summary>
    private Invoice Draft(InvoiceCharges charges, int place, PaymentAccounts accounts)
    {
        InvoiceKey key = charges.Key;
        InvoiceParty buyer = new(key.Buyer, accounts.DetailsOf(key.Buyer));

        // Adjustments come in any order, so their numbers have the reference or the buyer instead.
        string untaxed = key.IsUntaxed ? "-O" : "";
        string last = key switch
        {
            { Credit: { } reference } => $"A-{reference[^10..]}{untaxed}",
            { IsRebate: true } => $"D-{key.Buyer.Value.ToUpperInvariant()}-{key.Currency}{untaxed}",
            { IsOutside: true } =>
                $"P-{key.Buyer.Value.ToUpperInvariant()}-{key.Currency}{untaxed}",
            _ => $"{place:00}",
        };
        return new(
            $"{key.Seller.PartyId}-{source.Network.ToString()[..8].ToUpperInvariant()}"
                + $"-{source.Period}-{last}",
            source.Period,
            new(key.Seller, accounts.DetailsOf(key.Seller)),
            buyer,
            charges,
            (
                from period in charges.CorrectedPeriods
                from each in archive.ReadIndex(period)?.Items ?? []
                where Stands(each) && (key with { IsRebate = false, Credit = null }).Matches(each)
                select KeyValuePair.Create(period, each)
            ).ToImmutableSortedDictionary(),
            language ?? InvoiceTexts.For(buyer.Country));
    }

    private InvoiceListAnswer ListOf(Plan plan) => new(
        source.Period,
        [
            .. plan.Stored.Concat(plan.Drafts.Select(Describe))
                .OrderBy(each => each.Number.Length)
                .ThenBy(each => each.Number, StringComparer.Ordinal),
        ],
        plan.Expected);

    private InvoiceAnswer Describe(Invoice invoice) => new(
        invoice.Number,
        invoice.Buyer.Company.Value,
        invoice.Charges.Key.IsUntaxed,
        invoice.IssuedOn?.ToString("O", CultureInfo.InvariantCulture),
        invoice.Charges.Amounts is var sums && invoice.Cancels is null
            ? sums
            : new(-sums.Net, -sums.Tax, -sums.Rounding, -sums.Total),
        invoice.Files,
        [.. InvoiceChecks.Problems(invoice, messages)],
        [.. InvoiceChecks.Warnings(invoice, messages)],
        invoice.Cancels?.Number,
        invoice.Replaces?.Number,
        Rebate: invoice.Charges.Key.IsRebate,
        Adjustment: invoice.Charges.Key.Credit,
        Outside: invoice.Charges.Key.IsOutside);

    private void WriteFiles(Invoice[] invoices, WriteInvoiceFile write)
    {
        foreach (Invoice invoice in invoices)
        {
            InvoiceFilesAnswer files = invoice.Files;
            write(files.Pdf, to => to.Write(InvoicePdf.Write(invoice)));
            write(files.Annex, invoice.Charges.WriteAnnex);
            if ((files.Ubl ?? files.DraftUbl) is { } ubl)
            {
                write(ubl, new InvoiceUbl(invoice).Write);
            }

            if (files.NotaFiscal is { } csv)
            {
                write(csv, to => NotaFiscalCsv.Write(invoice, source.LocationOf, to));
            }
        }
    }

    /// <summary>The invoices of a period: those from the archive, and the new drafts.</summary>
    private sealed record Plan(
        InvoiceAnswer[] Stored, Invoice[] Drafts, ExpectedInvoiceAnswer[] Expected,
        DateTimeZone Zone, bool IsHeld = false);
}
