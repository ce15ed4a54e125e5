using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Control;
using Tomada.Node.Control.Notifications;
using Tomada.Primitives;
using Tomada.Testing.Driver;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>
/// A company's staff. They work on weekdays, except at Easter and in one week of holiday. They act
/// once on each notice, up to two working days after it, and never look for work.
/// </summary>
internal sealed class Office(Market market, Member self, Dice dice, DateOnly holiday)
{
    private static readonly DateOnly[] s_easter = [new(2026, 4, 3), new(2026, 4, 6)];

    private readonly List<(int Day, HealthProblemAnswer Notice)> _inbox = [];
    private readonly HashSet<string> _neglected = [];
    private HashSet<string> _received = [];
    private int _workingDays;

    public Member Self => self;

    /// <summary>Whether the company has stopped paying for good.</summary>
    public bool HasDefaulted { get; set; }

    /// <summary>Whether it has chosen not to complete a payment of which it was notified.</summary>
    public bool IsAtFault => HasDefaulted || _neglected.Count > 0;

    public async Task WorkAsync()
    {
        Receive();
        DateOnly today = market.Today;
        bool isClosed = today.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday
            || s_easter.Contains(today)
            || (today >= holiday && today < holiday.AddDays(7));
        if (isClosed)
        {
            return;
        }

        foreach ((_, HealthProblemAnswer notice) in _inbox.Where(x => x.Day <= _workingDays))
        {
            market.Log($"{self.Id} acts on {notice.Action}: {notice.Message}");
            await ActAsync(notice);
        }

        _inbox.RemoveAll(each => each.Day <= _workingDays);
        _workingDays++;
    }

    /// <summary>Lowers a charge to its true amount, as <c>company credit-cdr</c> does.</summary>
    public async Task CorrectAsync(TrueCharge charge)
    {
        JsonNode found = await self.CallAsync($"adjustments/charge?id={charge.Id}");
        market.Log($"{self.Id} corrects {charge.Id}: {found.ToJsonString()}");
        CreditCdr credit = new(charge.Id, charge.Half);

        // The credit's own block can retire the charge. The rejection then asks to try again.
        if ((bool)found["isOnLedger"]!
            && await self.SubmitAsync(credit, ReasonCode.NothingToCredit))
        {
            return;
        }

        (long amount, Currency currency) = charge.Half;
        await self.CallAsync(
            "adjustments",
            $$$"""
            {"charge":"{{{charge.Id}}}","owed":{"amount":{{{amount}}},"currency":"{{{currency}}}"}}
            """);
    }

    private void Receive()
    {
        self.CheckHealth();
        HealthProblemAnswer[] open =
            [.. self.Get<HealthReport>().ListProblems().Where(each => each.Action is not null)];
        _inbox.AddRange(open.ExceptBy(_received, ProblemTracker.KeyOf)
            .Select(each => (_workingDays + dice.Int(0, 2), each)));
        _received = [.. open.Select(ProblemTracker.KeyOf)];
        _neglected.IntersectWith(open.Select(each => each.Subject));
    }

    private Task ActAsync(HealthProblemAnswer notice) => notice.Action switch
    {
        "pay" or "paySoon" or "payLate" or "payAdjustment" => PayAsync(notice),
        "releasePayment" => ReleaseAsync(notice),
        "issueInvoices" => self.CallAsync($"invoices/{notice.Subject.Split('/')[1]}/issued", "{}"),
        "confirm" or "confirmAdjustment" => ReconcileAsync(),
        "respond" => RespondAsync(ChargeOf(notice)),
        "judgeDispute" => JudgeAsync(ChargeOf(notice)),

        // These need only a phone call, or the other company resolves them.
        "remind" or "askToConfirm" or "judgePayment" => Task.CompletedTask,
        "remindAdjustment" or "reviewAdjustment" => Task.CompletedTask,
        _ => throw new InvalidOperationException($"An ordinary month has no task like {notice}."),
    };

    private TrueCharge ChargeOf(HealthProblemAnswer notice) =>
        market.Charges.Single(each => $"{each.Id}" == notice.Subject);

    private DisputeState? StateOf(TrueCharge charge) =>
        self.State.Of(Tables.Disputes).GetValueOrDefault(charge.Id)?.State;

    private async Task PayAsync(HealthProblemAnswer notice)
    {
        if (HasDefaulted)
        {
            return;
        }

        bool isCareless = notice.Action is "pay" or "paySoon" && dice.OneIn(3);
        bool isPartial = isCareless && dice.OneIn(2);
        if (isCareless && !isPartial)
        {
            market.Log($"{self.Id} puts it off");
            _neglected.Add(notice.Subject);
            return;
        }

        await ReconcileAsync();

        // The page for paying asks for this review after a partial transfer.
        await ReleaseAsync(each =>
            (string?)each["result"] == "UNDERPAID" && (string?)each["hold"] == "NEEDS_REVIEW");
        JsonNode created = await self.CallAsync("bank/payment-files", "{}");
        if (created["file"] is not { } file)
        {
            market.Log($"{self.Id} gets no file: {created["leftOut"]!.ToJsonString()}");
            return;
        }

        // Only a payment that is not late yet brings another notice about its remainder.
        JsonArray included = created["included"]!.AsArray();
        isPartial &= included.All(each =>
            !(bool)each!["rebate"]! && (string?)each["payment"]!["state"] == "INSTRUCTED");
        market.Log($"{self.Id} pays {(isPartial ? "half of " : "")}{file.ToJsonString()}");
        market.Bank.Execute(
            self, await self.SendAsync($"bank/payment-files/{file["id"]}"), isPartial);
        _neglected.UnionWith(included.Where(_ => isPartial)
            .Select(each => $"{each!["period"]}/{each["payment"]!["number"]}"));
        await ReconcileAsync();
    }

    /// <summary>The staff would rather pay a late company than have their drivers rejected.
    /// </summary>
    private async Task ReleaseAsync(HealthProblemAnswer notice)
    {
        await ReconcileAsync();
        await ReleaseAsync(each => (string?)each["hold"] == "PAYEE_LATE"
            && notice.Subject == $"{each["reference"]}/held");
        await PayAsync(notice);
    }

    private async Task ReleaseAsync(Func<JsonNode, bool> isChosen)
    {
        JsonNode review = await self.CallAsync("bank/review");
        foreach (JsonNode? each in review["payments"]!.AsArray().Where(each => isChosen(each!)))
        {
            await self.CallAsync(
                "bank/decisions", $$"""{"action":"RELEASE","subject":"{{each!["reference"]}}"}""");
        }
    }

    private async Task ReconcileAsync()
    {
        if (market.Bank.StatementOf(self) is { } statement)
        {
            await self.CallAsync("bank/imports", statement);
            JsonNode done = await self.CallAsync("bank/submissions", "{}");
            Assert.All(done["submitted"]!.AsArray(), each => Assert.Null(each!["failure"]));
            await market.Network.SettleAsync();
        }
    }

    private async Task RespondAsync(TrueCharge charge)
    {
        if (charge.IsWrong && StateOf(charge) != DisputeState.Credited)
        {
            await CorrectAsync(charge);
        }
        else if (StateOf(charge) == DisputeState.AwaitsOwner && dice.OneIn(2))
        {
            // Otherwise they rely on the notice, by which the node upholds the charge.
            await self.SubmitAsync(new UpholdCdr(charge.Id, Digest.Zero));
        }
    }

    private Task JudgeAsync(TrueCharge charge) =>
        StateOf(charge) == DisputeState.AwaitsVotes && self.IsActive
            ? self.SubmitAsync(new VoteDispute(charge.Id, Upholds: !charge.IsWrong))
            : Task.CompletedTask;
}
