import { texts } from '../texts';

export const t = texts({
  table: ['Show as table', 'Ver como tabela'],
  day: ['Day (UTC)', 'Dia (UTC)'],
  none: ['No data for this period', 'Sem dados neste período'],
});
