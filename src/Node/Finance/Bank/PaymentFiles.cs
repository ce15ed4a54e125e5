using System.Globalization;
using System.Text;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;
using Tomada.Settlement.Banks.Writing;

namespace Tomada.Node.Bank;

/// <summary>
/// Creates payment files and Pix codes. Each is stored before anybody sees it, so that no payment
/// is ordered twice.
/// </summary>
internal static class PaymentFiles
{
    /// <exception cref="ControlProblemException">The request is invalid.</exception>
    public static NewPaymentFileAnswer Create(BankSession session, PaymentFileRequest request)
    {
        CreditTransfers writer = new(AccountsOf(session, request), VersionOf(request));
        DateOnly? day = ExecutionDayOf(request, session.Ledger);
        (PaymentMatch Match, string? Obstacle)[] owed =
        [
            .. from match in session.Match().Payments
               where match.IsOwed && (request.Period ?? match.Own.Id.Period) == match.Own.Id.Period
               let isSettled = match.Hold is PaymentHold.Reported or PaymentHold.Paid
               select (match, isSettled ? null : writer.ObstacleTo(TransferOf(match))),
        ];
        PaymentMatch[] due =
            [.. owed.Where(x => x is { Match.Hold: null, Obstacle: null }).Select(x => x.Match)];
        NewPaymentFileAnswer answer = new(
            null,
            [.. due.Select(session.Describe)],
            [
                .. owed.Where(each => each.Match.Hold is not null || each.Obstacle is not null)
                    .Select(x => new LeftOutPaymentAnswer(session.Describe(x.Match), x.Obstacle)),
            ],
            []);
        if (due.Length == 0)
        {
            return answer;
        }

        // A bank rejects a MsgId that it has seen, so each repetition needs another one.
        PainFile file = writer.Write(
            [.. due.Select(TransferOf)], session.Ledger.Now.ToDateTimeOffset(), day,
            attempt: due.Sum(each => each.Orders.Length));
        answer = answer with { Warnings = [.. file.Warnings] };
        if (request.DryRun)
        {
            return answer;
        }

        var matches = due.ToDictionary(each => each.Own.Reference);
        session.Journal.AddFile(
            file.MessageId, session.Ledger.Now, file.ExecutionDay, file.Content,
            from part in file.Groups
            from transfer in part.Transfers
            select OrderOf(matches[transfer.Reference], file.MessageId, part.Id));
        return answer with { File = List(session)[0] };
    }

    /// <summary>Lists the latest payment files, newest first.</summary>
    public static PaymentFileAnswer[] List(BankSession session)
    {
        // A set-off can lower a payment after it was put into a file.
        var waiting = session.Match().Payments
            .Where(each => each.Hold == PaymentHold.InFile)
            .Where(each => each.Orders[^1].Amount <= each.Remainder.Amount)
            .ToDictionary(each => each.Own.Id, each => each.Orders[^1].File);
        var orders = session.Journal.Orders().ToLookup(each => each.File);
        return
        [
            .. session.Journal.Files().Select(file => new PaymentFileAnswer(
                file.Id,
                file.CreatedAt,
                BankViews.Day(file.ExecutionDay),
                [.. orders[file.Id].Select(each => ReferenceOf(each.Payment))],
                [
                    .. from order in orders[file.Id]
                       let payment = session.Find(order.Payment)?.Payment
                       where payment is not null
                       group order.Amount by payment.Amount.Currency into amounts
                       select new Money(amounts.Sum(), amounts.Key),
                ],
                orders[file.Id].Any(each => waiting.GetValueOrDefault(each.Payment) != file.Id))),
        ];

        string ReferenceOf(PaymentId id) =>
            PaymentReference.Of(session.Ledger.Network, id.Period, id.Number).ToString();
    }

    /// <summary>Creates a payment's Pix code, or returns the one that is waiting to be paid.
    /// </summary>
    /// <exception cref="ControlProblemException">The payment cannot be paid by Pix now.</exception>
    public static PixCodeAnswer PixCodeOf(BankSession session, string reference)
    {
        PaymentMatch match = session.RequireOwed(reference);
        OwnPayment own = match.Own;
        PaymentAccount? payee = session.Accounts.FindPix(own.Partner);
        string? warning = payee?.ChangeWarning(session.Ledger.Now.ToDateTimeOffset());
        if (match is { Hold: PaymentHold.InPixCode, Orders: [.., var last] }
            && last.Amount <= match.Remainder.Amount)
        {
            return new PixCodeAnswer(
                Encoding.UTF8.GetString(session.Journal.ContentOf(last.File)!),
                own.Payment.Amount with { Amount = last.Amount },
                IsRepeated: true,
                warning);
        }

        if (match.Hold is PaymentHold.PayeeLate or PaymentHold.NotReceived)
        {
            throw ControlProblem.Unprocessable(
                $"{own.Reference} is on hold, because money from {own.Partner} is missing. To pay "
                + "it anyway, run 'tomada company bank release' first.",
                $"{own.Reference} está retido, pois falta um pagamento de {own.Partner}.");
        }

        if (match.Hold is not null)
        {
            throw ControlProblem.Unprocessable(
                $"{own.Reference} may already be paid or ordered. Check your bank account. "
                + "To pay it again, run 'tomada company bank release' first.",
                $"{own.Reference} pode já ter sido pago ou enviado ao banco. Atualize a página.");
        }

        if (PixCode.ObstacleTo(payee, match.Remainder) is { } obstacle)
        {
            throw ControlProblem.Unprocessable(
                $"Cannot create a Pix code for {own.Reference}: {obstacle}",
                $"Não foi possível gerar o código Pix. Detalhes em inglês: {obstacle}");
        }

        string payload = PixCode.Of(payee!, match.Remainder, own.Reference).Payload;
        string id = FormattableString.Invariant($"PIX-{own.Reference.Short}-{match.Orders.Length}");
        session.Journal.AddFile(
            id, session.Ledger.Now, null, Encoding.UTF8.GetBytes(payload),
            [OrderOf(match, id, null)]);
        return new PixCodeAnswer(payload, match.Remainder, IsRepeated: false, warning);
    }

    private static CreditTransfer TransferOf(PaymentMatch match) =>
        new(match.Own.Reference, match.Own.Payment with { Amount = match.Remainder });

    private static PaymentOrder OrderOf(PaymentMatch match, string file, string? group) =>
        new(match.Own.Id, file, group, match.Remainder.Amount, match.Returns, match.Signs);

    private static PaymentAccounts AccountsOf(BankSession session, PaymentFileRequest request)
    {
        try
        {
            return request.Accounts is { } json
                ? PaymentAccounts.Parse(Encoding.UTF8.GetBytes(json))
                : session.Accounts;
        }
        catch (FormatException invalid)
        {
            throw ControlProblem.BadRequest($"Invalid accounts: {invalid.Message}");
        }
    }

    private static PainVersion VersionOf(PaymentFileRequest request) => request.Version switch
    {
        3 => PainVersion.V3,
        9 or null => PainVersion.V9,
        var other => throw ControlProblem.Invalid("version", $"{other}", "3 or 9", "3 ou 9"),
    };

    private static DateOnly? ExecutionDayOf(PaymentFileRequest request, BankLedger ledger)
    {
        if (request.ExecutionDate is not { } text)
        {
            return null;
        }

        if (!DateOnly.TryParseExact(
            text, BankViews.DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None,
            out DateOnly day))
        {
            throw ControlProblem.Invalid(
                "executionDate", text, $"a date such as {BankViews.Day(ledger.Today)}", "uma data");
        }

        return CreditTransfers.ObstacleTo(day, ledger.Now.ToDateTimeOffset()) is { } obstacle
            ? throw ControlProblem.BadRequest(
                obstacle, "Escolha uma data de pagamento entre hoje e daqui a um ano.")
            : day;
    }
}
