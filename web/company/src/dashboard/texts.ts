import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Dashboard', 'Painel'],
  range: ['Time range', 'Período'],
  days: ['{n} days', '{n} dias'],
  energy: ['Energy', 'Energia'],
  revenue: ['Revenue', 'Receita'],
  'revenue.none': ['None', 'Nenhuma'],
  sessions: ['Sessions', 'Sessões'],
  uptime: ['Uptime', 'Disponibilidade'],
  'uptime.detail': ['Offline time counts as down', 'O tempo offline reduz o índice'],
  trend: ['{change} vs. previous {n} days', '{change} sobre os {n} dias anteriores'],
  'trend.none': ['Last {n} days', 'Últimos {n} dias'],
  incomplete: [
    'Incomplete: this node lacks data from before {time}',
    'Incompleto: este nó não tem todos os dados anteriores a {time}',
  ],
  'chart.energy': ['Energy per day', 'Energia por dia'],
  'chart.revenue': ['Revenue per day', 'Receita por dia'],
  total: ['Total', 'Total'],
  roaming: ['Roaming', 'Roaming'],
  own: ['Your drivers', 'Seus motoristas'],
  live: ['Charge points now', 'Pontos de recarga agora'],
  'live.none': ['You have no charge points yet.', 'Você ainda não tem pontos de recarga.'],
  all: ['View all', 'Ver todos'],
  upcoming: ['Upcoming reservations', 'Reservas futuras'],
  balance: ['Roaming balance, period {n}', 'Saldo de roaming, período {n}'],
  'balance.none': ['None', 'Nenhum'],
  peers: ['Other members connected', 'Outros membros conectados'],
  attention: ['Needs attention', 'Requer atenção'],
  calm: ['No open problems', 'Nenhuma pendência'],
  atRisk: [
    '{n|# reservation|# reservations} at risk', '{n|# reserva|# reservas} em risco',
  ],
  since: ['Since {time}', 'Desde {time}'],
  due: ['Due {time}', 'Prazo: {time}'],
  more: [
    '{n|# more charge point|# more charge points} cannot be used',
    'Mais {n|# ponto de recarga indisponível|# pontos de recarga indisponíveis}',
  ],
  noStation: [
    '{n|# imported charge point has|# imported charge points have} no charging station yet',
    '{n|# ponto de recarga importado ainda está|# pontos de recarga importados ainda estão} sem '
      + 'estação',
  ],
  expiring: [
    '{n|# offer expires|# offers expire} within 7 days',
    '{n|# oferta vence|# ofertas vencem} em até 7 dias',
  ],
  expired: [
    '{n|# offer has|# offers have} expired, so drivers cannot reserve there',
    '{n|# oferta venceu|# ofertas venceram}, o que impede novas reservas',
  ],
  reports: [
    '{n|# open fault report|# open fault reports} from drivers',
    '{n|# relato de falha em aberto|# relatos de falha em aberto}',
  ],
});
