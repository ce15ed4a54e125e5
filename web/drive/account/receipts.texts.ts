import { texts } from '../../shared/texts';

export const t = texts({
  title: ['Receipts', 'Recibos'],
  previous: ['Previous month', 'Mês anterior'],
  next: ['Next month', 'Próximo mês'],
  month: ['Total for the month', 'Total do mês'],
  charges: ['{n|# charge|# charges}', '{n|# recarga|# recargas}'],
  provisional: [
    'This total includes amounts that are not final yet.',
    'Este total inclui valores que ainda não são definitivos.',
  ],
  cut: [
    'This month has more charges than the app can show, so the total is incomplete. Ask {company} for a statement.',
    'Este mês tem mais recargas do que o app pode mostrar, então o total está incompleto. Peça um extrato a {company}.',
  ],
  scope: [
    'These are the operators’ prices for your charges. They do not include no-show or cancellation fees, or any fees of {company}.',
    'Estes são os preços das operadoras pelas suas recargas. Não incluem taxas de não comparecimento ou de cancelamento, nem tarifas de {company}.',
  ],
  none: ['No charges in this month', 'Nenhuma recarga neste mês'],
  'none.how': [
    'You get a receipt here after every charge.',
    'Depois de cada recarga, o recibo aparece aqui.',
  ],
  CHARGING: ['Charging', 'Recarregando'],
  PENDING: ['Not final', 'Provisório'],
  BILLED: ['Completed', 'Concluída'],
  DISPUTED: ['Disputed', 'Em contestação'],
  CREDITED: ['Adjusted', 'Valor ajustado'],
  'how.CHARGING': ['This is the cost so far.', 'Este é o custo até agora.'],
  'how.PENDING': [
    'The operator has not sent the final bill yet. The amount may change.',
    'A operadora ainda não enviou a cobrança final. O valor pode mudar.',
  ],
  'how.DISPUTED': [
    '{company} has disputed this bill. The amount may go down.',
    '{company} contestou esta cobrança. O valor pode diminuir.',
  ],
  'how.CREDITED': [
    'The original bill was reduced or withdrawn. This is the amount that remains.',
    'A cobrança original foi reduzida ou cancelada. Este é o valor restante.',
  ],

  receipt: ['Receipt', 'Recibo'],
  operator: ['Operator', 'Operadora'],
  charger: ['Charger', 'Carregador'],
  start: ['Start', 'Início'],
  end: ['End', 'Fim'],
  energy: ['Energy', 'Energia'],
  type: ['Type', 'Tipo'],
  reserved: ['With a reservation', 'Com reserva'],
  adHoc: ['Without a reservation', 'Sem reserva'],
  card: ['Card', 'Cartão'],
  provider: ['Your provider', 'Seu provedor'],
  reference: ['Reference', 'Referência'],
  breakdown: ['Price details', 'Detalhes do preço'],
  total: ['Total', 'Total'],
  print: ['Print or save as PDF', 'Imprimir ou salvar em PDF'],
  record: ['Public record', 'Registro público'],
  noInvoice: ['This receipt is not a tax invoice.', 'Este recibo não é um documento fiscal.'],
});
