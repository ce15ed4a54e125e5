import { texts } from '../../shared/texts';

const notStarted = [
  'The charger did not start. Check it and try again, or choose another one.',
  'O carregador não iniciou a recarga. Verifique e tente novamente, ou escolha outro.',
] as const;

export const t = texts({
  charger: ['Charger {label}', 'Carregador {label}'],
  connector: ['Connector', 'Conector'],
  energy: ['Charge up to', 'Carregar até'],
  estimate: ['Estimate', 'Estimativa'],
  estimateTime: ['{time} at full power', '{time} na potência máxima'],
  maximum: ['Maximum', 'Máximo'],
  maximumHint: ['All fees included', 'Com todas as taxas'],
  reservedNow: ['This charger is reserved now.', 'Este carregador está reservado agora.'],
  leaveBy: [
    'This charger is reserved later, so charging stops by {time}.',
    'Há uma reserva mais tarde neste carregador, então a recarga termina até {time}.',
  ],
  ownReservation: ['You have a reservation at this charger.', 'Você tem uma reserva neste carregador.'],
  viewReservation: ['View reservation and fees', 'Ver reserva e taxas'],
  inUse: [
    'If the car at this charger is yours, you can still start.',
    'Se o carro neste carregador for o seu, você ainda pode iniciar.',
  ],
  loadingPrice: ['Loading price…', 'Carregando preço…'],
  needsConnection: [
    'You need a connection to see the price and start.',
    'Você precisa de conexão para ver o preço e iniciar.',
  ],
  retry: ['Try again', 'Tentar novamente'],
  start: ['Start charging', 'Iniciar recarga'],
  starting: ['Starting…', 'Iniciando…'],
  'start.UNAVAILABLE': notStarted,
  'start.CONFLICT': notStarted,
  'start.INTERNAL': notStarted,
  'start.OCCUPIED': [
    'This charger is in use or is about to be reserved. Choose another one.',
    'Este carregador está em uso ou tem uma reserva em breve. Escolha outro.',
  ],
  startedUnrecorded: [
    'The charger is ready. Plug in your car. This charger does not report its progress.',
    'O carregador está pronto. Conecte seu carro. Este carregador não informa o andamento.',
  ],
  useCode: ['Start with a code instead', 'Iniciar com um código'],
  codeHint: [
    'Reserve this charger from now on, then enter the reservation code at the charger.',
    'Reserve este carregador a partir de agora e digite o código da reserva nele.',
  ],
  reserveNow: ['Reserve now', 'Reservar agora'],
  'reserve.later': ['Reserve for later', 'Reservar para mais tarde'],
  'reserve.title': ['Reserve a charger', 'Reservar um carregador'],
  'reserve.charger': ['Charger', 'Carregador'],
  'reserve.start': ['Start', 'Início'],
  'reserve.length': ['Duration', 'Duração'],
  'reserve.confirm': ['Reserve', 'Reservar'],
  'reserve.most': [
    'This charger delivers at most {n} kWh in that time.',
    'Este carregador fornece no máximo {n} kWh nesse tempo.',
  ],
  'reserve.past': ['Choose a start time in the future.', 'Escolha um horário de início no futuro.'],
  'reserve.taken': [
    'This charger is already reserved at that time.',
    'Este carregador já está reservado nesse horário.',
  ],
  'reserve.next': ['Start at {time} instead', 'Começar em {time}'],

  plugIn: ['Plug in your car', 'Conecte seu carro'],
  unconfirmed: ['Start not confirmed', 'Início não confirmado'],
  plugInHint: [
    'Charging begins when the cable is connected.',
    'A recarga começa quando o cabo estiver conectado.',
  ],
  plugInLate: [
    'The charger has not reported a start. If your car is not charging, cancel and start again.',
    'O carregador não informou o início. Se o carro não estiver carregando, cancele e inicie novamente.',
  ],
  cancel: ['Cancel', 'Cancelar'],
  charging: ['Charging', 'Carregando'],
  idle: ['Plugged in, not charging', 'Conectado, sem carregar'],
  parkingFee: [
    'This charger has a parking fee. Unplug when you are done.',
    'Este carregador cobra taxa de permanência. Desconecte ao terminar.',
  ],
  ended: ['Charging ended', 'Recarga encerrada'],
  power: ['Power', 'Potência'],
  costSoFar: ['Cost so far', 'Custo até agora'],
  cost: ['Cost', 'Custo'],
  time: ['Time', 'Tempo'],
  timeLeft: ['Time left', 'Tempo restante'],
  battery: ['Battery', 'Bateria'],
  of: ['of {energy}', 'de {energy}'],
  delivered: ['Energy delivered', 'Energia fornecida'],
  updated: ['Last reading at {time}', 'Última leitura às {time}'],
  stop: ['Stop charging', 'Parar recarga'],
  stopAsk: ['Stop charging?', 'Parar a recarga?'],
  stopHint: [
    'The cost so far is {cost}. The final meter reading can add a little.',
    'O custo até agora é {cost}. A leitura final do medidor pode acrescentar um pouco.',
  ],
  stopNow: ['Stop now', 'Parar agora'],
  stopping: ['Stopping…', 'Parando…'],
  stopQueued: [
    'You are offline, so the charger has not stopped yet. The app sends the request when it reconnects. You can also stop at the charger or in your car.',
    'Você está sem conexão, então o carregador ainda não parou. O app envia o pedido ao reconectar. Você também pode parar no carregador ou no carro.',
  ],
  stopSent: [
    'The charger was asked to stop. Unplug your car to end the session.',
    'O pedido de parada foi enviado. Desconecte o carro para encerrar a sessão.',
  ],
  stopFailed: [
    'The charger did not accept the stop. Stop at the charger or in your car.',
    'O carregador não aceitou o pedido de parada. Pare no carregador ou no carro.',
  ],
  stopUnconfirmed: [
    'The charger did not confirm the stop. Try again, or stop at the charger or in your car.',
    'O carregador não confirmou a parada. Tente novamente ou pare no carregador ou no carro.',
  ],
  receipt: ['View receipt', 'Ver recibo'],
  done: ['Done', 'Concluir'],
});
