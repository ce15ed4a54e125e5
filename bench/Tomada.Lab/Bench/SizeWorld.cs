using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Thirty companies whose drivers charge at one another's EVSEs under an OCPI tariff. Each session
/// lasts 45 minutes, and has the transactions that real nodes submit for it.
/// </summary>
internal sealed class SizeWorld(
    NodeKeys first, Timestamp start, Rules rules, Action<AppliedBlock> made, CancellationToken stop)
    : GrowthChain(Companies, first, start, made, rules)
{
    public const int Companies = 30;
    public const int SessionMinutes = 45;

    private const int EvsesPerLocation = 4;
    private const int WaveMax = 10_000;
    private const int MeterMinutes = 5;
    private const int WhPerMinute = 400;
    private const string Zone = "America/Bahia";
    private static readonly Digest s_tariff = ClearingPrices.Ocpi.Hash();
    private static readonly Money s_cap = new(20_000, Currency.Brl);

    private int _evses;
    private long _sessions;

    private long Hour => State.Time.UnixMs / HourMs;

    /// <summary>Publishes and offers EVSEs, in equal shares for the companies.</summary>
    public void Publish(int evses)
    {
        _evses = evses;
        long hour = Hour + 1;
        IEnumerable<int> all = Enumerable.Range(0, evses);
        Send(hour, 1, Enumerable.Range(0, Companies), i =>
            (i, new PutOcpiTariff(TariffOf(i), ClearingPrices.Ocpi)));
        Send(hour, 2, all.Where(i => i % EvsesPerLocation == 0), i => (OwnerOf(i), new PutLocation(
            LocationOf(i), $"Posto Avenida {i}", $"Avenida Tancredo Neves, {i}", "Salvador",
            -12_970_000 + (i % 997 * 5_000), -38_500_000 - (i % 991 * 5_000), Zone)));
        Send(hour, 3, all, i => (OwnerOf(i), new PutEvse(
            EvseOf(i),
            LocationOf(i),
            Key(i),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)],
            TariffOf(OwnerOf(i)))));
        Send(hour, 4, all, Offer);
    }

    /// <summary>Makes blocks that each renew one offer, to show the cost of a block itself.
    /// </summary>
    public void RenewOffers(int blocks)
    {
        long hour = Hour + 1;
        for (int i = 0; i < blocks; i++)
        {
            Send(hour, 1, [i % _evses], Offer);
        }
    }

    /// <summary>Reports and accepts ad hoc sessions, one for each EVSE and hour.</summary>
    /// <param name="sessions">How many.</param>
    /// <param name="periods">The charging periods in each report.</param>
    /// <param name="accepts">Whether the eMSPs accept the CDRs.</param>
    public void ChargeByCard(int sessions, int periods, bool accepts = true)
    {
        foreach (int[] wave in Waves(sessions))
        {
            long hour = Hour + 1;
            ReportCharge[] reports = [.. wave.Select(evse => Report(hour, evse, periods))];
            Send(hour, 50, reports, each => (Ids.IndexOf(each.Evse.Company), each));
            Accept(hour, [.. reports.Where(_ => accepts).Select(
                each => (Ids.IndexOf(each.Voucher.Voucher.Home), each.Session))]);
        }
    }

    /// <summary>Reserves, charges and accepts trips with one stop.</summary>
    public void ChargeByTrip(int trips)
    {
        foreach (int[] wave in Waves(trips))
        {
            long hour = Hour + 2;
            Stop[] stops = Reserve(hour - 1, hour, wave);
            Timestamp from = new(hour * HourMs);
            Send(hour, 1, stops, each => (OwnerOf(each.Evse), new StartSession(
                new SessionStart(each.Session, EvseOf(each.Evse), each.Secret, from, 0),
                Signature)));
            for (int minute = MeterMinutes; minute <= SessionMinutes; minute += MeterMinutes)
            {
                Send(hour, minute, stops, each => (
                    OwnerOf(each.Evse), Reading(each.Session, from, minute)));
            }

            Accept(hour, [.. stops.Select(each => (each.Home, each.Session))]);
        }
    }

    /// <summary>Closes the period and pays it, after the last reservation has ended.</summary>
    public void Settle() => Settle(Hour + 1);

    /// <summary>Lets days pass until every session has left the state, and counts them.</summary>
    public int PassDaysUntilEmpty()
    {
        int days = 0;
        for (; !State.Cdrs.IsEmpty; days++)
        {
            Timestamp time = State.Time.Plus(TimeSpan.FromDays(1));
            int before;
            do
            {
                stop.ThrowIfCancellationRequested();
                before = State.Cdrs.Count;
                Decide(time = new Timestamp(time.UnixMs + 1), []);
            }
            while (State.Cdrs.Count < before);
        }

        return days;
    }

    /// <summary>Confirms trips whose windows begin some days from now.</summary>
    public void ReserveAhead(int trips, int days)
    {
        foreach (int[] wave in Waves(trips))
        {
            Reserve(Hour + 1, Hour + (24 * days), wave);
        }
    }

    /// <summary>Restores and credits a hundredth of some archived CDRs, and disputes a tenth of
    /// those first.</summary>
    public void Correct(IEnumerable<BatchContent> batches)
    {
        long hour = Hour + 1;
        (RestoreRecord Restore, Cdr Cdr)[] all =
        [
            .. batches.SelectMany(batch => batch.Records.Select((_, at) => (batch, at)))
                .Where((_, i) => i % 100 == 0)
                .Select(each => (each.batch.Prove(each.at), each.batch.Read(each.at).Cdrs[0])),
        ];
        Money owed = s_cap with { Amount = 1 };
        Send(hour, 1, all, each => (Ids.IndexOf(each.Cdr.Owner), each.Restore));
        Send(hour, 2, all.Where((_, i) => i % 10 == 0), each => (
            Ids.IndexOf(each.Cdr.Home),
            new DisputeCdr(each.Cdr.Session, DisputeReason.LessEnergy, default, owed)));
        Send(hour, 3, all, x => (Ids.IndexOf(x.Cdr.Owner), new CreditCdr(x.Cdr.Session, owed)));
    }

    /// <summary>Writes the rows that so many archived records leave in the state.</summary>
    public void PadArchive(int records) => Decide(
        State.Time.Plus(TimeSpan.FromSeconds(1)), [], state =>
            ArchivePadding.Write(state, records, Enumerable.Range(0, _evses).Select(EvseOf)));

    private static int OwnerOf(int evse) => evse / EvsesPerLocation % Companies;

    private static Body Reading(SessionId session, Timestamp from, int minute)
    {
        Timestamp at = from.Plus(TimeSpan.FromMinutes(minute));
        (int sequence, long meterWh) = (minute / MeterMinutes, minute * WhPerMinute);
        return minute < SessionMinutes
            ? new ReportMeter(new MeterReading(session, sequence, at, meterWh), Signature)
            : new EndSession(
                new SessionEnd(session, sequence, at, meterWh, EndReason.Complete), Signature);
    }

    private IEnumerable<int[]> Waves(int sessions) =>
        Enumerable.Range((int)_sessions, sessions).Select(i => i % _evses)
            .Chunk(Math.Min(_evses, WaveMax));

    /// <summary>Returns the next session's eMSP, which is never the CPO, and a unique ID.</summary>
    private (int Home, Digest Id) NextSession(int evse) => (
        (int)((OwnerOf(evse) + 1 + (++_sessions % (Companies - 1))) % Companies),
        Digest.Of(BitConverter.GetBytes(_sessions)));

    private ReportCharge Report(long hour, int evse, int periods)
    {
        (int home, Digest id) = NextSession(evse);
        Timestamp from = new(hour * HourMs);
        Voucher voucher = new(
            id, Ids[home], LocationOf(evse), Zone, [s_tariff],
            new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(15))), s_cap, from,
            Vouchers.ReportBy(State.Rules, from));
        int minutes = SessionMinutes / periods;
        ImmutableArray<ReportedPeriod> parts =
        [
            .. Enumerable.Range(0, periods).Select(i => new ReportedPeriod(
                from.Plus(TimeSpan.FromMinutes(i * minutes)), Activity.Charging,
                minutes * WhPerMinute)),
        ];
        return new ReportCharge(
            new SignedVoucher(voucher, SignAs(home, voucher.SignedMessage(State.Network))), 1,
            EvseOf(evse), s_tariff, parts,
            from.Plus(TimeSpan.FromMinutes(SessionMinutes)), ChargeWitness.Gateway);
    }

    private Stop[] Reserve(long askedHour, long hour, int[] evses)
    {
        TimeWindow window = new(new(hour * HourMs), new((hour + 1) * HourMs));
        Timestamp asking = new(askedHour * HourMs);
        List<Stop> stops = [];
        List<SignedTransaction> proposals = [];
        foreach (int evse in evses)
        {
            (int home, Digest id) = NextSession(evse);
            byte[] secret = id.ToArray();
            LegRequest leg = new(
                EvseOf(evse), window, 20_000, s_tariff, s_cap, LegRequest.HashSecret(secret));
            proposals.Add(
                Sign(asking, home, new ProposeTrip(id, PriorityClass.Normal, 30_000, [leg])));
            SessionId session = new(new LegId(new TripId(proposals[^1].Id.Digest), 1), 1);
            stops.Add(new Stop(evse, home, session, secret));
        }

        Append(asking, proposals);
        Send(askedHour, 0, stops, each => (
            OwnerOf(each.Evse), new AnswerLeg(each.Session.Leg, null)));
        return [.. stops];
    }

    private void Accept(long hour, (int Home, SessionId Session)[] cdrs)
    {
        Send(hour, 51, cdrs, each => (each.Home, new AcknowledgeCdr(each.Session)));
        Send(hour, 52, cdrs, each => (each.Home, new AcceptCdr(each.Session)));
    }

    private void Send<T>(long hour, int minute, IEnumerable<T> items, Func<T, (int, Body)> body) =>
        At(hour, minute, items.Select(each =>
        {
            stop.ThrowIfCancellationRequested();
            return body(each);
        }));

    private (int, Body) Offer(int evse) => (OwnerOf(evse), new SetEvseAvailability(
        EvseOf(evse), Availability.Available, State.Time.Plus(TimeSpan.FromDays(29))));

    private TariffId TariffOf(int company) => new(Ids[company], "day");

    private EvseId EvseOf(int evse) => new(Ids[OwnerOf(evse)], $"evse-{evse:d7}");

    private LocationId LocationOf(int evse) =>
        new(Ids[OwnerOf(evse)], $"site-{evse / EvsesPerLocation:d7}");

    private sealed record Stop(int Evse, int Home, SessionId Session, byte[] Secret);
}
