using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Demo.Scenario;

/// <summary>
/// The payments of a period go through a bank that makes mistakes: it pays the first in two parts,
/// the others twice, and the last not at all until it is overdue. Files go there and back as
/// between a company and a real one.
/// </summary>
internal sealed class DemoPayments(DemoWorld world, DemoTrip trip, int period)
{
    /// <summary>How long a payment may take: eight hours, which the fastest clock has in 4 s.
    /// </summary>
    public const long WindowMs = 8L * 60 * 60 * 1_000;

    private readonly DemoBank _bank = new(TimeProvider.System);
    private readonly Dictionary<CompanyId, BankNotifications> _told = [];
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
            _told[company.Id] = new BankNotifications();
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
            "the bank paid in parts, late and twice; each payee saw it, and confirmed nothing "
            + "before all had come"));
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

    /// <summary>Two days of bookings; how many mistakes the payees noticed.</summary>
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
            Tell(first);
            if (i == 0)
            {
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
            Tell(then.Where(each => each.NeedsCare));
            await SettleAsync(all[i], stop);
        }

        return seen;
    }

    /// <summary>Nothing comes until the rules call it overdue: its debtor gets no credit.</summary>
    private async Task LetBeLateAsync(Payment payment, CancellationToken stop)
    {
        await trip.SetClockAsync(LedgerLimits.ClockFactorMax, stop);
        await world.UntilAsync(
            "a payment to be overdue",
            () => world.A.Control.PeriodAsync(period, stop),
            seen => seen.Payments[payment.Number - 1].State == PaymentState.Overdue,
            stop);
        await trip.SetClockAsync(1, stop);
        string why = (await trip.AskOnceMoreAsync(stop)).TryGetProperty("why", out var said)
            ? said.GetString() ?? ""
            : "";
        world.Prove(Criterion.Exactly(
            "late-payment",
            why.Contains("overdue", StringComparison.Ordinal) ? 1 : 0,
            1,
            "refusal",
            $"the bank did not pay {payment.Amount} to {Company(payment.To).Name} in time; a "
            + $"driver of {Company(payment.From).Name} was told: {why}"));
    }

    /// <summary>Each says on the ledger what its own bank told it.</summary>
    private async Task SettleAsync(CreditTransfer transfer, CancellationToken stop)
    {
        Payment payment = transfer.Payment;
        await SayAsync(transfer, payment.From, BankWord.ToReport, stop);
        await SayAsync(transfer, payment.To, BankWord.ToConfirm, stop);
        world.Display.Step(
            $"{Company(payment.From).Name} paid {Company(payment.To).Name}; both said so on the "
            + "ledger");
    }

    private async Task SayAsync(
        CreditTransfer transfer, CompanyId company, BankWord word, CancellationToken stop)
    {
        ImmutableArray<BankFinding> found = await world.UntilAsync(
            $"the ledger to wait for {company}'s word on a payment",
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
            [.. _told[company].Entries.Where(each => each.Reference == transfer.Reference)],
            stop);

    /// <summary>The bank books it on both accounts, and tells both.</summary>
    private void Book(CreditTransfer transfer, params BankTransfer[] booked)
    {
        Payment payment = transfer.Payment;
        _told[payment.From].Add(_bank.Tell(payment.From.Value, booked, isCredit: false));
        _told[payment.To].Add(_bank.Tell(payment.To.Value, booked, isCredit: true));
    }

    private void Tell(IEnumerable<BankFinding> found)
    {
        foreach (BankFinding each in found)
        {
            world.Display.Step(BankFindings.Words(each));
        }
    }

    private DemoCompany Company(CompanyId id) => world.Companies.Single(each => each.Id == id);
}
