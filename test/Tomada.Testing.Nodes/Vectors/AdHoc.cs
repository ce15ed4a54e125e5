using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes.Vectors;

/// <summary>An ad hoc session of A's driver at B's EVSE.</summary>
internal static class AdHoc
{
    public static Voucher Voucher { get; } = new(
        Sample.Text("a voucher"),
        Sample.A,
        Bodies.Location.Location,
        "America/Bahia",
        [Sample.Tariff.Hash()],
        Sample.Window,
        new Money(10_000, Currency.Brl),
        Sample.Window.From,
        Sample.Window.From.Plus(TimeSpan.FromDays(30)));

    public static ReportCharge Report { get; } = new(
        new SignedVoucher(
            Voucher, Signer.Identity(Sample.A).Sign(Voucher.SignedMessage(Sample.Network))),
        1,
        Sample.Evse,
        Sample.Tariff.Hash(),
        [
            new ReportedPeriod(Sample.SessionStart.At, Activity.Charging, 20_000),
            new ReportedPeriod(Sample.SessionEnd.At, Activity.Parking, 0),
        ],
        Sample.SessionEnd.At.Plus(TimeSpan.FromMinutes(5)),
        ChargeWitness.Gateway,
        Sample.Text("salted meter values"),
        new TariffContent(Sample.Tariff, null));

    public static ReportedSession Reported { get; } = new(
        Report with { Content = null }, Sample.Window.From.Plus(TimeSpan.FromDays(37)));
}
