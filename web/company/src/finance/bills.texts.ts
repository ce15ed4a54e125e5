import { texts } from '../../../shared/texts';

export const t = texts({
  month: ['Month ({zone})', 'Mês ({zone})'],
  export: ['Export for billing', 'Exportar para cobrança'],
  lines: [
    '{n|# line|# lines}: {net} + {tax} tax', '{n|# lançamento|# lançamentos}: {net} + {tax} de impostos',
  ],
  none: ['Nothing was booked in this month.', 'Não houve lançamentos neste mês.'],
  draft: [
    'This month has not ended, so it can get more lines.',
    'Este mês ainda não terminou e pode receber mais lançamentos.',
  ],
  restored: [
    'This node was restored, so the file can repeat lines that you have billed. Compare their IDs.',
    'Este nó foi restaurado, e o arquivo pode repetir lançamentos já cobrados. Compare os identificadores.',
  ],
  'journal.export': ['Export the journal', 'Exportar o livro diário'],
  'journal.drivers': ['Sales to your drivers', 'Vendas aos seus motoristas'],
  'journal.partners': ['Sales to roaming partners', 'Vendas a parceiros de roaming'],
  'journal.members': ['Sales to members', 'Vendas a membros'],
  'journal.purchases': ['Purchases from members', 'Compras de membros'],
  'journal.payments': ['Payments received, less sent', 'Pagamentos recebidos, menos os enviados'],
  'journal.incomplete': [
    'Charges may be missing. This node lacks or is still reading a part of the history, or has lost data.',
    'Podem faltar cobranças. Este nó não tem ou ainda está lendo parte do histórico, ou perdeu dados.',
  ],
  unpriced: [
    'The file lacks {n|# session|# sessions} without a final price.',
    'O arquivo não inclui {n|# sessão|# sessões} sem preço final.',
  ],
});
