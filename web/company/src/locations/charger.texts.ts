import { texts } from '../../../shared/texts';

export const t = texts({
  views: ['Charge point views', 'Visualizações do ponto de recarga'],
  overview: ['Overview', 'Visão geral'],
  sessions: ['Sessions', 'Sessões'],
  reports: ['Fault reports', 'Relatos de falha'],
  log: ['Log', 'Log'],
  settings: ['OCPP settings', 'Configurações OCPP'],
  since: ['Since {time}', 'Desde {time}'],
  offerUntil: ['Offer valid until {time}', 'Oferta válida até {time}'],
  upTo: ['Up to {power}', 'Até {power}'],
  atRisk: [
    '{n|# reservation is|# reservations are} at risk.', '{n|# reserva está|# reservas estão} em risco.',
  ],
  'advice.FAULTED': [
    'The charge point has a fault. Check the log, restart the charging station, or send a technician.',
    'O ponto de recarga está com falha. Confira o log, reinicie a estação ou envie um técnico.',
  ],
  'advice.OFFLINE': [
    'The charging station is not connected. Check its power, network connection and password.',
    'A estação de recarga não está conectada. Verifique a energia, a conexão de rede e a senha.',
  ],
  'advice.SWITCHED_OFF': [
    'The charging station reports that this charge point is switched off.',
    'A estação de recarga informa que este ponto está desligado.',
  ],
  'advice.OUT_OF_SERVICE': [
    'Drivers cannot use this charge point until you put it into service.',
    'Os motoristas só poderão usar este ponto de recarga quando você o colocar em serviço.',
  ],
  'advice.backend.FAULTED': [
    'The backend reports a fault, or the node cannot offer this charge point. Check the backend '
      + 'and the problems of its connection.',
    'O backend informa uma falha, ou o nó não consegue ofertar este ponto. Confira o backend e as '
      + 'pendências da conexão.',
  ],
  'advice.backend.OFFLINE': [
    'The backend is not responding, or does not know the status of this charge point.',
    'O backend não está respondendo ou não conhece o status deste ponto de recarga.',
  ],
  'advice.backend.SWITCHED_OFF': [
    'The backend reports that this charge point is inoperative.',
    'O backend informa que este ponto de recarga está inoperante.',
  ],
  'advice.NO_STATION': [
    'This charge point was imported without a charging station. Add its station so that drivers '
      + 'can use it.',
    'Este ponto foi importado sem estação de recarga. Adicione a estação para que os motoristas '
      + 'possam usá-lo.',
  ],
  reported: [
    '{n|# open fault report|# open fault reports} from drivers',
    '{n|# relato de falha em aberto|# relatos de falha em aberto}',
  ],
  'settings.none': ['No settings', 'Nenhuma configuração'],
  'settings.noneWhy': [
    'The charging station responded, but did not list any settings.',
    'A estação de recarga respondeu, mas não informou nenhuma configuração.',
  ],
  details: ['Details', 'Detalhes'],
  tariff: ['Tariff', 'Tarifa'],
  id: ['EVSE ID', 'ID do EVSE'],
  station: ['Charging station', 'Estação de recarga'],
  'station.backend': ['Operated by your backend (OCPI)', 'Operada pelo seu backend (OCPI)'],
  'station.none': ['Not connected yet', 'Ainda não conectada'],
  model: ['Model', 'Modelo'],
  firmware: ['Firmware', 'Firmware'],
  protocol: ['Protocol', 'Protocolo'],
  rejectedCard: ['Last rejected card', 'Último cartão recusado'],
  lastMessage: ['Last message', 'Última mensagem'],
  never: ['Never connected', 'Nunca se conectou'],
  error: ['Reported error', 'Erro informado'],
  newPassword: ['New password', 'Nova senha'],
  history: ['Status history', 'Histórico de status'],
  'history.none': ['No status has been recorded yet.', 'Nenhum status foi registrado ainda.'],
  'history.range': ['Time range', 'Período'],
  'history.days': ['{n|24 hours|# days}', '{n|24 horas|# dias}'],
  'history.more': ['Show all {n} changes', 'Mostrar todas as {n} mudanças'],
  now: ['Now', 'Agora'],
  remote: ['Remote actions', 'Ações remotas'],
  'remote.none': [
    'Restart, unlock and remote start are available for OCPP charging stations.',
    'Reinício, destravamento e início remoto estão disponíveis para estações de recarga OCPP.',
  ],
  'remote.offline': [
    'Remote actions work only while the charging station is connected.',
    'As ações remotas só funcionam com a estação de recarga conectada.',
  ],
  connector: ['Connector', 'Conector'],
  force: ['Even if a car is charging', 'Mesmo com um carro carregando'],
  reset: ['Restart', 'Reiniciar'],
  'reset.meaning': [
    'This restarts the charging station {name} with all of its charge points.',
    'Esta ação reinicia a estação {name} com todos os seus pontos de recarga.',
  ],
  unlock: ['Unlock connector', 'Destravar conector'],
  'unlock.meaning': ['This releases a cable that is stuck.', 'Esta ação libera um cabo preso.'],
  start: ['Start free session', 'Iniciar sessão gratuita'],
  'start.meaning': [
    'The connected car starts charging. Nobody is billed for this session.',
    'O carro conectado começa a carregar. Esta sessão não é cobrada.',
  ],
  stop: ['Stop session', 'Encerrar sessão'],
  'stop.meaning': [
    'The car stops charging. A paid session is billed for what was delivered.',
    'O carro para de carregar. Uma sessão paga é cobrada pelo que foi fornecido.',
  ],
  switchOn: ['Switch on', 'Ligar'],
  'switchOn.meaning': [
    'This makes the connector operative again.', 'Esta ação volta a ativar o conector.',
  ],
  update: ['Update firmware', 'Atualizar firmware'],
  'update.meaning': [
    'The charging station downloads and installs the firmware, and then restarts.',
    'A estação de recarga baixa e instala o firmware e depois reinicia.',
  ],
  'update.url': ['Firmware URL', 'URL do firmware'],
  'update.status': ['Firmware update', 'Atualização de firmware'],
  rejected: [
    'The charging station did not accept the request: {result}',
    'A estação de recarga não aceitou a solicitação: {result}',
  ],
  'log.text': [
    'The newest status reports of this charge point, and the OCPP messages of sessions at the '
      + 'whole charging station. Card IDs are masked.',
    'Os informes de status mais recentes deste ponto e as mensagens OCPP das sessões de toda a '
      + 'estação. Os IDs de cartão são mascarados.',
  ],
  'log.none': ['No messages yet', 'Nenhuma mensagem ainda'],
  time: ['Time', 'Horário'],
  direction: ['Direction', 'Sentido'],
  received: ['Received', 'Recebida'],
  sent: ['Sent', 'Enviada'],
  message: ['Message', 'Mensagem'],
  key: ['Key', 'Chave'],
  value: ['Value', 'Valor'],
  access: ['Access', 'Acesso'],
  readOnly: ['Read-only', 'Somente leitura'],
  change: ['Change', 'Alterar'],
  'change.meaning': [
    'The charging station applies the new value of {key}. Some keys need a restart.',
    'A estação de recarga aplica o novo valor de {key}. Algumas chaves exigem reinício.',
  ],
});
