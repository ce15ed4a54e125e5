using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes.Vectors;

/// <summary>One transaction content of each kind, and who sends it.</summary>
internal static class Bodies
{
    public static PutLocation Location { get; } = new(
        LocationId.Parse("br-bbb/posto-1"),
        "Posto São Cristóvão",
        "BR-101 km 92",
        "São Cristóvão",
        -11_014_000,
        -37_206_000,
        "America/Maceio");

    public static PutOcpiTariff OcpiTariff { get; } =
        new(TariffId.Parse("br-bbb/noite"), Sample.OcpiTariff);

    public static PutTariff Tariff { get; } =
        new(TariffId.Parse("br-bbb/dia"), Sample.Tariff);

    public static PutEvse Evse { get; } = new(
        Sample.Evse,
        Location.Location,
        Signer.Station(Sample.Evse).Public,
        [
            new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000),
            new Connector(2, ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 22_000),
        ],
        Tariff.Id);

    public static LegBreak Break { get; } = new(
        Sample.Leg, Sample.Evse, BreakReason.Faulted,
        Sample.Start.Plus(TimeSpan.FromMinutes(20)));

    public static PageOrigin Page { get; } = PageOrigin.Parse("https://bandeirante.example");

    public static MemberChange Change { get; } = new MemberChange.Admit(Sample.Newcomer);

    public static IEnumerable<(CompanyId Sender, Body Body)> All()
    {
        SetEvseAvailability offer = new(
            Sample.Evse, Availability.Available, Sample.Start.Plus(TimeSpan.FromDays(20)));
        return
        [
            .. Membership(),
            (Sample.A, new SetRules(Sample.FasterRules)),
            (Sample.A, new ReportEquivocation(Records.Guilt.Evidence)),
            (Sample.B, Location),
            (Sample.B, Evse),
            (Sample.B, Tariff),
            (Sample.B, offer),
            (Sample.A, Sample.Proposal),
            (Sample.B, new AnswerLeg(Sample.Leg, null)),
            (Sample.B, new AnswerLeg(Sample.Leg, RefusalReason.Occupied)),
            (Sample.B, new StartSession(
                Sample.SessionStart, ByStation(Sample.SessionStart.SignedMessage(Sample.Network)))),
            (Sample.B, new ReportMeter(
                Sample.Meter, ByStation(Sample.Meter.SignedMessage(Sample.Network)))),
            (Sample.B, new EndSession(
                Sample.SessionEnd, ByStation(Sample.SessionEnd.SignedMessage(Sample.Network)))),
            (Sample.A, new AcknowledgeCdr(Sample.Session)),
            (Sample.A, new AcceptCdr(Sample.Session)),
            (Sample.C, new ClosePeriod(1)),
            (Sample.A, new ReportPayment(1, 1, Sample.Text("pix reference"))),
            (Sample.B, new ConfirmPayment(1, 1, Sample.Text("pix reference"))),
            (Sample.B, new ReportTwoHeads(
                Records.HeadGuilt.Evidence, Records.HeadGuilt.IdentityKey)),
            (Sample.B, OcpiTariff),
            (Sample.B, new BreakLeg(Break, ByStation(Break.SignedMessage(Sample.Network)))),
            (Sample.B, new BreakLeg(
                Break with { Reason = BreakReason.StationUnreachable }, null)),
            (Sample.A, new CancelTrip(Sample.Leg.Trip)),
            (Sample.A, new CancelTrip(Sample.Leg.Trip, 1)),
            (Sample.A, Sample.Proposal with { Replaces = Sample.Leg.Trip }),
            .. SecondEdition(),
        ];
    }

    private static IEnumerable<(CompanyId Sender, Body Body)> SecondEdition() =>
    [
        (Sample.B, new WithdrawEvse(Sample.Evse)),
        (Sample.B, Location with
        {
            Location = LocationId.Parse("br-bbb/posto-2"),
            Hours = new OpenHours(
                [new OpenSpan(Weekday.Monday, 480, 1_200)], [], [Sample.Window]),
        }),
        (Sample.B, Evse with
        {
            Evse = EvseId.Parse("br-bbb/evse-2"),
            Connectors = [Evse.Connectors[0] with { Tariff = Tariff.Id }],
        }),
        (Sample.A, Sample.Proposal with
        {
            Legs =
            [
                Sample.Proposal.Legs[0] with
                {
                    Evse = EvseId.Parse("br-bbb/evse-2"),
                    Connector = 1,
                },
            ],
        }),
        (Sample.A, Sample.Proposal with
        {
            Wait = new WaitRequest(Sample.Window.From, [Sample.Proposal.Legs]),
        }),
        (Sample.A, new SnoozeTrip(Sample.Trip, Sample.Start)),
        (Sample.B, new WithdrawTariff(Tariff.Id)),
        (Sample.B, new WithdrawLocation(Location.Location)),
        (Sample.A, new ExtendLeg(
            new LegId(Sample.Trip, 1), Sample.Start, 20_000, new Money(5_000, Currency.Brl))),
        (Sample.B, new SetCreditLimit(Sample.A, Currency.Brl, 500_000)),
        (Sample.A, new DisputeCdr(
            Sample.Session, DisputeReason.LessEnergy, Sample.Text("the car's own meter"),
            Records.Dispute.Admitted)),
        (Sample.A, new WithdrawDispute(Sample.Session)),
        (Sample.B, new CreditCdr(Sample.Session)),
        (Sample.B, new UpholdCdr(Sample.Session, Sample.Text("the station's log"))),
        (Sample.C, new VoteDispute(Sample.Session, false)),
        (Sample.B, new DenyPayment(1, 1, Sample.Text("the bank's statement"))),
        (Sample.C, new VotePayment(1, 1, true)),
        (Sample.A, new SetRules(Sample.FasterRules with
        {
            Version = 3,
            PeriodMs = 86_400_000,
            PaymentMs = 432_000_000,
        })),
        (Sample.B, new PublishPage(Page)),
        (Sample.B, new AcceptLegs([Sample.Leg, new(new TripId(Sample.Text("another trip")), 2)])),
        (Sample.C, new VoteWriteOff(1, 1, true)),
        (Sample.B, AdHoc.Report),
        (Sample.B, new RevokeCharge(AdHoc.Report.Session)),
        (Sample.C, new RotateKey(NextRecoveryKey())),
        (Sample.A, new ProposeMember(RecoveredKeys())),
        (Sample.A, new WithdrawPaymentReport(1, 1)),
        (Sample.A, new SetRules(Sample.FasterRules with
        {
            Version = 4,
            PeriodTimeZone = "America/Sao_Paulo",
            ReverseCharge = true,
        })),
        (Sample.B, Evse with { StationKey = null, Keeps = ReservationGuarantee.Promised }),
        (Sample.B, new MoveLeg(Sample.Leg, EvseId.Parse($"{Sample.B}/spare"), 1)),
        (Sample.B, new UseLeg(Sample.Leg, Sample.SessionStart.Secret, Sample.SessionStart.At)),
        (Sample.B, new ReportLeg(
            Sample.SessionStart.Session, AdHoc.Report.Periods, AdHoc.Report.End,
            ChargeWitness.Backend, AdHoc.Report.SignedData)),
        (Sample.A, new SetRules(Sample.FasterRules with
        {
            Version = 5,
            RestrictedAudit = true,
            Auditors = Auditors.Of([new("Auditoria Ipê", Signer.Identity(Sample.C).Public)]),
        })),
        (Sample.A, new RestoreRecord(Sample.Leg.Trip, 7, 1, [1, 2, 3], [Sample.Text("sibling")])),
    ];

    private static KeyChange.RecoveryKey NextRecoveryKey()
    {
        Signer next = Signer.Recovery(Sample.C, 2);
        return new(
            next.Public,
            next.Sign(KeyChange.SignedMessage(Sample.Network, Sample.C, next.Public)),
            Signer.Recovery(Sample.C, 1).Sign(
                KeyChange.RecoveryKey.RecoveryMessage(Sample.Network, Sample.C, next.Public)));
    }

    private static MemberChange.ReplaceKeys RecoveredKeys()
    {
        MemberRecord keys = Sample.Newcomer.Member with { Company = Sample.C };
        CompanyId holder = Sample.Newcomer.Member.Company;
        return new(
            new SignedMember(keys, Signer.Identity(holder).Sign(keys.SignedMessage())),
            Signer.Voting(holder).Sign(MemberChange.ReplaceKeys.VotingMessage(keys)),
            Signer.Recovery(Sample.C, 2).Sign(
                MemberChange.ReplaceKeys.RecoveryMessage(Sample.Network, keys)));
    }

    private static IEnumerable<(CompanyId Sender, Body Body)> Membership()
    {
        MemberChange[] changes =
        [
            Change,
            new MemberChange.Suspend(Sample.C, "under inquiry"),
            new MemberChange.Remove(Sample.C, "silent for a week"),
            new MemberChange.Replace(Sample.C, Sample.Newcomer, "its machine burnt"),
        ];
        foreach (MemberChange each in changes)
        {
            yield return (Sample.A, new ProposeMember(each));
        }

        Signer identity = Signer.Identity(Sample.Newcomer.Member.Company);
        Signer voting = Signer.Voting(Sample.Newcomer.Member.Company);
        yield return (Sample.B, new VoteMember(Change.Id, true));
        yield return (Sample.A, new RotateKey(new KeyChange.IdentityKey(
            identity.Public,
            identity.Sign(KeyChange.SignedMessage(Sample.Network, Sample.A, identity.Public)))));
        yield return (Sample.A, new RotateKey(new KeyChange.VotingKey(
            voting.Public,
            voting.Sign(KeyChange.SignedMessage(Sample.Network, Sample.A, voting.Public)))));
        yield return (Sample.A, new RotateKey(new KeyChange.TlsKey(Sample.Text("new tls"))));
        yield return (Sample.C, new Leave());
        yield return (Sample.B, new Ready(Change.Id, 0, Sample.Network, Sample.Start));
    }

    private static byte[] ByStation(byte[] message) => Signer.Station(Sample.Evse).Sign(message);
}
