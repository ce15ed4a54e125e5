// The waiting list. These texts load with its script.
import { texts } from '../../../shared/texts';

export const t = texts({
  'waiting.lead': [
    'Drivers of all companies share one waiting list. Emergencies come first and flexible '
      + 'trips last. All others are served in order of arrival, as soon as all their stops are '
      + 'available.',
    'Os motoristas de todas as empresas compartilham uma lista de espera. Emergências vêm '
      + 'primeiro, e viagens flexíveis, por último. As demais são atendidas por ordem de chegada, '
      + 'assim que todas as suas paradas ficam disponíveis.',
  ],
  'waiting.list': ['Waiting now', 'Aguardando agora'],
  'waiting.none': ['Nobody is waiting.', 'Ninguém está aguardando.'],
  'waiting.proven': ['these trips and their order', 'estas viagens e sua ordem'],
  'waiting.provenFirst': [
    'the first {n} trips and their order',
    'as primeiras {n} viagens e sua ordem',
  ],
  'waiting.place': ['Position {place}', 'Posição {place}'],
  'waiting.trip': ['Trip {trip}', 'Viagem {trip}'],
  'waiting.at': ['Waiting for {place}', 'Aguardando {place}'],
  'waiting.times': ['Joined: {since}. Expires: {until}.', 'Entrada: {since}. Expira: {until}.'],
  'waiting.snoozed': [
    'Paused until {time}, and keeps its position.',
    'Pausada até {time}, sem perder a posição.',
  ],
  'waiting.others': [
    'Also accepts {n|# alternative|# alternatives}.',
    'Também aceita {n|# alternativa|# alternativas}.',
  ],
  'waiting.EMERGENCY': ['Emergency', 'Emergência'],
  'waiting.FLEXIBLE': ['Flexible', 'Flexível'],
  'waiting.fairness': ['Results by company', 'Resultados por empresa'],
  'waiting.sample': [
    'Based on the last {n|waitlisted trip|# waitlisted trips}. Your browser has not verified '
      + 'these figures.',
    'Com base {n|na última viagem|nas últimas # viagens} da lista de espera. Seu navegador '
      + 'não verificou estes números.',
  ],
  'waiting.noSample': ['No recent trip had to wait.', 'Nenhuma viagem recente precisou esperar.'],
  'waiting.company': ['Driver’s company', 'Empresa do motorista'],
  'waiting.waited': ['Joined', 'Entraram'],
  'waiting.served': ['Served', 'Atendidas'],
  'waiting.still': ['Still waiting', 'Ainda aguardando'],
  'waiting.left': ['Canceled or expired', 'Canceladas ou expiradas'],
  'waiting.share': ['Success rate', 'Taxa de atendimento'],
  'waiting.numbers': ['View daily statistics', 'Ver estatísticas diárias'],
});
