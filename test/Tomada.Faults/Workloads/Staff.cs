using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>The staff of all companies. They review sessions and settle periods.</summary>
internal sealed class Staff(IReadOnlyList<WorkloadSite> sites, Journal journal)
{
    /// <summary>The oldest period that may be open or unpaid.</summary>
    private int _period = 1;

    /// <summary>The number of periods that are closed and paid.</summary>
    public int Settled => _period - 1;

    /// <summary>Submits a transaction again and again until one is in a block.</summary>
    public Task<SubmitAnswer> SubmitUntilDecidedAsync(
        WorkloadSite site, Body body, CancellationToken stop) =>
        site.RetryAsync((control, late) => SubmitAsync(site.Id, control, body, late), stop);

    /// <summary>Closes and pays the oldest open period. Returns false if it must go on later.
    /// </summary>
    /// <param name="closer">The company that closes it.</param>
    /// <param name="stop">Ends it.</param>
    public async Task<bool> TrySettleAsync(WorkloadSite closer, CancellationToken stop)
    {
        try
        {
            Period period = await ReadAsync();
            if (period.State == PeriodState.Open)
            {
                await SubmitAsync(closer.Id, new ClosePeriod(_period), stop);
                period = await ReadAsync();
            }

            await Task.WhenAll(
                period.Payments.Where(each => each.IsOpen).Select(each => PayAsync(each, stop)));
            bool isFinal = (await ReadAsync()).State == PeriodState.Final;
            _period += isFinal ? 1 : 0;
            return isFinal;
        }
        catch (Exception failure) when (WorkloadSite.IsOutage(failure, stop))
        {
            return false;
        }

        Task<Period> ReadAsync() =>
            closer.CallAsync((control, late) => control.PeriodAsync(_period, late), stop);
    }

    /// <summary>Bills the sessions that a node held because its own clock was behind.</summary>
    public static Task<int> BillFutureSessionsAsync(WorkloadSite site, CancellationToken stop) =>
        site.RetryAsync(
            async (control, late) =>
            {
                CpoSessionPageAnswer held =
                    await control.CpoSessionsAsync([("state", "held")], late);
                CpoSessionAnswer[] future = [.. held.Items.Where(each =>
                    each.Review?.EndsWith("is in the future", StringComparison.Ordinal) == true)];
                foreach (CpoSessionAnswer session in future)
                {
                    await control.BillSessionAsync(session.Id, new BillSessionRequest(), late);
                }

                return future.Length;
            },
            stop);

    private async Task PayAsync(Payment payment, CancellationToken stop)
    {
        Digest reference = Digest.Of(BitConverter.GetBytes((_period * 1_000) + payment.Number));
        if (payment.ReferenceHash is null)
        {
            await SubmitAsync(
                payment.From, new ReportPayment(_period, payment.Number, reference), stop);
        }

        await SubmitAsync(payment.To, new ConfirmPayment(_period, payment.Number, reference), stop);
    }

    private Task<SubmitAnswer> SubmitAsync(CompanyId company, Body body, CancellationToken stop) =>
        sites.Single(each => each.Id == company)
            .CallAsync((control, late) => SubmitAsync(company, control, body, late), stop);

    /// <exception cref="UserException">The transaction is in no block.</exception>
    private async Task<SubmitAnswer> SubmitAsync(
        CompanyId company, ControlClient control, Body body, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        SubmitAnswer answer;
        try
        {
            answer = await control.SubmitAsync(body, stop);
        }
        catch (Exception failure) when (WorkloadSite.IsOutage(failure, CancellationToken.None))
        {
            journal.Add(
                new Submission(company, body.Kind, null, null), from, Response.None,
                failure.Message);
            throw;
        }

        LogPlace? place = answer.Outcome is null
            ? null
            : new LogPlace(answer.Height, answer.Index, answer.IsApplied());
        Response response = place switch
        {
            null => Response.None,
            { IsApplied: true } => Response.Accepted,
            _ => Response.Declined,
        };
        journal.Add(
            new Submission(company, body.Kind, answer.Id, place), from, response,
            answer.IsApplied() ? null : answer.Explanation);
        return place is null ? throw UserException.Failed(answer.Explanation) : answer;
    }
}
