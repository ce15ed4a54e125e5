using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.AdHoc;

/// <summary>
/// A session of A's driver at B's EVSE that has just ended: 20 kWh in 20 minutes, then 10 minutes
/// of parking. At 2.00 per kWh it costs 40.00, and the cap is 50.00.
/// </summary>
internal sealed class AdHocSession
{
    private readonly LedgerWorld _world;

    public AdHocSession(LedgerWorld world, int number = 1)
    {
        _world = world;
        Timestamp start = world.State.Time;
        Voucher = new Voucher(
            Digest.Of(Secret(number)), A, Location(B), "America/Bahia", [Price.Hash()],
            new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(15))), Brl(5_000), start,
            Vouchers.ReportBy(world.State.Rules, start));
        world.AppendAt(At(30));
    }

    public Voucher Voucher { get; }

    public SessionId Id => new(Voucher.Leg, 1);

    public Cdr Cdr => _world.State.Standing(_world.State.Cdrs[Id]);

    public ReportCharge Report => With(Voucher);

    public static Money Brl(long amount) => new(amount, Currency.Brl);

    public Timestamp At(int minutes) => Voucher.Start.From.Plus(TimeSpan.FromMinutes(minutes));

    /// <summary>Returns the report with another voucher, by default signed by its eMSP.</summary>
    public ReportCharge With(Voucher voucher, PublicKey? key = null) => new(
        new SignedVoucher(
            voucher, Sign(key ?? KeyOf(voucher.Home), voucher.SignedMessage(_world.State.Network))),
        1,
        Evse(B),
        Price.Hash(),
        [new(At(0), Activity.Charging, 20_000), new(At(20), Activity.Parking, 0)],
        At(30),
        ChargeWitness.Gateway);

    /// <summary>Returns the report under a tariff that was never published.</summary>
    public ReportCharge With(TariffContent tariff) =>
        With(Voucher with { Tariffs = [tariff.Hash()] }) with
        {
            Tariff = tariff.Hash(),
            Content = tariff,
        };

    public void ReportAndAccept()
    {
        _world.Apply(B, Report);
        _world.Apply(A, new AcknowledgeCdr(Id));
        _world.Apply(A, new AcceptCdr(Id));
    }
}
