using System.Collections.Immutable;
using System.Text;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Writing;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Sends a period's payments through a bank, with real ISO 20022 files. If every check runs, the
/// bank makes mistakes: it pays the first in two parts and the others twice, and it delays the last
/// until it is overdue.
/// </summary>
internal sealed class DemoPayments(DemoWorld world, DemoTrip trip, int period)
{
    /// <summary>A payment is overdue after eight hours: four seconds at top speed.</summary>
    public const long DueAfterMs = 8L * 60 * 60 * 1_000;

    /// <summary>
    /// The payment time once the period has closed. An overdue payment becomes a loss after this
    /// long, so it must outlast any delay in slowing the clock down again.
    /// </summary>
    public const long LossAfterMs = 90L * 24 * 60 * 60 * 1_000;

    private readonly DemoBank _bank = new(TimeProvider.System);

    public async Task RunAsync(CancellationToken stop)
    {
        if (!world.Options.RunsEveryCheck)
        {
            await PayAsync(stop);
            return;
        }

        var (all, asked) = await OrderAllAsync(stop);
        int seen = await PayBadlyAsync(all, asked, stop);
        // One in parts; each of the others late, and twice.
        int made = all.Length == 0 ? 0 : 1 + (2 * (all.Length - 1));
        world.Prove(Criterion.Exactly(
            "bank-mistakes", seen, made, "mistakes",
            "The payees notice each of the bank's mistakes in their bank statements."));
    }

    /// <summary>Sends the payments through a bank that makes no mistake.</summary>
    public async Task PayAsync(CancellationToken stop)
    {
        var (all, asked) = await OrderAllAsync(stop);
        foreach (CreditTransfer each in all)
        {
            await BookAsync(each, [asked[each.Reference.ToString()]], stop);
            await SettleAsync(each, stop);
        }
    }

    /// <summary>Returns the period's payments, and the bank's orders by their reference.</summary>
    private async Task<(ImmutableArray<CreditTransfer>, Dictionary<string, BankTransfer>)>
        OrderAllAsync(CancellationToken stop)
    {
        string network = (await world.Up[0].Control.StatusAsync(stop)).Network;
        Period closed = await world.Up[0].Control.PeriodAsync(period, stop);
        ImmutableArray<CreditTransfer> all =
        [
            .. closed.Payments.Select(each => new CreditTransfer(
                PaymentReference.Of(network, closed.Number, each.Number), each)),
        ];
        Dictionary<string, BankTransfer> asked = [];
        foreach (CompanyId payer in all.Select(each => each.Payment.From).Distinct())
        {
            foreach (BankTransfer each in await OrderAsync(payer, stop))
            {
                asked[each.Reference] = each;
            }
        }

        return (all, asked);
    }

    /// <summary>The payer writes its file, and the bank reads it.</summary>
    private async Task<ImmutableArray<BankTransfer>> OrderAsync(
        CompanyId payer, CancellationToken stop)
    {
        PaymentAccounts accounts = new(
        [
            .. world.Founders.Select(each =>
                new PaymentAccount(each.Id, each.Name, null, each.Id.Value, null, null)),
        ]);
        BankClient bank = new(Company(payer).Control);
        PaymentFileRequest request = new(
            period, Accounts: Encoding.UTF8.GetString(PaymentAccounts.Codec.EncodeJson(accounts)));
        NewPaymentFileAnswer created = await world.UntilAsync(
            $"{Company(payer).Name} to write its payment file",
            () => bank.CreateFileAsync(request, stop),
            answer => answer.File is not null,
            stop);
        byte[] content = await bank.DownloadAsync(created.File!.Id, stop);
        string file = Path.Combine(Company(payer).Folder, "pay.xml");
        await File.WriteAllBytesAsync(file, content, stop);
        return DemoBank.Take(content);
    }

    /// <summary>Books the payments, and returns how many mistakes the payees noticed.</summary>
    private async Task<int> PayBadlyAsync(
        ImmutableArray<CreditTransfer> all,
        Dictionary<string, BankTransfer> asked,
        CancellationToken stop)
    {
        int seen = 0;
        for (int i = 0; i < all.Length; i++)
        {
            BankTransfer whole = asked[all[i].Reference.ToString()];
            Money part = whole.Amount with { Amount = whole.Amount.Amount / 2 };
            if (i == 0)
            {
                await BookAsync(all[i], [whole with { Amount = part }], stop);
            }

            BankPaymentAnswer first = await FindAsync(all[i], all[i].Payment.To, stop);
            seen += first.Result == (i == 0 ? "UNDERPAID" : "NONE") ? 1 : 0;
            if (i == 0)
            {
                world.Display.Step(
                    $"A simulated bank pays {Company(all[i].Payment.To).Name} only {part} at "
                    + "first, and the rest later.");
                await BookAsync(all[i], [whole with { Amount = whole.Amount - part }], stop);
                await SettleAsync(all[i], stop);
                continue;
            }

            if (i == all.Length - 1)
            {
                await LetBeLateAsync(all[i].Payment, stop);
            }

            await BookAsync(all[i], [whole, whole], stop);
            BankPaymentAnswer then = await FindAsync(all[i], all[i].Payment.To, stop);
            seen += then.Result == "OVERPAID" ? 1 : 0;
            world.Display.Step(
                $"The bank then pays {Company(all[i].Payment.To).Name} {whole.Amount} twice.");
            await SettleAsync(all[i], stop);
        }

        return seen;
    }

    /// <summary>Lets a payment become overdue, which blocks its payer's reservations.</summary>
    private async Task LetBeLateAsync(Payment payment, CancellationToken stop)
    {
        TimeSpan due = TimeSpan.FromMilliseconds(DueAfterMs);
        await world.Clock.SetAsync(
            DemoClock.FactorWithin(due, world.Clock.Reaction, LedgerLimits.ClockFactorMax), stop);
        await world.UntilAsync(
            "a payment to become overdue",
            () => world.A.Control.PeriodAsync(period, stop),
            seen => seen.Payments[payment.Number - 1].State == PaymentState.Overdue,
            stop);
        await world.Clock.SetAsync(1, stop);
        string why = (await trip.AskOnceMoreAsync(stop)).TryGetProperty("why", out var said)
            ? said.GetString() ?? ""
            : "";
        world.Prove(Criterion.Exactly(
            "late-payment",
            why.Contains("overdue", StringComparison.OrdinalIgnoreCase) ? 1 : 0,
            1,
            "refusal",
            $"The bank delays the payment to {Company(payment.To).Name}. While it is overdue, "
            + $"customers of {Company(payment.From).Name} cannot reserve at other "
            + "companies."));
    }

    /// <summary>Has the payer report the payment and the payee confirm it.</summary>
    private async Task SettleAsync(CreditTransfer transfer, CancellationToken stop)
    {
        Payment payment = transfer.Payment;
        await SubmitAsync(transfer, payment.From, stop);
        await SubmitAsync(transfer, payment.To, stop);
    }

    /// <summary>Retries, because the payee's node may not have the payer's report yet.</summary>
    private async Task SubmitAsync(
        CreditTransfer transfer, CompanyId company, CancellationToken stop) =>
        await world.UntilAsync(
            $"{Company(company).Name} to match a payment",
            () => new BankClient(Company(company).Control)
                .SubmitAsync(new BankSubmitRequest([$"{transfer.Reference}"]), stop),
            answer => answer.Submitted is [{ Failure: null }],
            stop);

    private async Task<BankPaymentAnswer> FindAsync(
        CreditTransfer transfer, CompanyId company, CancellationToken stop)
    {
        BankReviewAnswer review = await world.UntilAsync(
            $"{Company(company).Name} to list a payment",
            () => new BankClient(Company(company).Control).ReviewAsync(stop),
            answer => answer.Payments.Any(IsIt),
            stop);
        return review.Payments.First(IsIt);

        bool IsIt(BankPaymentAnswer each) => each.Reference == $"{transfer.Reference}";
    }

    /// <summary>Books a transfer on both accounts. Both companies import their notification.
    /// </summary>
    private async Task BookAsync(
        CreditTransfer transfer, BankTransfer[] booked, CancellationToken stop)
    {
        foreach (CompanyId company in (CompanyId[])[transfer.Payment.From, transfer.Payment.To])
        {
            byte[] file = _bank.Tell(company.Value, booked, company == transfer.Payment.To);
            await new BankClient(Company(company).Control)
                .ImportAsync([(file.Length, () => new MemoryStream(file))], isDryRun: false, stop);
        }
    }

    private DemoCompany Company(CompanyId id) => world.Company(id);
}
