import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Search', 'Buscar'],
  field: [
    'Driver, card, station, session, invoice or payment',
    'Motorista, cartão, estação, sessão, fatura ou pagamento',
  ],
  hint: [
    'Enter a name, address, label, ID, invoice number, reference or payment amount. A card’s ID '
      + 'can be masked, as in ****7A. A complete card or contract ID needs the role Operations.',
    'Informe nome, endereço, etiqueta, ID, número de fatura, referência ou valor de pagamento. O ID '
      + 'de um cartão pode estar mascarado, como ****7A. O ID completo de um cartão ou contrato exige o '
      + 'acesso de Operação.',
  ],
  drivers: ['Drivers', 'Motoristas'],
  cards: ['Cards', 'Cartões'],
  evses: ['Charge points', 'Pontos de recarga'],
  sessions: ['Sessions', 'Sessões'],
  documents: ['Invoices and transfers', 'Faturas e transferências'],
  payments: ['Payments', 'Pagamentos'],
  station: ['Station {name}', 'Estação {name}'],
  payment: ['{amount} from {from} to {to}', '{amount} de {from} para {to}'],
  more: ['More records match. Add a word.', 'Há mais registros. Acrescente uma palavra.'],
});
