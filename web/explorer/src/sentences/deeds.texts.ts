// What a company did. In [a|b], a is for an accepted transaction and b for a rejected one.
import { texts } from '../../../shared/texts';

export const t = texts({
  admit: [
    '{who} [proposed|tried to propose] admitting {company}',
    '{who} [propôs|tentou propor] a entrada de {company}',
  ],
  suspend: [
    '{who} [proposed|tried to propose] suspending {company}',
    '{who} [propôs|tentou propor] a suspensão de {company}',
  ],
  remove: [
    '{who} [proposed|tried to propose] removing {company}',
    '{who} [propôs|tentou propor] a remoção de {company}',
  ],
  replace: [
    '{who} [proposed|tried to propose] replacing {company} with {successor}',
    '{who} [propôs|tentou propor] substituir {company} por {successor}',
  ],
  depart: [
    '{who} [proposed|tried to propose] the departure of {company}',
    '{who} [propôs|tentou propor] a saída de {company}',
  ],
  rotate: [
    '{who} [proposed|tried to propose] a new key for {company}',
    '{who} [propôs|tentou propor] uma nova chave para {company}',
  ],
  replaceKeys: [
    '{who} [proposed|tried to propose] replacing all keys of {company}',
    '{who} [propôs|tentou propor] substituir todas as chaves de {company}',
  ],
  recoverKeys: [
    '{who} [submitted|tried to submit] new keys for {company}, signed with its recovery key',
    '{who} [enviou|tentou enviar] novas chaves para {company}, assinadas com a chave de '
      + 'recuperação',
  ],
  change: [
    '{who} [proposed|tried to propose] a membership change',
    '{who} [propôs|tentou propor] uma mudança de membros',
  ],
  approve: [
    '{who} [voted|tried to vote] for a membership change',
    '{who} [votou|tentou votar] a favor de uma mudança de membros',
  ],
  unapprove: [
    '{who} [withdrew|tried to withdraw] its vote for a membership change',
    '{who} [retirou|tentou retirar] seu voto a favor de uma mudança de membros',
  ],
  rotateKey: [
    '{who} [replaced|tried to replace] one of its keys',
    '{who} [trocou|tentou trocar] uma de suas chaves',
  ],
  announceIdentity: [
    '{who} [announced|tried to announce] a new identity key',
    '{who} [anunciou|tentou anunciar] uma nova chave de identidade',
  ],
  announceRecovery: [
    '{who} [announced|tried to announce] a new recovery key',
    '{who} [anunciou|tentou anunciar] uma nova chave de recuperação',
  ],
  page: [
    '{who} [set|tried to set] its web address to {page}',
    '{who} [definiu|tentou definir] seu endereço web como {page}',
  ],
  noPage: [
    '{who} [removed|tried to remove] its web address',
    '{who} [removeu|tentou remover] seu endereço web',
  ],
  leave: [
    '{who} [requested|tried to request] to leave the network',
    '{who} [pediu|tentou pedir] para sair da rede',
  ],
  ready: [
    '{who} [reported|tried to report] that it is ready for a membership change',
    '{who} [informou|tentou informar] que está pronta para uma mudança de membros',
  ],
  setRules: [
    '{who} [voted|tried to vote] for version {version} of the network rules',
    '{who} [votou|tentou votar] na versão {version} das regras da rede',
  ],
  twoVotes: [
    '{who} [submitted|tried to submit] evidence that {company} signed conflicting votes',
    '{who} [apresentou|tentou apresentar] prova de que {company} assinou votos conflitantes',
  ],
  twoHeads: [
    '{who} [submitted|tried to submit] evidence that {company} signed conflicting checkpoints',
    '{who} [apresentou|tentou apresentar] prova de que {company} assinou checkpoints conflitantes',
  ],

  putLocation: [
    '{who} [published|tried to publish] the location {place} in {city}',
    '{who} [publicou|tentou publicar] o local {place}, em {city}',
  ],
  putEvse: [
    '{who} [published|tried to publish] a charge point at {place}',
    '{who} [publicou|tentou publicar] um ponto de recarga em {place}',
  ],
  putTariff: [
    '{who} [published|tried to publish] the tariff {name}',
    '{who} [publicou|tentou publicar] a tarifa {name}',
  ],
  available: [
    '{who} [marked|tried to mark] a charge point at {place} as available',
    '{who} [marcou|tentou marcar] um ponto de recarga em {place} como disponível',
  ],
  notReservable: [
    '{who} [stopped|tried to stop] taking reservations for a charge point at {place}',
    '{who} [suspendeu|tentou suspender] novas reservas de um ponto de recarga em {place}',
  ],
  inoperative: [
    '{who} [marked|tried to mark] a charge point at {place} as out of service',
    '{who} [marcou|tentou marcar] um ponto de recarga em {place} como fora de serviço',
  ],
  outOfOrder: [
    '{who} [marked|tried to mark] a charge point at {place} as out of order',
    '{who} [informou|tentou informar] um defeito em um ponto de recarga em {place}',
  ],
  withdrawEvse: [
    '{who} [removed|tried to remove] a charge point at {place}',
    '{who} [removeu|tentou remover] um ponto de recarga em {place}',
  ],
  withdrawLocation: [
    '{who} [removed|tried to remove] the location {place}',
    '{who} [removeu|tentou remover] o local {place}',
  ],
  withdrawTariff: [
    '{who} [removed|tried to remove] the tariff {name}',
    '{who} [removeu|tentou remover] a tarifa {name}',
  ],

  proposeTrip: [
    '{who} [requested|tried to request] a trip with {n|# stop|# stops}, at {places}',
    '{who} [solicitou|tentou solicitar] uma viagem com {n|# parada|# paradas}, em {places}',
  ],
  proposeAdHoc: [
    '{who} [requested|tried to request] to charge at once, without an earlier reservation, at {places}',
    '{who} [solicitou|tentou solicitar] uma recarga imediata, sem reserva prévia, em {places}',
  ],
  proposeReplacement: [
    '{who} [requested|tried to request] {n|# new stop|# new stops} for {trip}, at {places}',
    '{who} [solicitou|tentou solicitar] {n|# nova parada|# novas paradas} para a {trip}, em {places}',
  ],
  acceptLeg: ['{who} [accepted|tried to accept] {stop}', '{who} [aceitou|tentou aceitar] a {stop}'],
  acceptLegs: [
    '{who} [accepted|tried to accept] {n} stops',
    '{who} [aceitou|tentou aceitar] {n} paradas',
  ],
  refuseLeg: [
    '{who} [declined|tried to decline] {stop} because {why}',
    '{who} [recusou|tentou recusar] a {stop} porque {why}',
  ],
  cancelLeg: [
    '{who} [canceled|tried to cancel] {stop}',
    '{who} [cancelou|tentou cancelar] a {stop}',
  ],
  cancelTrip: [
    '{who} [canceled|tried to cancel] {trip}',
    '{who} [cancelou|tentou cancelar] a {trip}',
  ],
  snooze: [
    '{who} [paused|tried to pause] {trip} on the waiting list until {time}',
    '{who} [pausou|tentou pausar] a {trip} na lista de espera até {time}',
  ],
  extend: [
    '{who} [extended|tried to extend] {stop} until {time}',
    '{who} [estendeu|tentou estender] a {stop} até {time}',
  ],
  moveLeg: [
    '{who} [moved|tried to move] {stop} to another charge point at {place}',
    '{who} [transferiu|tentou transferir] a {stop} para outro ponto de recarga em {place}',
  ],
  freeLeg: [
    '{who} [reported|tried to report] a no-show for {stop} at {place}',
    '{who} [registrou|tentou registrar] não comparecimento à {stop}, em {place}',
  ],
  breakLeg: [
    '{who} [could not honor|tried to cancel] {stop} at {place} because {why}',
    '{who} [não pôde cumprir|tentou cancelar] a {stop}, em {place}, porque {why}',
  ],
  startSession: [
    '{who} [reported|tried to report] the start of a session at {place}',
    '{who} [registrou|tentou registrar] o início de uma recarga em {place}',
  ],
  meter: [
    '{who} [reported|tried to report] a meter reading of {energy} for {stop}',
    '{who} [registrou|tentou registrar] uma leitura de {energy} na {stop}',
  ],
  endSession: [
    '{who} [reported|tried to report] the end of the session for {stop}',
    '{who} [registrou|tentou registrar] o fim da recarga na {stop}',
  ],
  useLeg: [
    '{who} [reported|tried to report] the start of charging for {stop}',
    '{who} [registrou|tentou registrar] o início da recarga na {stop}',
  ],
  reportCharge: [
    '{who} [reported|tried to report] a session without a reservation at {place}',
    '{who} [registrou|tentou registrar] uma recarga sem reserva em {place}',
  ],

  revokeCharge: [
    '{who} [revoked|tried to revoke] the CDR for {stop}',
    '{who} [cancelou|tentou cancelar] o CDR da {stop}',
  ],
  restoreRecord: [
    '{who} [restored|tried to restore] a record from archive batch {batch}',
    '{who} [restaurou|tentou restaurar] um registro do lote {batch} do arquivo',
  ],
  acknowledge: [
    '{who} [confirmed|tried to confirm] receipt of the CDR for {stop}',
    '{who} [confirmou|tentou confirmar] o recebimento do CDR da {stop}',
  ],
  acceptCdr: [
    '{who} [accepted|tried to accept] the CDR for {stop}',
    '{who} [aceitou|tentou aceitar] o CDR da {stop}',
  ],
  dispute: [
    '{who} [disputed|tried to dispute] the charge for {stop} because {why}, accepting only '
      + '{amount}',
    '{who} [contestou|tentou contestar] a cobrança da {stop} porque {why}, reconhecendo '
      + 'apenas {amount}',
  ],
  withdrawDispute: [
    '{who} [withdrew|tried to withdraw] its dispute of the charge for {stop}',
    '{who} [retirou|tentou retirar] a contestação da cobrança da {stop}',
  ],
  credit: [
    '{who} [credited|tried to credit] the charge for {stop}',
    '{who} [estornou|tentou estornar] a cobrança da {stop}',
  ],
  lower: [
    '{who} [lowered|tried to lower] the charge for {stop} to {amount}',
    '{who} [reduziu|tentou reduzir] a cobrança da {stop} para {amount}',
  ],
  uphold: [
    '{who} [maintained|tried to maintain] the disputed charge for {stop}',
    '{who} [manteve|tentou manter] a cobrança contestada da {stop}',
  ],
  voteUphold: [
    '{who} [voted|tried to vote] to uphold the charge for {stop}',
    '{who} [votou|tentou votar] por manter a cobrança da {stop}',
  ],
  voteCredit: [
    '{who} [voted|tried to vote] to credit the charge for {stop}',
    '{who} [votou|tentou votar] por estornar a cobrança da {stop}',
  ],
  limit: [
    '{who} [set|tried to set] a credit limit of {amount} for {company}',
    '{who} [definiu|tentou definir] um limite de crédito de {amount} para {company}',
  ],
  noLimit: [
    '{who} [removed|tried to remove] its {currency} credit limit for {company}',
    '{who} [removeu|tentou remover] o limite de crédito em {currency} de {company}',
  ],
  closePeriod: [
    '{who} [closed|tried to close] settlement period {period}',
    '{who} [fechou|tentou fechar] o período de liquidação {period}',
  ],
  reportPayment: [
    '{who} [reported|tried to report] sending payment {number} of period {period}',
    '{who} [informou|tentou informar] o envio do pagamento {number} do período {period}',
  ],
  withdrawReport: [
    '{who} [withdrew|tried to withdraw] its report of payment {number} of period {period}',
    '{who} [retirou|tentou retirar] o aviso do pagamento {number} do período {period}',
  ],
  confirmPayment: [
    '{who} [confirmed|tried to confirm] receiving payment {number} of period {period}',
    '{who} [confirmou|tentou confirmar] o recebimento do pagamento {number} do período {period}',
  ],
  denyPayment: [
    '{who} [denied|tried to deny] receiving payment {number} of period {period}',
    '{who} [negou|tentou negar] ter recebido o pagamento {number} do período {period}',
  ],
  voteWriteOff: [
    '{who} [voted|tried to vote] to write off payment {number} of period {period}',
    '{who} [votou|tentou votar] por baixar como perda o pagamento {number} do período {period}',
  ],
  voteKeep: [
    '{who} [withdrew|tried to withdraw] its vote to write off payment {number} of period {period}',
    '{who} [retirou|tentou retirar] seu voto por baixar como perda o pagamento {number} do '
      + 'período {period}',
  ],
  votePaid: [
    '{who} [voted|tried to vote] that payment {number} of period {period} was made',
    '{who} [votou|tentou votar] que o pagamento {number} do período {period} foi feito',
  ],
  voteUnpaid: [
    '{who} [voted|tried to vote] that payment {number} of period {period} was not made',
    '{who} [votou|tentou votar] que o pagamento {number} do período {period} não foi feito',
  ],
  other: [
    '{who} [submitted|tried to submit] a transaction of the unknown type “{kind}”',
    '{who} [enviou|tentou enviar] uma transação do tipo desconhecido “{kind}”',
  ],
  withheld: [
    '{kind}: [a|a rejected] transaction of {who}, whose details are not public yet',
    '{kind}: uma transação [de|recusada de] {who}, cujos detalhes ainda não são públicos',
  ],
  refused: [
    '{did}. The transaction was rejected because {why}',
    '{did}. A transação foi recusada porque {why}',
  ],

  session: ['session {session}', 'sessão {session}'],
  stop: ['stop {number} of trip {trip}', 'parada {number} da viagem {trip}'],
  trip: ['trip {trip}', 'viagem {trip}'],
});
