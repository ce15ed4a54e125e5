// The effects of a transaction or a deadline, and the reasons that follow "because".
import { texts } from '../../../shared/texts';

export const t = texts({
  rulesChanged: [
    'Version {version} of the rules is now in force',
    'A versão {version} das regras entrou em vigor',
  ],
  memberApproved: ['The change has enough votes', 'A mudança tem votos suficientes'],
  membersChanged: ['The membership has changed', 'Os membros mudaram'],
  admitted: ['{company} is now a member', '{company} agora é membro'],
  suspended: ['{company} is suspended', '{company} foi suspensa'],
  removed: ['{company} is removed from the network', '{company} foi removida da rede'],
  departed: ['{company} has left the network', '{company} saiu da rede'],
  replaced: ['{successor} has replaced {company}', '{successor} substituiu {company}'],
  keysChanged: ['{company} has changed its keys', '{company} trocou suas chaves'],
  deadlineRan: ['A scheduled task ran', 'Uma tarefa agendada foi executada'],
  heartbeat: [
    'The network made a block to show that it is running',
    'A rede gerou um bloco para mostrar que está funcionando',
  ],
  outage: [
    'The network was down from {from} to {time}, so deadlines are extended by that time',
    'A rede ficou parada de {from} a {time}, e os prazos são prorrogados por esse tempo',
  ],
  deadlineExtended: [
    'Because of an outage, the deadline is extended to {time}',
    'Por causa de uma interrupção, o prazo foi prorrogado até {time}',
  ],
  workParked: [
    'A scheduled task failed and is suspended until the rules change',
    'Uma tarefa agendada falhou e está suspensa até que as regras mudem',
  ],
  workReleased: ['A suspended task is scheduled again', 'Uma tarefa suspensa foi reagendada'],
  memberWaits: [
    'The change takes effect when enough companies are ready',
    'A mudança entra em vigor quando houver empresas prontas em número suficiente',
  ],
  proposalEnded: ['The proposal ended without a change', 'A proposta foi encerrada sem mudanças'],
  faulty: ['Misconduct by {company} is proven', 'Foi comprovada uma irregularidade de {company}'],
  tripWaits: [
    'The time is already reserved, so the trip is on the waiting list until {time}',
    'O horário já está reservado, e a viagem fica na lista de espera até {time}',
  ],
  tripServed: ['The stops for {trip} became available', 'As paradas da {trip} ficaram disponíveis'],
  tripHeld: ['Confirmation deadline: {time}', 'Prazo de confirmação: {time}'],
  tripConfirmed: ['The trip is confirmed', 'A viagem está confirmada'],
  manyConfirmed: [
    '{n|# trip is|# trips are} confirmed',
    '{n|# viagem está confirmada|# viagens estão confirmadas}',
  ],
  attemptFailed: [
    'The charging attempt failed, but the reservation is still valid',
    'A tentativa de recarga falhou, mas a reserva continua válida',
  ],
  legPassedOver: [
    'The response for {stop} was no longer needed',
    'A resposta para a {stop} já não era necessária',
  ],
  tripRefused: [
    'The trip is rejected, and all its stops are released',
    'A viagem foi recusada, e todas as paradas foram liberadas',
  ],
  tripExpired: [
    'The request for {trip} expired, and its stops are released',
    'A solicitação da {trip} expirou, e as paradas foram liberadas',
  ],
  tripCompleted: ['The trip is completed', 'A viagem foi concluída'],
  tripCanceled: ['The trip is canceled', 'A viagem foi cancelada'],
  tripPartial: [
    'The trip has ended, and not all of its stops were used',
    'A viagem terminou sem que todas as paradas fossem usadas',
  ],
  legUnused: ['The driver did not show up for {stop}', 'O motorista não compareceu à {stop}'],
  legMoved: ['The time and prices stay the same', 'O horário e os preços continuam os mesmos'],
  legGivenUp: [
    'The driver will not use {stop}, so the operator may release it',
    'O motorista não vai usar a {stop}, e a operadora pode liberá-la',
  ],
  penalty: [
    '{debtor} owes {creditor} a penalty of {amount}',
    '{debtor} deve à {creditor} uma multa de {amount}',
  ],
  noPenalty: ['{company} owes no penalty', '{company} não deve multa'],
  cdrIssued: [
    '{debtor} owes {creditor} {amount} for {energy}',
    '{debtor} deve à {creditor} {amount} por {energy}',
  ],
  cdrReversed: [
    '{debtor} owes {creditor} {amount} before tax for {energy} (reverse charge)',
    '{debtor} deve à {creditor} {amount} sem impostos por {energy} (cobrança reversa)',
  ],
  ownCdrIssued: ['The session cost {amount} for {energy}', 'A recarga de {energy} custou {amount}'],
  cdrAccepted: ['The CDR for {stop} is accepted', 'O CDR da {stop} foi aceito'],
  nearLimit: [
    '{debtor} owes {creditor} {amount} and is close to its credit limit',
    '{debtor} deve {amount} à {creditor} e está perto do limite de crédito',
  ],
  awaitsOwner: [
    'The other company must reply by {time}, or the charge is credited',
    'A outra empresa deve responder até {time}, ou a cobrança será estornada',
  ],
  awaitsVotes: [
    'The other companies can vote until {time}. Without a decision, the charge is upheld',
    'As demais empresas podem votar até {time}. Sem decisão, a cobrança é mantida',
  ],
  credited: [
    'The charge is credited, and {amount} is owed instead',
    'A cobrança foi estornada, e o valor devido passa a ser {amount}',
  ],
  disputeOver: [
    'The dispute is closed, and {amount} is owed',
    'A contestação foi encerrada, e o valor devido é {amount}',
  ],
  periodClosed: [
    'Netting leaves {n|# payment|# payments}',
    'Após a compensação, {n|resta # pagamento|restam # pagamentos}',
  ],
  paymentDone: [
    'Payment {number} of period {period} is complete',
    'O pagamento {number} do período {period} foi concluído',
  ],
  paymentWrittenOff: [
    'Payment {number} of period {period} is written off',
    'O pagamento {number} do período {period} foi baixado como perda',
  ],
  paymentSetOff: [
    'A payment of period {period} is set off against a debt in the other direction',
    'Um pagamento do período {period} foi abatido de uma dívida no sentido contrário',
  ],
  paymentLate: [
    'Payment {number} of period {period} is overdue',
    'O pagamento {number} do período {period} está em atraso',
  ],
  paymentContested: [
    'Payment {number} of period {period} was reported as sent but not confirmed',
    'O pagamento {number} do período {period} foi informado, mas não confirmado',
  ],
  paymentDenied: [
    'The other companies can vote until {time}. Without a decision, payment {number} counts '
      + 'as unpaid',
    'As demais empresas podem votar até {time}. Sem decisão, o pagamento {number} conta como '
      + 'não pago',
  ],
  lossesReturned: [
    'The original creditors bear the unpaid amounts of period {period}',
    'Os credores originais arcam com os valores não pagos do período {period}',
  ],
  periodFinal: ['Period {period} is settled', 'O período {period} foi liquidado'],
  byRules: ['A deadline passed', 'Um prazo venceu'],

  'why.OCCUPIED': [
    'another car is using the charge point',
    'outro carro está usando o ponto de recarga',
  ],
  'why.FAULTED': ['the charge point is out of order', 'o ponto de recarga está com defeito'],
  'why.INOPERATIVE': [
    'the charge point is out of service',
    'o ponto de recarga está fora de serviço',
  ],
  'why.STATION_UNREACHABLE': [
    'the charging station is offline',
    'a estação de recarga está offline',
  ],
  'why.STATION_REFUSED': ['the charging station rejected it', 'a estação de recarga recusou'],
  'why.NOT_USED': ['the driver did not show up', 'o motorista não compareceu'],
  'why.LESS_ENERGY': ['the car received less energy', 'o carro recebeu menos energia'],
  'why.LESS_TIME': ['the session was shorter', 'a sessão foi mais curta'],
  'why.CABLE_LOCKED': ['the cable stayed locked', 'o cabo ficou travado'],
  'why.OTHER_DRIVER': ['another driver charged', 'outro motorista fez a recarga'],
  'why.OTHER_SIDE': ['the other company was at fault', 'a responsabilidade foi da outra empresa'],
  'why.WRONG_PRICE': ['the price was wrong', 'o preço estava errado'],
  'why.PAID_THERE': [
    'the driver paid at the charging station',
    'o motorista pagou na estação de recarga',
  ],
  'why.NOT_ALLOWED': ['the company lacks permission', 'a empresa não tem permissão'],
  'why.NOT_FOUND': [
    'it refers to a record that does not exist',
    'ela se refere a um item que não existe',
  ],
  'why.ALREADY_EXISTS': [
    'a different record with that ID exists',
    'já existe outro item com esse ID',
  ],
  'why.WRONG_STATE': ['it came too early or too late', 'chegou fora do prazo'],
  'why.OUT_OF_RULES': ['a value violates the network rules', 'um valor viola as regras da rede'],
  'why.WINDOW_TAKEN': ['the time is already reserved', 'o horário já está reservado'],
  'why.NOT_AVAILABLE': [
    'the charge point is not open for reservations',
    'o ponto de recarga não aceita reservas',
  ],
  'why.TARIFF_CHANGED': ['the tariff has changed', 'a tarifa mudou'],
  'why.LIMIT_EXCEEDED': ['it exceeds a limit', 'um limite foi excedido'],
  'why.WRONG_SECRET': ['the reservation code is wrong', 'o código da reserva está incorreto'],
  'why.WRONG_STATION_SIGNATURE': [
    'the charging station’s signature is invalid',
    'a assinatura da estação de recarga é inválida',
  ],
  'why.NOT_MONOTONIC': [
    'a meter reading or a time went backwards',
    'uma leitura do medidor ou um horário retrocedeu',
  ],
});
