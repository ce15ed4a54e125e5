import { texts } from '../../../shared/texts';

export const t = texts({
  noPeriod: ['No period is closed yet', 'Nenhum período foi fechado ainda'],
  noPeriodHint: [
    'You can issue the invoices of a period once it is closed.',
    'As faturas de um período podem ser emitidas depois que ele for fechado.',
  ],
  older: ['Previous period', 'Período anterior'],
  newer: ['Next period', 'Próximo período'],
  sent: ['Your invoices for period {n}', 'Suas faturas do período {n}'],
  none: ['You charged no other company in this period.', 'Você não cobrou nenhuma empresa neste período.'],
  invoice: ['Invoice to {company}', 'Fatura para {company}'],
  creditNote: ['Credit note to {company}', 'Nota de crédito para {company}'],
  rebate: ['Paid separately', 'Pagamento à parte'],
  notIssued: [
    'I have checked that these numbers were never issued.',
    'Conferi que esses números nunca foram emitidos.',
  ],
  draft: ['Draft', 'Rascunho'],
  blocked: ['Cannot be issued', 'Não pode ser emitida'],
  issued: ['Issued on {day}', 'Emitida em {day}'],
  amounts: ['Net {net}, tax {tax}', 'Sem impostos {net}, impostos {tax}'],
  rounding: [', rounding {amount}', ', arredondamento {amount}'],
  details: ['Edit company details', 'Editar dados das empresas'],
  'file.pdf': ['PDF', 'PDF'],
  canceled: ['Canceled by {number}', 'Cancelada por {number}'],
  replace: ['Cancel and replace', 'Cancelar e substituir'],
  replaceMeans: [
    'A credit note cancels {number}, and a new document with today’s company details replaces it. '
    + 'The amounts stay the same. Correct the details first.',
    'Uma nota de crédito cancela {number}, e um novo documento com os dados atuais das empresas a '
    + 'substitui. Os valores não mudam. Corrija os dados antes.',
  ],
  'file.draftUbl': ['UBL for validation', 'UBL para validação'],
  'file.ubl': ['UBL', 'UBL'],
  'file.annex': ['List of charges', 'Relação das cobranças'],
  'file.notaFiscal': ['Nota fiscal data', 'Dados para a nota fiscal'],
  fileOf: ['{file} of {number}', '{file} de {number}'],
  all: ['Download all', 'Baixar tudo'],
  issue: ['Issue invoices', 'Emitir faturas'],
  issueMeans: [
    'These documents get today’s date and can never be changed. Check their PDFs first. Tomada does not send them.',
    'Estes documentos recebem a data de hoje e não poderão mais ser alterados. Confira os PDFs antes. O Tomada não os envia.',
  ],
  buyer: ['Company', 'Empresa'],
  everyone: ['All companies', 'Todas as empresas'],
  language: ['Language', 'Idioma'],
  'language.auto': ['By the company’s country', 'Conforme o país da empresa'],
  expected: ['Invoices to expect', 'Faturas que você deve receber'],
  expectedHint: [
    'Compare the invoices that other companies send you with these amounts.',
    'Compare as faturas enviadas pelas outras empresas com estes valores.',
  ],
  expectedInvoice: ['Invoice from {company}', 'Fatura de {company}'],
  expectedCreditNote: ['Credit note from {company}', 'Nota de crédito de {company}'],
});
