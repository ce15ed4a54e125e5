using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Testing.Driver;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>Plays March to June day by day, and then the weeks in which all is paid.</summary>
internal sealed class MonthsPlayer : IAsyncDisposable
{
    private const int ChargingDays = 121;
    private const int Days = ChargingDays + 92;

    // A Monday.
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 8, 0, 0, TimeSpan.Zero);

    private readonly Market _market = new(s_start);
    private readonly List<(int Day, Member By, Func<Task> Act)> _events = [];
    private readonly Dice _dice;
    private readonly Fate _fate;
    private readonly Office[] _offices;
    private int _day;

    public MonthsPlayer(long seed)
    {
        (_dice, _fate) = (new(seed), (Fate)(seed % 3));
        _offices =
        [
            .. _market.Members.Select(each => new Office(
                _market, each, new(_dice.Seed()), _market.Today.AddDays(7 * _dice.Int(3, 18)))),
        ];
    }

    /// <summary>What the third company does in May.</summary>
    private enum Fate
    {
        Stays,
        Leaves,
        Defaults,
    }

    private Member Third => _market.Members[2];

    public async Task PlayAsync()
    {
        await _market.StartAsync();
        Auditor auditor = new(_market, _fate == Fate.Defaults ? Third : null);
        (Member down, int downFrom) = (_dice.Of(_market.Members), _dice.Int(26, 34));
        int downUntil = downFrom + _dice.Int(1, 2);
        _events.Add((_dice.Int(61, 88), Third, MeetFateAsync));
        for (_day = 1; _day <= Days; _day++)
        {
            await _market.Network.AdvanceAsync(s_start.AddDays(_day) - _market.Clock.GetUtcNow());
            if (_day == downFrom || _day == downUntil)
            {
                await SwitchAsync(down);
            }

            await _market.Network.AdvanceAsync(HealthLimits.DeadlineSearchPeriod);
            await PlayDayAsync();
            await auditor.FileAsync();
        }

        await auditor.CheckAsync();
    }

    public ValueTask DisposeAsync() => _market.DisposeAsync();

    private Office OfficeOf(Member company) => _offices.Single(each => each.Self == company);

    private Task SwitchAsync(Member company)
    {
        InProcessNode node = company.Node;
        _market.Log($"{company.Id} {(node.IsStarted ? "stops" : "starts")}");
        return _market.Network.TickDuringAsync(node.IsStarted
            ? node.StopAsync()
            : node.StartAsync(TestContext.Current.CancellationToken));
    }

    private async Task MeetFateAsync()
    {
        _market.Log($"{Third.Id}: {_fate}");
        OfficeOf(Third).HasDefaulted = _fate == Fate.Defaults;
        if (_fate == Fate.Leaves)
        {
            await Third.SubmitAsync(new Leave());
            await _market.Network.TickDuringAsync(Eventually.UntilAsync(() => !Third.IsActive));
        }
    }

    private async Task PlayDayAsync()
    {
        foreach (Office each in _offices.Where(each => each.Self.Node.IsStarted))
        {
            await each.WorkAsync();
        }

        foreach (var each in _events.FindAll(x => x.Day <= _day && x.By.Node.IsStarted))
        {
            _events.Remove(each);
            await each.Act();
        }

        Member[] active = [.. _market.Members.Where(each => each.IsActive)];
        foreach (Member each in active.Where(each => !OfficeOf(each).IsAtFault))
        {
            Assert.False(
                each.State.Of(Tables.LatePayments).ContainsKey(each.Id),
                $"The drivers of {each.Id} are blocked, although its staff acted on every notice.");
        }

        if (_day < ChargingDays && _dice.OneIn(2))
        {
            Member emsp = _dice.Of(active);
            await ChargeAsync(emsp, _dice.Of<Member>([.. active.Except([emsp])]));
        }
    }

    private Task CorrectAsync(TrueCharge charge)
    {
        Member cpo = charge.Cpo;
        if (cpo.IsActive || Obligations.Has(cpo.State, cpo.Id) || _market.Today.Day > 8)
        {
            return OfficeOf(cpo).CorrectAsync(charge);
        }

        // A former member's node asks its staff to wait until the time for disputes has ended.
        _events.Add((_day + 1, cpo, () => CorrectAsync(charge)));
        return Task.CompletedTask;
    }

    private async Task ChargeAsync(Member emsp, Member cpo)
    {
        Currency currency = Market.Currencies[_dice.OneIn(4) ? 1 : 0];
        int kwh = 4 * _dice.Int(2, 10);
        (SessionId? id, string? why) = await _market.ChargeAsync(emsp, cpo, currency, kwh);
        _market.Log($"{emsp.Id} charges {kwh} kWh in {currency} at {cpo.Id}: {id}{why}");
        if (id is null)
        {
            Assert.True(OfficeOf(emsp).IsAtFault, $"A driver of {emsp.Id} is rejected: {why}");
            return;
        }

        bool hasTrouble = _dice.OneIn(3);
        TrueCharge charge = new(id.Value, emsp, cpo, new(kwh * Market.CentsPerKwh, currency))
        {
            IsWrong = hasTrouble && !_dice.OneIn(3),
            HasRebate = (emsp, cpo) == (_market.Members[0], _market.Members[1])
                && currency == Currency.Eur,
        };
        _market.Charges.Add(charge);
        if (charge.IsWrong && !_dice.OneIn(3))
        {
            // A late correction finds that the charge has left the ledger.
            int day = Math.Min(_day + _dice.Of(2, 20, 45, 70, 75), ChargingDays + 20);
            _events.Add((day, cpo, () => CorrectAsync(charge)));
        }
        else if (hasTrouble)
        {
            DisputeCdr dispute = new(charge.Id, DisputeReason.LessEnergy, Digest.Zero, charge.Half);
            _events.Add((_day + _dice.Int(1, 4), emsp, () => emsp.SubmitAsync(dispute)));
        }
    }
}
