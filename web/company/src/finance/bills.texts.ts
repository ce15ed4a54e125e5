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
  'draft.export': ['Download draft', 'Baixar rascunho'],
  notClosed: [
    'This month is not closed, so its file is a draft. Staff with the Finance role can close it.',
    'Este mês não está fechado, então o arquivo é um rascunho. Quem tem a permissão Financeiro pode fechá-lo.',
  ],
  otherMonths: ['Other months that are not exported:', 'Outros meses ainda não exportados:'],
  close: ['Close month', 'Fechar mês'],
  'close.bills': [
    'The drivers’ bills of {month} become final, and their file is downloaded for billing. Later charges and '
    + 'corrections go into a later month. You cannot undo this.',
    'As cobranças dos motoristas de {month} se tornam definitivas, e o arquivo é baixado. Novas cobranças e '
    + 'correções entram em um mês posterior. Não é possível desfazer.',
  ],
  'close.journal': [
    'The journal of {month} and of all earlier months gets no more lines. You cannot undo this.',
    'O livro diário de {month} e dos meses anteriores não recebe mais lançamentos. Não é possível desfazer.',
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
