using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Common.Display;

namespace Tomada.Audit;

/// <summary>Describes what a company did with a transaction, or tried to do.</summary>
internal sealed class DeedPhrases(Language t, Wording name, bool isApplied)
{
    private string Accepted => Verb("accepted", "accept", "aceitou", "aceitar");

    private string Announced => Verb("announced", "announce", "anunciou", "anunciar");

    private string Asked => Verb("asked", "ask", "pediu", "pedir");

    private string Published => Verb("published", "publish", "publicou", "publicar");

    private string Reported => Verb("reported", "report", "informou", "informar");

    private string Submitted => Verb("submitted", "submit", "apresentou", "apresentar");

    private string Voted => Verb("voted", "vote", "votou", "votar");

    private string Withdrew => Verb("withdrew", "withdraw", "retirou", "retirar");

    /// <summary>Returns null for an unknown kind.</summary>
    public string? Describe(Body body) => OfMembers(body) ?? OfStations(body) ?? OfTrips(body)
        ?? OfSessions(body) ?? OfCharges(body) ?? OfPayments(body);

    private string? OfMembers(Body body) => body switch
    {
        ProposeMember each =>
            Verb("proposed to", "propose to", "propôs", "propor") + name.Change(each.Change),
        VoteMember each => (each.Approves ? Voted : Withdrew + t["its vote ", "seu voto "])
            + t["for ", "pela "] + Proposal(each.Proposal),
        RotateKey { Key: KeyChange.IdentityKey or KeyChange.RecoveryKey } each =>
            Announced + t["a new ", "uma nova "] + name.Key(each.Key),
        RotateKey each => Verb("changed", "change", "trocou", "trocar")
            + t["its ", "sua "] + name.Key(each.Key),
        Leave => Asked + t["to leave the network", "para deixar de ser membro"],
        PublishPage { Page: { } page } =>
            Announced + t[$"that its web address is {page}", $"que seu endereço web é {page}"],
        PublishPage => Announced + t[
            "that its web address is no longer public",
            "que seu endereço web deixou de ser público"],
        Ready each => Announced + t["that it is ready for ", "que está pronta para a "]
            + Proposal(each.Proposal),
        SetRules each => Voted + t[
            $"for version {each.Rules.Version} of the network's rules",
            $"pela versão {each.Rules.Version} das regras da rede"],
        ReportEquivocation { Evidence: var each } => Submitted + t[
            $"evidence that {each.Guilty} signed conflicting votes at height {each.Height}",
            $"provas de que {each.Guilty} assinou votos conflitantes na altura {each.Height}"],
        ReportTwoHeads { Evidence: var each } => Submitted + t[
            $"evidence that {each.Guilty} cosigned conflicting checkpoints of {each.First.Size} "
                + $"and {each.Second.Size} entries",
            $"provas de que {each.Guilty} assinou dois checkpoints conflitantes"],
        _ => null,
    };

    private string? OfStations(Body body) => body switch
    {
        PutLocation each => Published + t[
            $"the location {each.Location}, {each.Name} in {each.City}",
            $"o local {each.Location}, {each.Name}, em {each.City}"],
        PutEvse each => Published + t[
            $"the EVSE {each.Evse} with {Count(each.Connectors.Length, "connector")}",
            $"o EVSE {each.Evse} com {Count(each.Connectors.Length, "conector", "conectores")}"]
            + (each.IsAtBackend
                ? t[", operated by its backend", ", operado pelo sistema próprio"] : ""),
        PutTariff each => Published + t["the tariff ", "a tarifa "] + each.Id,
        PutOcpiTariff each => Published + t["the tariff ", "a tarifa "] + each.Id,
        SetEvseAvailability { Availability: Availability.Available, Reservable: false } each =>
            Verb("paused", "pause", "pausou", "pausar")
            + t["new reservations of the EVSE ", "novas reservas do EVSE "] + each.Evse,
        SetEvseAvailability each => Verb("declared", "declare", "declarou", "declarar")
            + $"{t["the", "o"]} EVSE {each.Evse} {State(each.Availability)}"
            + Until(each.ValidUntil),
        WithdrawEvse each => Withdrew + t["the EVSE ", "o EVSE "] + each.Evse,
        WithdrawTariff each => Withdrew + t["the tariff ", "a tarifa "] + each.Id,
        WithdrawLocation each => Withdrew + t["the location ", "o local "] + each.Location,
        _ => null,
    };

    private string? OfTrips(Body body) => body switch
    {
        ProposeTrip each => Asked + Proposal(each),
        AnswerLeg { Accepted: true } each => Accepted + name.Leg(each.Leg),
        AnswerLeg each => Verb("rejected", "reject", "recusou", "recusar")
            + name.Leg(each.Leg) + Because(name.Why(each.Refused!.Value)),
        AcceptLegs each => Accepted + t["", each.Legs.Length == 1 ? "o trecho " : "os trechos "]
            + string.Join(", ", each.Legs.Select(leg => t[name.Leg(leg), name.Id(leg)])),
        CancelTrip each => Verb("canceled", "cancel", "cancelou", "cancelar")
            + (each.Leg is { } leg ? name.Leg(new LegId(each.Trip, leg)) : name.Trip(each.Trip)),
        SnoozeTrip each =>
            Verb("snoozed", "snooze", "adiou", "adiar") + name.Trip(each.Trip) + Until(each.Until),
        ExtendLeg each => Verb("extended", "extend", "estendeu", "estender")
            + name.Leg(each.Leg) + Until(each.Until),
        MoveLeg each => Verb("moved", "move", "transferiu", "transferir")
            + $"{name.Leg(each.Leg)} {t["to", "para"]} {each.Evse}",
        BreakLeg { Break: { Reason: BreakReason.NotUsed } each } =>
            Verb("freed", "free", "liberou", "liberar") + each.Evse + Because(t[
                $"the driver did not show up for leg {name.Id(each.Leg)}",
                $"o motorista não compareceu ao trecho {name.Id(each.Leg)}"]),
        BreakLeg { Break: var each } =>
            Verb("could not honor", "withdraw from", "não pôde honrar", "desfazer")
            + $"{name.Leg(each.Leg)} {t["at", "em"]} {each.Evse}{Because(name.Why(each.Reason))}",
        RestoreRecord each => Verb("restored", "restore", "restaurou", "restaurar")
            + t["the archived record ", "o registro arquivado "] + each.Id.Digest.ToShortString(),
        _ => null,
    };

    private string? OfSessions(Body body) => body switch
    {
        StartSession each =>
            Verb("started", "start", "iniciou", "iniciar") + name.Session(each.Start.Session),
        ReportMeter { Reading: var each } => Reported + t[
            $"a meter reading of {each.MeterWh} Wh at {Time(each.At)} for "
                + name.Session(each.Session),
            $"a leitura de {each.MeterWh} Wh em {Time(each.At)} n{name.Session(each.Session)}"],
        EndSession { End: var each } => Verb("ended", "end", "encerrou", "encerrar") + t[
            $"{name.Session(each.Session)} with a meter reading of {each.MeterWh} Wh",
            $"{name.Session(each.Session)} com a leitura de {each.MeterWh} Wh"],
        ReportCharge { Voucher.Voucher: var voucher } each => Reported + t[
            $"the ad hoc session {each.Session} at {each.Evse}, with a voucher of {voucher.Home} "
                + $"for up to {voucher.Cap}",
            $"a sessão avulsa {each.Session} em {each.Evse}, com um voucher de {voucher.Home} de "
                + $"até {voucher.Cap}"],
        UseLeg each => Reported + t[
            $"that charging for leg {name.Id(each.Leg)} began at {Time(each.At)}",
            $"que a recarga do trecho {name.Id(each.Leg)} começou em {Time(each.At)}"],
        ReportLeg each => Reported + t[
            $"the session of leg {name.Id(each.Session.Leg)}, which ended at {Time(each.End)}",
            $"a sessão do trecho {name.Id(each.Session.Leg)}, encerrada em {Time(each.End)}"],
        _ => null,
    };

    private string? OfCharges(Body body) => body switch
    {
        RevokeCharge each =>
            Verb("revoked", "revoke", "revogou", "revogar") + name.Cdr(each.Session),
        AcknowledgeCdr each => Verb("acknowledged", "acknowledge", "acusou", "acusar")
            + t[name.Cdr(each.Session), $"o recebimento {name.Of(name.Cdr(each.Session))}"],
        AcceptCdr each => Accepted + name.Cdr(each.Session),
        DisputeCdr each => Verb("disputed", "dispute", "contestou", "contestar")
            + name.Charge(each.Session) + Because(name.Why(each.Reason))
            + t[", admitting ", ", reconhecendo "] + each.Admitted,
        WithdrawDispute each =>
            Withdrew + t["its dispute ", "sua contestação "] + name.Of(name.Charge(each.Session)),
        CreditCdr { Owed: { } owed } each => Verb("lowered", "lower", "reduziu", "reduzir")
            + $"{name.Charge(each.Session)} {t["to", "para"]} {owed}",
        CreditCdr each =>
            Verb("credited", "credit", "estornou", "estornar") + name.Charge(each.Session),
        UpholdCdr each => Verb("upheld", "uphold", "manteve", "manter") + name.Charge(each.Session),
        VoteDispute each => Voted
            + (each.Upholds ? t["to uphold ", "por manter "] : t["to credit ", "por estornar "])
            + name.Charge(each.Session),
        _ => null,
    };

    private string? OfPayments(Body body) => body switch
    {
        ClosePeriod each => Verb("closed", "close", "fechou", "fechar")
            + t["settlement period ", "o período de acerto "] + each.Period,
        SetCreditLimit { Limit: { } most } each => Verb("set", "set", "definiu", "definir") + t[
            $"a credit limit of {new Money(most, each.Currency)} for {each.Debtor}",
            $"um limite de crédito de {new Money(most, each.Currency)} para {each.Debtor}"],
        SetCreditLimit each => Verb("removed", "remove", "retirou", "retirar") + t[
            $"its {each.Currency} credit limit for {each.Debtor}",
            $"o limite de crédito em {each.Currency} de {each.Debtor}"],
        ReportPayment each =>
            Reported + t["that it sent ", "que fez "] + name.Payment(each.Number, each.Period),
        WithdrawPaymentReport each => Withdrew
            + t["its report that it sent ", "o aviso de que fez "]
            + name.Payment(each.Number, each.Period),
        ConfirmPayment each => Verb("confirmed", "confirm", "confirmou", "confirmar")
            + Received(name.Payment(each.Number, each.Period)),
        DenyPayment each => Verb("denied", "deny", "negou", "negar")
            + Received(name.Payment(each.Number, each.Period)),
        VotePayment each => $"{Voted}{t["that", "que"]} {name.Payment(each.Number, each.Period)} "
            + (each.IsPaid ? t["was made", "foi feito"] : t["was not made", "não foi feito"]),
        VoteWriteOff each => (each.Approves ? Voted : Withdrew + t["its vote ", "o voto "]) + t[
            $"to write off {name.Payment(each.Number, each.Period)}",
            $"pela baixa {name.Of(name.Payment(each.Number, each.Period))}"],
        _ => null,
    };

    /// <summary>Returns the verb in the right form, with a space after it.</summary>
    private string Verb(string past, string infinitive, string passado, string infinitivo) =>
        isApplied ? t[past, passado] + " " : t[$"tried to {infinitive} ", $"tentou {infinitivo} "];

    private string Proposal(Digest id) =>
        t[$"membership change {id.ToShortString()}", $"mudança {id.ToShortString()} dos membros"];

    private string Proposal(ProposeTrip trip) => t[
        $"to reserve {Count(trip.Legs.Length, "leg")}: ",
        $"uma viagem de {Count(trip.Legs.Length, "parada")}: "]
        + string.Join(", ", trip.Legs.Select(
            leg => $"{leg.Evse} {t["at", "a partir de"]} {Time(leg.Window.From)}"))
        + (trip.Replaces is { } old ? t[" instead of ", ", substituindo "] + name.Trip(old) : "")
        + (trip.Wait is { } wait ? t[", or to wait", ", ou esperar"] + Until(wait.Until) : "");

    private string State(Availability state) => state switch
    {
        Availability.Available => t["available", "disponível"],
        Availability.Inoperative => t["inoperative", "inoperante"],
        _ => t["out of order", "fora de serviço"],
    };

    private string Received(string payment) =>
        t[$"that it received {payment}", $"que {payment} chegou"];

    private string Because(string reason) => t[" because ", ", porque "] + reason;

    private string Until(Timestamp time) => t[" until ", " até "] + Time(time);
}
