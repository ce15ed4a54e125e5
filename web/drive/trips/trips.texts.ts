import { texts } from '../../shared/texts';

export const t = texts({
  'status.problem': ['Needs attention', 'Requer atenção'],
  'status.charging': ['Charging', 'Carregando'],
  'status.reserved': ['Reserved', 'Reservada'],
  'status.waiting': ['On the waiting list', 'Na lista de espera'],
  'status.unreserved': ['Not reserved', 'Sem reserva'],
  'status.completed': ['Completed', 'Concluída'],
  'status.partial': ['Partly completed', 'Concluída em parte'],
  'status.failed': ['Canceled by the operator', 'Cancelada pela operadora'],
  'status.unused': ['Not used', 'Não utilizada'],
  'status.canceled': ['Canceled', 'Cancelada'],
  'status.ended': ['Ended', 'Encerrada'],

  activity: ['Activity', 'Atividade'],
  trips: ['Trips', 'Viagens'],
  receipts: ['Receipts', 'Recibos'],
  'trips.none': ['No trips yet', 'Nenhuma viagem ainda'],
  'trips.how': [
    'Plan a route and reserve all of its charging stops at once.',
    'Planeje uma rota e reserve todas as paradas de recarga de uma vez.',
  ],
  plan: ['Plan a trip', 'Planejar viagem'],
  loading: ['Loading…', 'Carregando…'],
  missing: ['Trip not found', 'Viagem não encontrada'],
  count: ['{n|# stop|# stops}', '{n|# parada|# paradas}'],
  map: ['Route map', 'Mapa da rota'],

  arrival: ['Arrival {time} with {battery}', 'Chegada {time} com {battery}'],
  next: ['Next stop', 'Próxima parada'],
  current: ['Current stop', 'Parada atual'],
  notDue: ['Your reservation begins on {time}.', 'Sua reserva começa em {time}.'],
  early: ['Already there? Start early', 'Já chegou? Comece antes'],
  'early.terms': [
    'This charge does not use your reservation, so the reserved price and limits do not apply.',
    'Esta recarga não usa a sua reserva, então o preço e os limites da reserva não valem.',
  ],
  stops: ['Stops', 'Paradas'],
  charger: ['Charger {label}', 'Carregador {label}'],
  promised: [
    'Not locked for you. If it is taken, the operator moves you to another charger here or cancels.',
    'Sem bloqueio. Se estiver ocupado, a operadora indica outro carregador no local ou cancela.',
  ],
  moved: [
    'The operator moved your reservation at {place} to charger {label}. The time and price are '
      + 'the same.',
    'A operadora transferiu sua reserva em {place} para o carregador {label}. O horário e o preço '
      + 'são os mesmos.',
  ],
  window: ['Reserved for', 'Reservado para'],
  target: ['Charge to', 'Carregar até'],
  'target.now': ['Charge to {battery} here.', 'Carregue até {battery} aqui.'],
  'unreserved.how': [
    'The charger may be in use when you arrive.',
    'O carregador pode estar ocupado quando você chegar.',
  ],
  'unreserved.start': ['See the price and start', 'Ver o preço e iniciar'],
  limit: ['Energy limit', 'Limite de energia'],
  'limit.how': [
    'Charging stops at the energy limit or when the reservation ends.',
    'A recarga é interrompida no limite de energia ou quando a reserva termina.',
  ],
  estimate: ['Estimate', 'Estimativa'],
  max: ['Maximum', 'Máximo'],
  noShow: ['No-show fee', 'Taxa de não comparecimento'],
  noShowOrCancellation: ['No-show or cancellation', 'Não comparecimento ou cancelamento'],
  'fee.none': ['No fee', 'Sem taxa'],
  cancellation: ['Cancellation', 'Cancelamento'],
  'cancellation.free': [
    'No fee until {time}, then up to {price}',
    'Sem taxa até {time}; depois, até {price}',
  ],
  'cancellation.late': ['Up to {price}', 'Até {price}'],
  'cancellation.unknown': [
    'A late cancellation fee may apply',
    'Pode haver taxa de cancelamento tardio',
  ],
  prices: ['Prices and fees', 'Preços e taxas'],
  'prices.pinned': [
    'The prices have changed. You pay the prices at which you reserved.',
    'Os preços mudaram. Você paga os preços do momento da reserva.',
  ],
  'prices.loading': ['Getting the current prices…', 'Consultando os preços atuais…'],
  navigate: ['Navigate', 'Como chegar'],
  'navigate.end': ['Navigate to {place}', 'Como chegar a {place}'],
  billed: ['{energy} · billed {price}', '{energy} · cobrado {price}'],
  'billed.fee': ['Fee billed: {price}', 'Taxa cobrada: {price}'],
  'billed.pending': ['{energy} · {price}, not final', '{energy} · {price}, valor provisório'],
  'billed.moved': ['Fee for moving: {price}', 'Taxa de remarcação: {price}'],
  'billed.refunded': ['Fee of {price} refunded', 'Taxa de {price} estornada'],
  view: ['View trip', 'Ver viagem'],
  canceled: ['Your trip is canceled.', 'Sua viagem foi cancelada.'],
  receipt: ['Receipt', 'Recibo'],
  record: ['Public record', 'Registro público'],
  details: ['Details and changes', 'Detalhes e alterações'],
  'code.title': ['Start with a code instead', 'Iniciar com um código'],
  code: ['reservation code', 'código da reserva'],
  'code.how': [
    'If you have no signal at the charger, plug in and enter this code on its screen or web page.',
    'Se não houver sinal no local, conecte o cabo e digite este código na tela ou na página do '
      + 'carregador.',
  ],

  cancel: ['Cancel stop', 'Cancelar parada'],
  'cancel.trip': ['Cancel trip', 'Cancelar viagem'],
  'cancel.title': [
    'Cancel {n|this reservation|# reservations}?',
    'Cancelar {n|esta reserva|# reservas}?',
  ],
  'cancel.confirm': ['Cancel {n|reservation|reservations}', 'Cancelar {n|reserva|reservas}'],
  'cancel.keep': ['Keep {n|reservation|reservations}', 'Manter {n|reserva|reservas}'],
  'billed.nothing': ['Canceled at no cost', 'Cancelada sem custo'],
  extend: ['Add time or energy', 'Mais tempo ou energia'],
  replace: ['Change charger', 'Trocar de carregador'],
  'replace.old': [
    '{n|This reservation is|These reservations are} canceled once the change is confirmed:',
    '{n|Esta reserva será cancelada|Estas reservas serão canceladas} quando a alteração for '
      + 'confirmada:',
  ],
  'rest.checking': ['Checking the rest of your trip…', 'Verificando o restante da viagem…'],
  'rest.unknown': [
    'The rest of this trip could not be checked. Make sure that you can reach each stop in time '
      + 'and with enough battery.',
    'Não foi possível verificar o restante desta viagem. Confira se você chega a cada parada a '
      + 'tempo e com bateria suficiente.',
  ],
  'rest.fine': [
    'You would arrive in {place} on {time} with {battery}.',
    'Você chegaria a {place} em {time} com {battery}.',
  ],
  'rest.after': [
    'You would arrive in {place} on {time} with {battery}, if you then also change other stops. '
      + 'The app shows you those changes next.',
    'Você chegaria a {place} em {time} com {battery}, se depois também alterar outras paradas. '
      + 'O app mostra essas alterações em seguida.',
  ],
  'rest.short': [
    'Your reservation at {place} ends before you have charged enough, and other drivers have '
      + 'reserved the time after it.',
    'Sua reserva em {place} termina antes de você recarregar o suficiente, e o horário seguinte '
      + 'está reservado para outros motoristas.',
  ],
  'rest.LOW_BATTERY': [
    'Your battery would drop to {battery} on the way to {place}, which is below your minimum.',
    'A bateria cairia para {battery} no caminho até {place}, abaixo do seu mínimo.',
  ],
  'rest.OUT_OF_RANGE': [
    'Your battery would run out before {place}.',
    'A bateria acabaria antes de {place}.',
  ],
  'rest.LATE': [
    'You would reach {place} too late to charge within your reservation.',
    'Você chegaria a {place} tarde demais para recarregar dentro da sua reserva.',
  ],
  'rest.UNAVAILABLE': [
    'The charger at {place} is not available when you arrive, or does not fit your car.',
    'O carregador em {place} não está disponível na sua chegada ou não é compatível com seu carro.',
  ],
  'rest.plan': ['Plan the rest again', 'Planejar o restante de novo'],
  late: ['I am running late', 'Vou me atrasar'],
  'late.ask': [
    'Your charger at {place} is reserved for {time}. If you cannot make it, choose a later time.',
    'Seu carregador em {place} está reservado para {time}. Se não der tempo, escolha outro horário.',
  ],
  'late.reported': ['Delay reported: you arrive at {time}.', 'Atraso informado: você chega às {time}.'],
  'change.needed': [
    '{n|# reservation no longer fits|# reservations no longer fit} your trip.',
    '{n|# reserva precisa|# reservas precisam} de ajuste para acompanhar a sua viagem.',
  ],
  'change.review': ['Review changes', 'Revisar alterações'],
  'change.credited': [
    'The operator credits it if you then charge at this location.',
    'A operadora estorna o valor se você depois recarregar neste local.',
  ],
  away: ['{distance} away', 'a {distance}'],
  'problem.failed': [
    'The operator canceled your reservation at {place}.',
    'A operadora cancelou sua reserva em {place}.',
  ],
  'problem.NO_SHOW': [
    'The operator released your charger at {place}, because you had not arrived.',
    'A operadora liberou seu carregador em {place}, pois você não chegou a tempo.',
  ],
  'problem.NOT_USED': [
    'The operator released your charger at {place} although you reported a delay. You owe no fee.',
    'A operadora liberou seu carregador em {place}, apesar do aviso de atraso. Você não paga taxa.',
  ],
  'problem.down': [
    'Your charger at {place} is out of service. Your reservation for {time} is still valid.',
    'Seu carregador em {place} está fora de serviço. Sua reserva para {time} continua válida.',
  ],
  'problem.choose': ['Choose another charger', 'Escolher outro carregador'],
  'problem.find': ['Find a charger', 'Procurar um carregador'],
  'problem.none': [
    'No charger nearby is available at that time.',
    'Nenhum carregador próximo está disponível nesse horário.',
  ],

  'waiting.how': [
    'Your stops are reserved automatically as soon as all of them are available.',
    'Suas paradas são reservadas automaticamente assim que todas estiverem disponíveis.',
  ],
  'waiting.paused': [
    'Paused until {time}. You keep your place on the list.',
    'Em pausa até {time}. Você mantém seu lugar na lista.',
  ],
  'waiting.pause': ['Pause for 1 hour', 'Pausar por 1 hora'],
  'waiting.resume': ['Resume', 'Retomar'],
  'waiting.leave': ['Leave the waiting list', 'Sair da lista de espera'],
  'waiting.join': ['Join the waiting list', 'Entrar na lista de espera'],

  'pending.reserve': ['Confirming your reservation…', 'Confirmando sua reserva…'],
  'pending.cancel': ['Confirming your cancellation…', 'Confirmando o cancelamento…'],
  'pending.change': ['Confirming your change…', 'Confirmando a alteração…'],
  'pending.offline': [
    'It has not been confirmed yet. The app sends it when it is open and online again.',
    'Ainda não há confirmação. O app envia o pedido quando estiver aberto e com conexão.',
  ],
  'rejected.reserve': ['Nothing was reserved', 'Nada foi reservado'],
  'rejected.cancel': ['The cancellation failed', 'O cancelamento falhou'],
  'rejected.change': ['The change was not made', 'A alteração não foi feita'],
  'rejected.alternative': ['View another route', 'Ver outra rota'],
  'rejected.again': ['Plan again', 'Planejar novamente'],
  dismiss: ['Dismiss', 'Fechar'],
});
