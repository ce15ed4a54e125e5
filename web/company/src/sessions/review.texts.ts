// Previews, sums and decisions about many sessions.
import { texts } from '../../../shared/texts';
import { labelsOf } from '../parts/labels';

export const t = texts({
  incomplete: [
    'Sessions may be missing from the list and its sums, because this node has lost data.',
    'Podem faltar sessões na lista e nas somas, porque este nó perdeu dados.',
  ],
  byCause: ['By cause', 'Por motivo'],
  count: ['{n|# session|# sessions}', '{n|# sessão|# sessões}'],
  next: ['Next deadline: {time}', 'Próximo prazo: {time}'],
  partial: [
    'The list has the {n} most urgent sessions.', 'A lista tem as {n} sessões mais urgentes.',
  ],
  bill: ['Bill all', 'Faturar todas'],
  'means.bill': [
    'Each session with this cause is billed as the list proposes. A session without a proposal '
    + 'stays on the list.',
    'Cada sessão com este motivo é faturada conforme a proposta da lista. Uma sessão sem proposta '
    + 'continua na lista.',
  ],
  'write-off': ['Write off all', 'Cancelar todas as cobranças'],
  'means.write-off': [
    'Nobody pays for the sessions with this cause. Any CDRs that they have are credited in full.',
    'Ninguém paga pelas sessões com este motivo. Os CDRs que houver são estornados integralmente.',
  ],
  dismiss: ['Mark all as reviewed', 'Marcar todas como revisadas'],
  'means.dismiss': [
    'The sessions with this cause leave the list. Their CDRs do not change.',
    'As sessões com este motivo saem da lista. Os CDRs não mudam.',
  ],
  decided: [
    'You decided {n|# session|# sessions}.', 'Você decidiu {n|# sessão|# sessões}.',
  ],
  rejected: [
    '{n|# session is left out:|# sessions are left out. For example:}',
    '{n|# sessão fica de fora:|# sessões ficam de fora. Por exemplo:}',
  ],
  preview: ['Amount to bill: {amount}', 'Valor a faturar: {amount}'],
  'preview.payer': ['Payer: {payer}.', 'Pagador: {payer}.'],
  'preview.plan': ['Payer: {payer}, under the plan {plan}.', 'Pagador: {payer}, pelo plano {plan}.'],
  'preview.list': [
    'This is the list price. The driver’s plan still applies to it.',
    'Este é o valor de tabela. O plano do motorista ainda será aplicado.',
  ],
  proposal: ['Proposal: {energy} for {amount}', 'Proposta: {energy} por {amount}'],
  'preview.capped': [
    'It rises to {cost} if the driver’s company authorizes that.',
    'O valor sobe para {cost} se a empresa do motorista autorizar.',
  ],
  'preview.wait': ['Calculating the amount…', 'Calculando o valor…'],
  unbilled: [
    '{n|# session needs review and is|# sessions need review and are} not included.',
    '{n|# sessão precisa de revisão e não está incluída|# sessões precisam de revisão e não estão incluídas}.',
  ],
  'unbilled.worth': ['The value is about {amount}.', 'O valor é de cerca de {amount}.'],
  open: ['Review sessions', 'Revisar sessões'],

  'name.other': ['Other cause', 'Outro motivo'],
  'name.no-payer': ['No payer', 'Sem pagador'],
  'name.energy-in-doubt': ['Energy in doubt', 'Dúvida sobre a energia'],
  'name.readings-fall': ['Falling meter readings', 'Leituras decrescentes'],
  'name.time-in-doubt': ['Times in doubt', 'Dúvida sobre os horários'],
  'name.no-connector-tariff': ['Connector without a tariff', 'Conector sem tarifa'],
  'name.end-in-future': ['End in the future', 'Término no futuro'],
  'name.impossible-energy': ['Impossible energy', 'Energia impossível'],
  'name.signed-values-fail': ['Invalid signed values', 'Valores assinados inválidos'],
  'name.overlaps-session': ['Overlaps a session', 'Coincide com outra sessão'],
  'name.overlaps-cdr': ['Overlaps a CDR', 'Coincide com um CDR'],
  'name.archive-incomplete': ['Incomplete archive', 'Arquivo histórico incompleto'],
  'name.above-backend-total': ['Unusable total in the CDR', 'Total inutilizável no CDR'],
  'name.above-backend-net-total': ['Unusable net total in the CDR', 'Total líquido inutilizável no CDR'],
  'name.fits-later-tariff': ['Fits a later tariff', 'Corresponde a uma tarifa posterior'],
  'name.clock-changes-price': ['Wrong clock changes the price', 'Relógio errado altera o preço'],
  'name.order-changes-price': ['Unknown order of the times', 'Ordem dos tempos desconhecida'],
  'name.other-card': ['Another card in the CDR', 'Outro cartão no CDR'],
  'name.cap-too-low': ['Authorized amount too low', 'Valor autorizado insuficiente'],
  'name.voucher-for-later-tariff': ['Authorized for a later tariff', 'Autorizada para uma tarifa posterior'],
  'name.edition-bills-more': ['Older rules would bill more', 'As regras antigas cobrariam mais'],
  'name.voucher-expired': ['Authorization expired', 'Autorização expirada'],
  'name.reservation-expired': ['Reservation expired', 'Reserva expirada'],
  'name.ledger-rejected': ['Rejected by the network', 'Recusada pela rede'],
  'name.too-many-reports': ['Too many corrections', 'Correções em excesso'],
  'name.reserved-elsewhere': ['Reserved at another charge point', 'Reserva em outro ponto de recarga'],
  'name.reservation-unusable': ['Unusable reservation', 'Reserva inutilizável'],
  'name.lost-in-restore': ['Lost in a restore', 'Perdida em uma restauração'],
  'name.awaits-emsp': ['Waiting for the driver’s company', 'Aguardando a empresa do motorista'],
  'name.awaits-acceptance': ['Waiting for acceptance', 'Aguardando aceite'],
  'name.may-be-invoiced': ['May be invoiced already', 'Pode já ter sido faturada'],
  'name.may-repeat-cdr': ['May repeat a CDR', 'Pode repetir um CDR'],
  'name.not-accepted': ['Not accepted', 'Não aceita'],
  'name.station-silent': ['No reports from the station', 'Estação sem enviar dados'],
  'name.awaits-cdr': ['Waiting for the backend’s CDR', 'Aguardando o CDR do backend'],
  'name.report-delayed': ['Not on the ledger yet', 'Ainda não registrada na rede'],
  'name.billed-at-cap': ['Billed at the authorized amount', 'Faturada pelo valor autorizado'],
  'name.certain-energy-billed': ['Only certain energy billed', 'Só a energia comprovada foi faturada'],
  'name.credit-too-late': ['Credit came too late', 'Estorno fora do prazo'],
  'name.late-report': ['Late report from the station', 'Dados atrasados da estação'],
  'name.late-cdr-energy': ['Late CDR with other energy', 'CDR atrasado com outra energia'],
  'name.cdr-after-write-off': ['CDR after a write-off', 'CDR após a baixa'],
  'name.cdr-after-billing': ['CDR after billing', 'CDR após o faturamento'],
  'name.cdr-lowered': ['CDR lowered', 'CDR reduzido'],
  'name.cdr-reissued': ['New CDR', 'Novo CDR'],
  'name.overlap-credited': ['Overlapping CDR credited', 'CDR do mesmo horário estornado'],
});

export const label = labelsOf(t);
