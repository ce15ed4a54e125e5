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
  export: ['Export CSV', 'Exportar CSV'],
  incomplete: [
    'This node does not have the network’s full history. Older sessions may be missing from '
    + 'the list, the totals and the export.',
    'Este nó não tem todo o histórico da rede. Sessões antigas podem faltar na lista, nos '
    + 'totais e na exportação.',
  ],
  partial: [
    'The list and its totals cover only the newest records so far. The export covers the '
    + 'whole time range.',
    'Por enquanto, a lista e os totais cobrem só os registros mais recentes. A exportação '
    + 'cobre todo o intervalo.',
  ],
  loadMore: ['Load more', 'Carregar mais'],
  empty: ['No sessions in this time range', 'Nenhuma sessão neste intervalo'],
  'empty.fees': ['No penalties in this time range', 'Nenhuma multa neste intervalo'],
  'empty.hint': [
    'Choose another time range to see older ones.',
    'Escolha outro intervalo para ver registros mais antigos.',
  ],
  'total.own': ['Cost of your drivers', 'Gasto dos seus motoristas'],
  'total.driver': ['Total cost', 'Gasto total'],
  'total.visitors': ['Roaming revenue', 'Receita de roaming'],
  'total.in': ['Charged to other companies', 'Cobrado de outras empresas'],
  'total.out': ['Charged to you', 'Cobrado de você'],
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
  reducedFrom: ['Reduced from {amount}', 'Valor original: {amount}'],
  duration: ['Duration', 'Duração'],
  minutes: ['{n} min', '{n} min'],
  time: ['Time', 'Horário'],
  operator: ['Operator', 'Operadora'],
  chargePoint: ['Charge point', 'Ponto de recarga'],
  debtor: ['Charged to', 'Cobrada de'],
  settledIn: ['Settlement', 'Liquidação'],
  period: ['Period {n}', 'Período {n}'],
  publicRecord: ['Public record', 'Registro público'],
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
  'review.open': ['Review', 'Revisar'],
  'review.more': [
    'More sessions appear here after you review these.',
    'Outras sessões aparecem aqui depois que você revisar estas.',
  ],
  'review.reason': ['Reason:', 'Motivo (em inglês):'],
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
    'The session is priced with this energy, under the tariff that applied at its start.',
    'A sessão é calculada com esta energia, pela tarifa vigente no início dela.',
  ],
  'bill.energy': ['Energy (kWh)', 'Energia (kWh)'],
  'bill.cap': [
    'The driver’s company authorized at most {amount}.',
    'A empresa do motorista autorizou no máximo {amount}.',
  ],
  correct: ['Correct energy', 'Corrigir energia'],
  'correct.means': [
    'The current CDR is credited in full and replaced by a new one with this energy.',
    'O CDR atual é estornado integralmente e substituído por outro com esta energia.',
  ],
  writeOff: ['Write off', 'Cancelar cobrança'],
  'writeOff.means': [
    'Nobody pays for this session. If it has a CDR, that is credited in full.',
    'Ninguém paga por esta sessão. Se houver um CDR, ele é estornado integralmente.',
  ],
  dismiss: ['Mark as reviewed', 'Marcar como revisada'],
  'dismiss.means': [
    'The session leaves the review list. Its CDR does not change.',
    'A sessão sai da lista de revisão. O CDR não muda.',
  ],
});

export const label = labelsOf(t);
