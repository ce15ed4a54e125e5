// CDRs, disputes and settlements.
import { texts } from '../../../shared/texts';

export const t = texts({
  'cdrs.title': ['Charge detail records (CDRs)', 'Registros de recarga (CDRs)'],
  'cdrs.lead': [
    'A CDR states what the driver’s company owes the operator for a session. Sessions without a '
      + 'reservation at the driver’s own company have no CDR.',
    'Um CDR informa quanto a empresa do motorista deve à operadora por uma sessão. Sessões sem '
      + 'reserva na própria empresa do motorista não têm CDR.',
  ],
  'cdrs.none': ['No charging sessions yet', 'Ainda não há recargas'],
  'cdrs.was': ['instead of {amount}', 'em vez de {amount}'],
  'items.title': ['Netted items', 'Itens compensados'],
  'items.note': [
    'Sessions at a company’s own chargers move no money and are not listed.',
    'Recargas nos carregadores da própria empresa não movimentam dinheiro e não são listadas.',
  ],
  'items.none': ['This period netted nothing.', 'Nada foi compensado neste período.'],
  'items.item': ['Item', 'Item'],
  'items.at': ['Time', 'Data e hora'],
  'items.CDR': ['Charging session', 'Recarga'],
  'items.NO_SHOW': ['No-show fee', 'Taxa de não comparecimento'],
  'items.PENALTY': ['Penalty for a reservation not honored', 'Multa por reserva não cumprida'],
  'items.part': ['(part of {amount})', '(parte de {amount})'],
  'items.refund': [
    '(refund on {amount} from period {period})', '(estorno sobre {amount} do período {period})',
  ],
  'items.total': ['Total, less refunds', 'Total, descontados os estornos'],
  'items.subtotal': ['Total of the items shown so far', 'Total dos itens exibidos até aqui'],
  'items.same': ['These items add up to the balances.', 'Estes itens conferem com os saldos.'],
  'items.wrong': [
    '✕ These items do not add up to the balances.', '✕ Estes itens não conferem com os saldos.',
  ],
  'disputes.lead': [
    'CDRs that the driver’s company has disputed. Open one to see the reason and the result.',
    'CDRs contestados pela empresa do motorista. Abra um deles para ver o motivo e o resultado.',
  ],
  'disputes.none': ['No CDR has been disputed.', 'Nenhum CDR foi contestado.'],

  'bill.title': ['Charge detail record (CDR)', 'Registro de recarga (CDR)'],
  'bill.payer': ['Driver’s company', 'Empresa do motorista'],
  'bill.payee': ['Operator', 'Operadora'],
  'bill.where': ['Location', 'Local'],
  'bill.how': ['Price breakdown', 'Detalhamento do preço'],
  'bill.rounding': ['Rounding', 'Arredondamento'],
  'bill.sum': ['Total', 'Total'],
  'bill.cap': ['Maximum cost of the reservation', 'Custo máximo da reserva'],
  'bill.voucher': ['Authorization (no reservation)', 'Autorização (sem reserva)'],
  'bill.voucherCap': ['Maximum authorized', 'Máximo autorizado'],
  'bill.reverseCharge': ['Reverse charge', 'Cobrança reversa'],
  'bill.taxLeftOut': [
    'The total leaves out {amount} of tax.',
    'O total não inclui {amount} de impostos.',
  ],
  'bill.prices': ['Tariff hash', 'Hash da tarifa'],
  'bill.same': [
    '✓ Your browser recalculated the total from the agreed tariff and got the same amount.',
    '✓ Seu navegador recalculou o total pela tarifa acordada e chegou ao mesmo valor.',
  ],
  'bill.sameAsShown': [
    'The total matches the tariff that this server reports.',
    'O total confere com a tarifa informada por este servidor.',
  ],
  'bill.issued': ['Amount when issued:', 'Valor na emissão:'],
  'bill.wrong': [
    '✕ This CDR is wrong. The agreed tariff gives {owed}, not {total}.',
    '✕ Este CDR está errado. Pela tarifa acordada, o valor é {owed}, e não {total}.',
  ],
  'bill.part': [
    'The available data matches, but this server lacks some data needed to recalculate the total.',
    'Os dados disponíveis conferem, mas faltam a este servidor alguns dados para recalcular o '
      + 'total.',
  ],
  'bill.notSimple': [
    'Your browser does not recalculate tariffs of this type. Every member company does, and so '
      + 'does “tomada audit”.',
    'Seu navegador não recalcula tarifas deste tipo. '
      + 'Todas as empresas fazem esse cálculo, assim como o “tomada audit”.',
  ],

  'dispute.title': ['Dispute', 'Contestação'],
  'dispute.ofLeg': [
    'Dispute over the penalty for stop {number}',
    'Contestação da multa da parada {number}',
  ],
  'dispute.awaitsOwner': [
    '{creditor} must reply by the deadline. Otherwise the charge drops to {admitted}.',
    '{creditor} deve responder dentro do prazo. Caso contrário, a cobrança cai para {admitted}.',
  ],
  'dispute.awaitsVotes': [
    '{creditor} maintains the charge of {total}. The other companies now vote. If they do not '
      + 'decide in time, the charge is upheld.',
    '{creditor} mantém a cobrança de {total}. As demais empresas votam agora. Se não '
      + 'decidirem no prazo, a cobrança é mantida.',
  ],
  'dispute.withdrawn': [
    '{debtor} withdrew the dispute and owes the full {total}.',
    '{debtor} retirou a contestação e deve o valor integral de {total}.',
  ],
  'dispute.upheld': [
    'The charge was upheld. {debtor} owes {creditor} the full {total}.',
    'A cobrança foi mantida. {debtor} deve à {creditor} o valor integral de {total}.',
  ],
  'dispute.credited': [
    'The charge was credited. {debtor} owes {creditor} {admitted} instead of {total}.',
    'A cobrança foi estornada. {debtor} deve à {creditor} {admitted} em vez de {total}.',
  ],
  'dispute.revoked': [
    '{creditor} revoked this CDR, so {debtor} does not owe the {total}.',
    '{creditor} cancelou este CDR, por isso {debtor} não deve os {total}.',
  ],
  'dispute.lowered': [
    '{creditor} lowered this charge from {total} to {admitted} without a dispute.',
    '{creditor} reduziu esta cobrança de {total} para {admitted} sem contestação.',
  ],
  'dispute.impossible': [
    'The other companies now vote on the charge of {total}. Unless they uphold it, the energy '
      + 'that the charge point cannot have delivered is credited.',
    'As demais empresas votam agora sobre a cobrança de {total}. Se não a mantiverem, a energia '
      + 'que o ponto de recarga não poderia ter fornecido é estornada.',
  ],
  'dispute.undisputed': ['Netted during the dispute', 'Compensado durante a contestação'],
  'dispute.by': ['Disputed by', 'Contestado por'],
  'dispute.reason': ['Reason', 'Motivo'],
  'dispute.total': ['Amount charged', 'Valor cobrado'],
  'dispute.admitted': ['Amount accepted', 'Valor reconhecido'],
  'dispute.since': ['Opened', 'Aberta em'],
  'dispute.until': ['Deadline', 'Prazo'],
  'dispute.ended': ['Closed', 'Encerrada em'],
  'dispute.votes': ['Votes', 'Votos'],
  'dispute.noVotes': ['None', 'Nenhum'],
  'dispute.stands': ['uphold the charge', 'manter a cobrança'],
  'dispute.falls': ['credit the charge', 'estornar a cobrança'],
  'dispute.evidence': ['Hash of the evidence', 'Hash da prova'],
  'dispute.answer': ['Hash of the reply', 'Hash da resposta'],

  'settlements.lead': [
    'At the end of each period, the companies offset their debts and pay only the balance.',
    'No fim de cada período, as empresas compensam suas dívidas e pagam apenas o saldo.',
  ],
  'settlement.title': ['Settlement {period}', 'Liquidação {period}'],
  'settlement.period': ['Period', 'Período'],
  'settlement.state': ['Status', 'Status'],
  'settlement.currency': ['Currency', 'Moeda'],
  'settlement.month': ['Month', 'Mês'],
  'settlement.from': ['Start', 'Início'],
  'settlement.until': ['End', 'Fim'],
  'settlement.positions': ['Balances', 'Saldos'],
  'settlement.positionsNote': [
    'A company with a positive balance receives money. The balances add up to {sum}.',
    'Quem tem saldo positivo recebe. A soma dos saldos é {sum}.',
  ],
  'settlement.payments': ['Payments', 'Pagamentos'],
  'settlement.payer': ['From', 'De'],
  'settlement.payee': ['To', 'Para'],
  'settlement.amount': ['Amount', 'Valor'],
  'settlement.reference': ['Payment reference', 'Referência do pagamento'],
  'matrix.before': ['Debts before netting', 'Dívidas antes da compensação'],
  'matrix.after': ['Payments after netting', 'Pagamentos após a compensação'],
  'matrix.debtor': ['Owed by', 'Devedora'],
  'matrix.to': ['To {company}', 'Para {company}'],
  'matrix.beforeSame': [
    'These debts add up to the balances. The individual debts are not verified.',
    'Estas dívidas conferem com os saldos. As dívidas individuais não são verificadas.',
  ],
  'matrix.beforeWrong': [
    '✕ These debts do not add up to the balances.',
    '✕ Estas dívidas não conferem com os saldos.',
  ],
  'matrix.afterSame': [
    '✓ Your browser confirmed that these payments settle every balance.',
    '✓ Seu navegador confirmou que estes pagamentos quitam todos os saldos.',
  ],
  'matrix.afterAsShown': [
    'These payments settle the balances that this server reports.',
    'Estes pagamentos quitam os saldos informados por este servidor.',
  ],
  'matrix.afterWrong': [
    '✕ These payments do not settle the balances.',
    '✕ Estes pagamentos não quitam os saldos.',
  ],
  'matrix.missing': [
    'This server does not have all debts of this period. Try another company’s explorer.',
    'Este servidor não tem todas as dívidas deste período. Tente o explorador de outra empresa.',
  ],
});
