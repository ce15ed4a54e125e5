using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>Names the ledger's records and causes. Portuguese names have their article.</summary>
/// <param name="t">The language.</param>
/// <param name="about">The trip that the reader is following; its id is left out.</param>
public sealed class Wording(Language t, TripId? about = null)
{
    public string Why(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => t["another car was blocking it", "outro carro ocupava a vaga"],
        BreakReason.Faulted => t["the station had a fault", "a estação estava com defeito"],
        BreakReason.Inoperative => t["the station was switched off", "a estação estava desligada"],
        _ => t["the station could not be reached", "a estação estava sem comunicação"],
    };

    public string Why(RefusalReason reason) => reason switch
    {
        RefusalReason.Occupied => t["another car is blocking the EVSE", "outro carro ocupa a vaga"],
        RefusalReason.Faulted => t["the station has a fault", "a estação está com defeito"],
        RefusalReason.Inoperative => t["the station is switched off", "a estação está desligada"],
        RefusalReason.StationUnreachable =>
            t["the station cannot be reached", "a estação está sem comunicação"],
        _ => t["the station rejected it", "a estação recusou o pedido"],
    };

    internal string Why(DisputeReason reason) => reason switch
    {
        DisputeReason.LessEnergy =>
            t["the car received less energy", "o carro recebeu menos energia"],
        DisputeReason.LessTime =>
            t["the car was there for less time", "o carro ficou lá menos tempo"],
        DisputeReason.CableLocked =>
            t["the station did not release the cable", "a estação não liberou o cabo"],
        DisputeReason.OtherDriver => t["another driver charged", "outra pessoa carregou"],
        DisputeReason.WrongPrice => t["its price is wrong", "o preço está errado"],
        DisputeReason.OtherSide => t["the other company caused it", "a outra empresa o causou"],
        _ => t["the driver paid at the station", "o motorista pagou na estação"],
    };

    /// <summary>Describes the class of a rejection; null for an unknown one.</summary>
    internal string? Why(OutcomeCode code) => code switch
    {
        OutcomeCode.Applied => t["it was applied", "foi aplicado"],
        OutcomeCode.NotAllowed =>
            t["the company is not permitted to do it", "a empresa não tem permissão"],
        OutcomeCode.NotFound =>
            t["a record that it refers to does not exist", "um registro citado não existe"],
        OutcomeCode.AlreadyExists =>
            t["the record already exists with different content", "já existe com outro conteúdo"],
        OutcomeCode.WrongState => t[
            "a record that it refers to is in the wrong state",
            "o estado de um registro citado não permite a operação"],
        OutcomeCode.OutOfRules =>
            t["a value is outside the network's rules", "um valor está fora das regras da rede"],
        OutcomeCode.WindowTaken => t["the window is taken", "a janela está ocupada"],
        OutcomeCode.NotAvailable => t["the EVSE is not available", "o EVSE não está disponível"],
        OutcomeCode.TariffChanged => t["the EVSE's tariff has changed", "a tarifa do EVSE mudou"],
        OutcomeCode.LimitExceeded => t["it would exceed a limit", "um limite seria excedido"],
        OutcomeCode.WrongSecret =>
            t["the secret does not match the leg", "o segredo não é o do trecho"],
        OutcomeCode.WrongStationSignature =>
            t["the station's signature is invalid", "a assinatura da estação é inválida"],
        OutcomeCode.NotMonotonic =>
            t["a meter or a clock ran backwards", "um medidor ou relógio andou para trás"],
        _ => null,
    };

    internal string Change(MemberChange change) => change switch
    {
        MemberChange.Admit each => $"{t["admit", "admitir"]} {each.Member.Member.Company}",
        MemberChange.Suspend each => $"{t["suspend", "suspender"]} {each.Company}",
        MemberChange.Remove each => $"{t["remove", "excluir"]} {each.Company}",
        MemberChange.Replace each => t[
            $"replace {each.Company} with {each.Successor.Member.Company}",
            $"substituir {each.Company} por {each.Successor.Member.Company}"],
        MemberChange.Recover each =>
            t["recover with ", "recuperar a rede com "] + string.Join(", ", each.Plan.Companies()),
        MemberChange.Depart each => t[$"let {each.Company} leave", $"deixar {each.Company} sair"],
        MemberChange.Rotate each =>
            t[$"give {each.Company} a new ", $"dar a {each.Company} uma nova "] + Key(each.Key),
        MemberChange.ReplaceKeys { IsOwnWill: true } each => t[
            $"replace all keys of {each.Company} with the approval of its recovery key",
            $"trocar todas as chaves de {each.Company} com a aprovação da sua chave de "
                + "recuperação"],
        MemberChange.ReplaceKeys each =>
            $"{t["replace all keys of", "trocar todas as chaves de"]} {each.Company}",
        _ => change.Kind,
    };

    internal string Key(KeyChange key) => key switch
    {
        KeyChange.IdentityKey => t["identity key", "chave de identidade"],
        KeyChange.VotingKey => t["voting key", "chave de voto"],
        KeyChange.RecoveryKey => t["recovery key", "chave de recuperação"],
        _ => t["TLS key", "chave TLS"],
    };

    internal string Trip(TripId trip) =>
        trip == about ? t["the trip", "a viagem"] : $"{t["trip", "a viagem"]} {trip}";

    internal string Id(LegId leg) => leg.Trip == about ? $"{leg.Number}" : leg.ToString();

    internal string Leg(LegId leg) => t["leg ", "o trecho "] + Id(leg);

    internal string Session(SessionId session) => session.Leg.Trip == about
        ? t["the session ", "a sessão "] + Of(Leg(session.Leg))
        : $"{t["session", "a sessão de"]} {session}";

    internal string Cdr(ChargeId charge) => t["the CDR ", "o CDR "] + For(charge);

    internal string Charge(ChargeId charge) => t["the charge ", "a cobrança "] + For(charge);

    internal string Payment(int number, int period) =>
        t[$"payment {number} of period {period}", $"o pagamento {number} do período {period}"];

    /// <summary>Portuguese joins "de" with the name's article, as in "do trecho".</summary>
    internal string Of(string name) => t["of ", "d"] + name;

    private string For(ChargeId charge) => charge.Leg.Trip == about
        ? t["for leg ", "do trecho "] + Id(charge.Leg)
        : $"{t["for", "de"]} {charge}";
}
