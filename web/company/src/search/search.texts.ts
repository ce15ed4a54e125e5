import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Search', 'Buscar'],
  field: ['Driver, card, station or payment', 'Motorista, cartão, estação ou pagamento'],
  hint: [
    'Enter a name, address, label, ID, payment reference or amount. A card ID must be complete, '
      + 'and needs the role Operations.',
    'Informe nome, endereço, etiqueta, ID, referência ou valor de pagamento. O ID de um cartão '
      + 'deve estar completo e exige o acesso de Operação.',
  ],
  drivers: ['Drivers', 'Motoristas'],
  cards: ['Cards', 'Cartões'],
  evses: ['Charge points', 'Pontos de recarga'],
  payments: ['Payments', 'Pagamentos'],
  station: ['Station {name}', 'Estação {name}'],
  payment: ['{amount} from {from} to {to}', '{amount} de {from} para {to}'],
  more: ['More records match. Add a word.', 'Há mais registros. Acrescente uma palavra.'],
});
