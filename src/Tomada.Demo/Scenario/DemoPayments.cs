using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Sends a period's payments through a bank that makes mistakes. It pays the first in two parts
/// and the others twice, and it delays the last until it is overdue. The companies and the bank
/// exchange real ISO 20022 files.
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
    private readonly Dictionary<CompanyId, BankNotifications> _notifications = [];
    private string _network = "";

    public async Task RunAsync(CancellationToken stop)
    {
        _network = (await world.A.Control.StatusAsync(stop)).Network;
        Period closed = await world.A.Control.PeriodAsync(period, stop);
        ImmutableArray<CreditTransfer> all =
        [
            .. closed.Payments.Select(each => new CreditTransfer(
                PaymentReference.Of(_network, closed.Number, each.Number), each)),
        ];
        foreach (DemoCompany company in world.Companies)
        {
            _notifications[company.Id] = new BankNotifications();
        }

        Dictionary<string, BankTransfer> asked = [];
        foreach (var payer in all.GroupBy(each => each.Payment.From))
        {
            foreach (BankTransfer each in await OrderAsync(payer.Key, [.. payer], stop))
            {
                asked[each.Reference] = each;
            }
        }

        int seen = await PayBadlyAsync(all, asked, stop);
        // One in parts; each of the others late, and twice.
        int made = all.Length == 0 ? 0 : 1 + (2 * (all.Length - 1));
        world.Prove(Criterion.Exactly(
            "bank-mistakes", seen, made, "mistakes",
            "The payees notice each of the bank's mistakes in their bank statements."));
    }

    /// <summary>The payer writes its file, and the bank reads it.</summary>
    private async Task<ImmutableArray<BankTransfer>> OrderAsync(
        CompanyId payer, ImmutableArray<CreditTransfer> transfers, CancellationToken stop)
    {
        PaymentAccounts accounts = new(
        [
            .. world.Companies.Select(each =>
                new PaymentAccount(each.Id, each.Name, null, each.Id.Value, null, null)),
        ]);
        string file = Path.Combine(Company(payer).Folder, "pay.xml");
        await File.WriteAllBytesAsync(
            file,
            new CreditTransfers(accounts, PainVersion.V9)
                .Write(transfers, TimeProvider.System.GetUtcNow()),
            stop);
        return DemoBank.Take(await File.ReadAllBytesAsync(file, stop));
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
                Book(all[i], whole with { Amount = part });
            }

            ImmutableArray<BankFinding> first = await FindAsync(all[i], all[i].Payment.To, stop);
            seen += first.Length == 0 || first.Any(each => each.Word == BankWord.TooLittle) ? 1 : 0;
            if (i == 0)
            {
                world.Display.Step(
                    $"A simulated bank pays {Company(all[i].Payment.To).Name} only {part} at "
                    + "first, and the rest later.");
                Book(all[i], whole with { Amount = whole.Amount - part });
                await SettleAsync(all[i], stop);
                continue;
            }

            if (i == all.Length - 1)
            {
                await LetBeLateAsync(all[i].Payment, stop);
            }

            Book(all[i], whole, whole);
            ImmutableArray<BankFinding> then = await FindAsync(all[i], all[i].Payment.To, stop);
            seen += then.Any(each => each.Word == BankWord.Twice) ? 1 : 0;
            world.Display.Step(
                $"The bank then pays {Company(all[i].Payment.To).Name} {whole.Amount} twice.");
            await SettleAsync(all[i], stop);
        }

        return seen;
    }

    /// <summary>Lets a payment become overdue, which blocks its payer's reservations.</summary>
    private async Task LetBeLateAsync(Payment payment, CancellationToken stop)
    {
        await world.Clock.SetAsync(LedgerLimits.ClockFactorMax, stop);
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
            + $"customers of {Company(payment.From).Name} cannot reserve at other companies."));
    }

    /// <summary>Has the payer report the payment and the payee confirm it.</summary>
    private async Task SettleAsync(CreditTransfer transfer, CancellationToken stop)
    {
        Payment payment = transfer.Payment;
        await SubmitAsync(transfer, payment.From, BankWord.ToReport, stop);
        await SubmitAsync(transfer, payment.To, BankWord.ToConfirm, stop);
    }

    private async Task SubmitAsync(
        CreditTransfer transfer, CompanyId company, BankWord word, CancellationToken stop)
    {
        ImmutableArray<BankFinding> found = await world.UntilAsync(
            $"{Company(company).Name} to match a payment",
            () => FindAsync(transfer, company, stop),
            all => all.Any(each => each.Word == word),
            stop);
        await Company(company).SubmitAsync(
            BankFindings.BodyOf(found.First(each => each.Word == word))!,
            world.Decisions,
            stop);
    }

    private async Task<ImmutableArray<BankFinding>> FindAsync(
        CreditTransfer transfer, CompanyId company, CancellationToken stop) =>
        await BankFindings.FindAsync(
            Company(company).Control,
            company,
            _network,
            [.. _notifications[company].Entries
                .Where(each => each.Reference == transfer.Reference)],
            stop);

    /// <summary>Books a transfer on both accounts, and notifies both companies.</summary>
    private void Book(CreditTransfer transfer, params BankTransfer[] booked)
    {
        Payment payment = transfer.Payment;
        _notifications[payment.From].Add(_bank.Tell(payment.From.Value, booked, isCredit: false));
        _notifications[payment.To].Add(_bank.Tell(payment.To.Value, booked, isCredit: true));
    }

    private DemoCompany Company(CompanyId id) => world.Company(id);
}
