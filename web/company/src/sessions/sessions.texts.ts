import { texts } from '../../../shared/texts';
import { labelsOf } from '../parts/labels';

export const t = texts({
  title: ['Sessions', 'Sessões'],
  subtitle: [
    'Charging at your locations, and by your drivers anywhere in the network.',
    'Recargas nos seus locais e dos seus motoristas em toda a rede.',
  ],
  session: ['Session', 'Sessão'],
  fees: ['Penalties and no-show fees', 'Multas e taxas de não comparecimento'],
  noNetwork: [
    'Sessions appear here once the network is created.',
    'As sessões aparecem aqui depois que a rede for criada.',
  ],
  range: ['Time range', 'Intervalo'],
  'range.today': ['Today', 'Hoje'],
  'range.days': ['Last {n} days', 'Últimos {n} dias'],
  'range.all': ['All time', 'Todo o histórico'],
  acceptCdr: ['Accept charge', 'Aceitar cobrança'],
  'acceptCdr.means': [
    'Your company pays {amount} for this session in the next settlement.',
    'Sua empresa paga {amount} por esta sessão no próximo acerto de contas.',
  ],
  export: ['Export', 'Exportar'],
  incomplete: [
    'Sessions may be missing from the list, the totals and the export. This node is still reading '
    + 'its records, lacks a part of the network’s history, or has lost data of this time.',
    'Podem faltar sessões na lista, nos totais e na exportação. Este nó ainda está lendo seus '
    + 'registros, não tem parte do histórico da rede ou perdeu dados deste período.',
  ],
  partial: [
    'The list shows only the newest records so far. The totals and the export cover all of them.',
    'Por enquanto, a lista mostra só os registros mais recentes. Os totais e a exportação cobrem todos.',
  ],
  loadMore: ['Load more', 'Carregar mais'],
  empty: ['No sessions in this time range', 'Nenhuma sessão neste intervalo'],
  'empty.fees': ['No penalties in this time range', 'Nenhuma multa neste intervalo'],
  'empty.hint': [
    'Choose another time range to see older ones.',
    'Escolha outro intervalo para ver registros mais antigos.',
  ],
  'total.own': ['Billed to your drivers', 'Cobrado dos seus motoristas'],
  'total.guests': ['Billed to your drivers and guests', 'Cobrado dos seus motoristas e clientes sem conta'],
  'total.driver': ['Billed to this driver', 'Cobrado deste motorista'],
  'total.visitors': ['Roaming revenue', 'Receita de roaming'],
  'total.in': ['Charged to other companies', 'Cobrado de outras empresas'],
  'total.out': ['Charged to you', 'Cobrado de você'],
  'total.fees': [
    'Unlike the dashboard’s revenue, these totals leave out penalties. Finance lists them.',
    'Ao contrário da receita do painel, estes totais não incluem as multas. '
    + 'Elas estão em Financeiro.',
  ],
  'total.final': ['Without estimates', 'Sem as estimativas'],

  start: ['Start', 'Início'],
  location: ['Location', 'Local'],
  driver: ['Driver', 'Motorista'],
  type: ['Type', 'Tipo'],
  energy: ['Energy', 'Energia'],
  amount: ['Amount', 'Valor'],
  status: ['Status', 'Status'],
  all: ['All', 'Todas'],
  estimate: ['Estimate', 'Estimativa'],
  original: ['Original amount:', 'Valor original:'],
  direction: ['Direction', 'Direção'],
  'direction.in': ['You receive', 'Você recebe'],
  'direction.out': ['You pay', 'Você paga'],
  'direction.drivers': ['Your drivers', 'Seus motoristas'],
  'direction.own': ['No roaming', 'Sem roaming'],
  'driver.of': ['Driver of {company}', 'Motorista de {company}'],
  'driver.none': ['Not identified', 'Não identificado'],
  'driver.unknown': ['Your driver (no record)', 'Seu motorista (sem registro)'],
  'driver.card': ['Card {number}', 'Cartão {number}'],
  'kind.RESERVED': ['Reserved session', 'Sessão com reserva'],
  'kind.AD_HOC': ['Session without reservation', 'Sessão sem reserva'],
  'kind.NO_SHOW': ['No-show fee', 'Taxa de não comparecimento'],
  'kind.PENALTY': ['Reservation not honored', 'Reserva não cumprida'],
  'state.CHARGING': ['Charging', 'Carregando'],
  'state.ENDED': ['Awaiting CDR', 'Aguardando CDR'],
  'state.HELD': ['Needs review', 'Precisa de revisão'],
  'state.ISSUED': ['Issued', 'Emitida'],
  'state.ACCEPTED': ['Awaiting settlement', 'Aguardando liquidação'],
  'state.SETTLED': ['Netted', 'Compensada'],
  'state.DISPUTED': ['Disputed', 'Contestada'],
  'state.CREDITED': ['Credited', 'Estornada'],
  'state.OWN': ['Completed', 'Concluída'],
  'state.FREE': ['Not billed', 'Sem cobrança'],
  'state.WRITTEN_OFF': ['Written off', 'Cobrança cancelada'],

  details: ['Details', 'Detalhes'],
  owedBeforeTax: ['Owed under reverse charge', 'Devido com cobrança reversa'],
  listPrice: ['List price', 'Preço de tabela'],
  retail: ['Driver’s price', 'Preço para o motorista'],
  'retail.short': ['Driver pays {amount}', 'Motorista paga {amount}'],
  'partner.price': ['Partner’s price', 'Preço para o parceiro'],
  'listPrice.short': ['List price {amount}', 'Preço de tabela {amount}'],
  'retail.parts': ['{plan}: {net} + {tax} tax', '{plan}: {net} + {tax} de impostos'],
  margin: ['Margin', 'Margem'],
  'margin.all': ['Of all plans, without tax and rebates', 'De todos os planos, sem impostos nem devoluções'],
  'margin.how': ['Without tax and rebates', 'Sem impostos nem devoluções'],
  planMissing: ['Plan unknown', 'Plano desconhecido'],
  'planMissing.some': [
    'Sessions marked “Plan unknown” have no price for the driver, and are not in your drivers’ total.',
    'As sessões marcadas como “Plano desconhecido” não têm preço para o motorista e ficam fora do total dos seus motoristas.',
  ],
  'planMissing.how': [
    'Your node has no record of the plan that applied, for example after a restore. Decide what to bill the driver.',
    'Seu nó não tem registro do plano que valia, por exemplo após uma restauração. Decida quanto cobrar do motorista.',
  ],
  reducedFrom: ['Reduced from {amount}', 'Valor original: {amount}'],
  duration: ['Duration', 'Duração'],
  minutes: ['{n} min', '{n} min'],
  time: ['Time', 'Horário'],
  operator: ['Operator', 'Operadora'],
  chargePoint: ['Charge point', 'Ponto de recarga'],
  debtor: ['Charged to', 'Cobrada de'],
  settledIn: ['Settlement', 'Liquidação'],
  period: ['Period {n}', 'Período {n}'],
  ledgerRecord: ['Ledger record', 'Registro no livro-razão'],
  cause: ['Cause', 'Causa'],
  'cause.FAULTED': ['The charge point had a fault', 'O ponto de recarga apresentou falha'],
  'cause.INOPERATIVE': [
    'The charge point was out of order',
    'O ponto de recarga estava fora de serviço',
  ],
  'cause.OCCUPIED': [
    'Another car occupied the charge point',
    'Outro carro ocupava o ponto de recarga',
  ],
  'cause.STATION_UNREACHABLE': [
    'The charging station was offline',
    'A estação de recarga estava offline',
  ],
  'cause.NOT_USED': ['The driver did not arrive', 'O motorista não compareceu'],
  notDue: ['Why it is not due', 'Por que não é devida'],
  'notDue.unknown': [
    'The operator has credited the fee. Only its staff can see why',
    'A operadora estornou a taxa. Só a equipe dela vê o motivo',
  ],
  'notDue.NO_EVIDENCE': [
    'Your node has no record that the charge point worked during the reservation',
    'Seu nó não tem registro de que o ponto de recarga funcionava durante a reserva',
  ],
  'notDue.DELAYED': [
    'The charge point was freed although the driver had reported a delay',
    'O ponto de recarga foi liberado, embora o motorista tivesse avisado do atraso',
  ],
  'notDue.OUTAGE': [
    'Your node or the charging station was offline during the reservation',
    'Seu nó ou a estação de recarga ficou offline durante a reserva',
  ],
  'notDue.UNUSABLE': [
    'The charge point was out of order or occupied',
    'O ponto de recarga estava fora de serviço ou ocupado',
  ],
  'notDue.MOVED': [
    'The reservation was moved to another charge point at short notice',
    'A reserva foi transferida para outro ponto de recarga em cima da hora',
  ],
  'notDue.CAME': [
    'A session at this location shows that the driver probably came',
    'Uma recarga neste local indica que o motorista provavelmente compareceu',
  ],
  'notDue.REPLACED': [
    'The driver rescheduled the stop, and kept the new reservation',
    'O motorista remarcou a parada e manteve a nova reserva',
  ],
  price: ['Price', 'Preço'],
  'price.adjustment': [
    'Taxes, price limits and rounding',
    'Impostos, limites de preço e arredondamento',
  ],
  'price.reverseCharge': ['Tax left out (reverse charge)', 'Imposto excluído (cobrança reversa)'],
  'price.total': ['CDR total', 'Total do CDR'],
  'line.ENERGY': ['Energy', 'Energia'],
  'line.TIME': ['Time', 'Tempo'],
  'line.FLAT': ['Session fee', 'Taxa por sessão'],
  'line.PARKING_TIME': ['Parking fee', 'Taxa de permanência'],
  'line.RESERVATION': ['Reservation fee', 'Taxa de reserva'],
  'line.RESERVATION_EXPIRES': ['No-show fee', 'Taxa de não comparecimento'],
  readings: ['Meter readings', 'Leituras do medidor'],
  'readings.course': ['Energy over time', 'Energia ao longo do tempo'],
  'readings.derived': [
    'Not every row is a meter reading. Values at a pause or a change of price can be calculated.',
    'Nem toda linha é uma leitura do medidor. Os valores em uma pausa ou mudança de preço podem ser calculados.',
  ],
  curve: ['Energy delivered over time', 'Energia fornecida ao longo do tempo'],
  meter: ['Meter', 'Medidor'],
  power: ['Avg. power', 'Pot. média'],
  'readings.all': ['Show all {n} readings', 'Mostrar as {n} leituras'],
  'readings.station': [
    'Signed with the key that the operator published for this charge point.',
    'Assinadas com a chave que a operadora publicou para este ponto de recarga.',
  ],
  'readings.operator': ['Reported by the operator.', 'Informadas pela operadora.'],
  'readings.missing': [
    'Some readings between the first and the last are not shown.',
    'Algumas leituras entre a primeira e a última não são exibidas.',
  ],
  'signed.VERIFIED': [
    'The meter’s own signature confirms the energy.',
    'A assinatura do próprio medidor confirma a energia.',
  ],
  'signed.UNVERIFIED': [
    'The meter’s own signature could not be checked.',
    'Não foi possível verificar a assinatura do medidor.',
  ],
  'signed.MISMATCH': [
    'The meter signed a different energy.',
    'O medidor assinou uma energia diferente.',
  ],
  'signed.INVALID': [
    'The meter’s signed values are invalid.',
    'Os valores assinados pelo medidor são inválidos.',
  ],
  'signed.MISSING': [
    'The operator did not deliver the meter’s signed values.',
    'A operadora não entregou os valores assinados pelo medidor.',
  ],

  actions: ['Operator actions', 'Ações da operadora'],
  'review.title': ['Needs review', 'Precisa de revisão'],
  show: ['Show', 'Mostrar'],
  'show.all': ['All sessions', 'Todas as sessões'],
  'review.open': ['Review', 'Revisar'],
  'review.some': ['Some sessions need your review.', 'Há sessões que precisam da sua revisão.'],
  'review.none': ['No session needs review', 'Nenhuma sessão precisa de revisão'],
  'review.cause': ['Cause', 'Motivo'],
  'review.by': ['Deadline', 'Prazo'],
  'review.detail': ['Details:', 'Mensagem original:'],
  'review.doubt': ['Reported doubt:', 'Dúvida informada:'],
  'review.lowered': [
    'The tariff gives {amount}. The backend’s total, a doubt or a correction lowered it.',
    'A tarifa dá {amount}. O total do backend, uma dúvida ou uma correção reduziu o valor.',
  ],
  'review.changed': [
    'This session has changed since you opened this dialog. Check it again before you confirm.',
    'Esta sessão mudou depois que você abriu esta janela. Confira-a de novo antes de confirmar.',
  ],
  'review.deadline': [
    'You can bill this session until {time}.',
    'Você pode faturar esta sessão até {time}.',
  ],
  note: ['Note: {note}', 'Observação: {note}'],
  'note.label': ['Internal note (optional)', 'Observação interna (opcional)'],
  stop: ['Stop session', 'Encerrar sessão'],
  'stop.means': [
    'The charging station is told to stop. The energy delivered until then is billed as '
    + 'usual.',
    'A estação de recarga recebe a ordem de parar. A energia fornecida até lá é faturada '
    + 'normalmente.',
  ],
  bill: ['Bill session', 'Faturar sessão'],
  'bill.means': [
    'The session is priced with these values, under the tariff that applied at its start.',
    'A sessão é calculada com estes valores, pela tarifa vigente no início dela.',
  ],
  'bill.start': ['Start ({zone})', 'Início ({zone})'],
  'bill.end': ['End ({zone})', 'Término ({zone})'],
  'bill.amount': ['Amount at the list price ({currency}, optional)', 'Valor de tabela ({currency}, opcional)'],
  'bill.owed': ['Amount to bill ({currency}, optional)', 'Valor a faturar ({currency}, opcional)'],
  'bill.tax': [
    'An amount includes tax, except under reverse charge.',
    'O valor inclui impostos, exceto na autoliquidação.',
  ],
  'bill.energy': ['Energy (kWh)', 'Energia (kWh)'],
  'bill.cap': [
    'The driver’s company authorized at most {amount}.',
    'A empresa do motorista autorizou no máximo {amount}.',
  ],
  'bill.keep': [
    'Keep the amount of the earlier correction ({amount} at the list price)',
    'Manter o valor da correção anterior ({amount} no preço de tabela)',
  ],
  ask: ['Choose who pays', 'Escolher quem paga'],
  'ask.means': [
    'An earlier payer is credited in full. Another company pays once its staff accept the session. If '
    + 'they reject it, the session needs your review.',
    'O pagador anterior recebe o estorno integral. Outra empresa paga quando a equipe dela aceitar a '
    + 'sessão. Se ela recusar, a sessão precisará da sua revisão.',
  ],
  'ask.own': ['Your driver or card label', 'Seu motorista ou etiqueta do cartão'],
  'ask.choose': ['Choose a card from the list, or clear this field.', 'Escolha um cartão da lista ou limpe este campo.'],
  'ask.other': ['Change', 'Trocar'],
  'ask.none': [
    'No card matches. A driver needs a card to be billed.',
    'Nenhum cartão encontrado. O motorista precisa ter um cartão para ser cobrado.',
  ],
  'ask.more': ['More records match. Add a word.', 'Há mais registros. Acrescente uma palavra.'],
  'ask.card': ['Card ID', 'ID do cartão'],
  'ask.payer': ['Company', 'Empresa'],
  'ask.pending': [
    'The earlier payer is being credited. The session then goes to {company}.',
    'O estorno ao pagador anterior está em andamento. Depois, a sessão vai para {company}.',
  ],
  'unreported.title': ['Sessions to settle directly', 'Sessões para acertar diretamente'],
  'unreported.intro': [
    'These sessions have no CDR, and you or their operator are no longer a member. If no CDR arrives, '
    + 'ask the operator to write them off and send you an invoice. The values are the last known ones.',
    'Estas sessões não têm CDR, e você ou a operadora deixou de ser membro. Se o CDR não chegar, peça '
    + 'à operadora que dê baixa nelas e envie uma fatura. Os valores são os últimos conhecidos.',
  ],
  'unreported.settle': ['Mark as settled', 'Marcar como acertada'],
  'unreported.settle.means': [
    'The session leaves this list, and no money moves. If a CDR still arrives, dispute it.',
    'A sessão sai desta lista, e nenhum valor é transferido. Se um CDR ainda chegar, conteste-o.',
  ],
  'requests.title': ['Sessions to accept', 'Sessões para aceitar'],
  'requests.noDriver': ['Driver unknown', 'Motorista desconhecido'],
  'requests.accept': ['Accept session', 'Aceitar sessão'],
  'requests.accept.means': [
    'No authorization covers this session. You promise to pay {amount} to {company}.',
    'Nenhuma autorização cobre esta sessão. Você se compromete a pagar {amount} a {company}.',
  ],
  'requests.reject': ['Reject session', 'Recusar sessão'],
  'requests.reject.means': [
    '{company} cannot bill you these {amount}. It gets your reason.',
    '{company} não poderá cobrar estes {amount} de você, e receberá o seu motivo.',
  ],
  'requests.reason': ['Reason (optional)', 'Motivo (opcional)'],
  correct: ['Correct session', 'Corrigir sessão'],
  'correct.means': [
    'The current CDR is replaced by a new one with these values.',
    'O CDR atual é substituído por outro com estes valores.',
  ],
  writeOff: ['Write off', 'Cancelar cobrança'],
  'writeOff.means': [
    'Nobody pays for this session. If it has a CDR, that is credited in full. To undo this, '
    + 'bill the session again.',
    'Ninguém paga por esta sessão. Se houver um CDR, ele é estornado integralmente. Para desfazer, '
    + 'fature a sessão de novo.',
  ],
  'writeOff.done': [
    'Nobody pays for this session, unless you bill it again.',
    'Ninguém paga por esta sessão, a menos que você a fature de novo.',
  ],
  dismiss: ['Mark as reviewed', 'Marcar como revisada'],
  'dismiss.means': [
    'The session leaves the review list. Its CDR does not change.',
    'A sessão sai da lista de revisão. O CDR não muda.',
  ],
});

export const label = labelsOf(t);
