import { texts } from '../../../shared/texts';
import { labelsOf } from '../parts/labels';

export const t = texts({
  title: ['Roaming partner', 'Parceiro de roaming'],
  how: [
    'To set this partner’s prices, add a plan under Drivers, and choose it here. To change an eMSP, select it below.',
    'Para definir os preços deste parceiro, adicione um plano em Motoristas e escolha-o aqui. Para alterar um eMSP, selecione-o abaixo.',
  ],
  'how.hub': [
    'An eMSP behind this hub is off until you enable it.', 'Cada eMSP deste hub fica desligado até que você o ative.',
  ],
  parties: ['eMSPs', 'eMSPs'],
  party: ['eMSP', 'eMSP'],
  connection: ['Connection', 'Conexão'],
  state: ['Status', 'Status'],
  on: ['Enabled', 'Ativo'],
  off: ['Off', 'Desligado'],
  'hub.OFFLINE': ['Offline at the hub', 'Offline no hub'],
  'hub.PLANNED': ['Planned at the hub', 'Previsto no hub'],
  'hub.SUSPENDED': ['Suspended by the hub', 'Suspenso pelo hub'],
  unpaid: ['Unpaid', 'Em aberto'],
  add: ['Add eMSP', 'Adicionar eMSP'],
  'add.ids': ['Party IDs', 'Identificadores (party IDs)'],
  'means.add': [
    'Add eMSPs that the hub has not listed. They are off until you enable them.',
    'Adicione eMSPs que o hub não listou. Eles ficam desligados até que você os ative.',
  ],
  enable: ['Enable', 'Ativar'],
  'means.enable': [
    'The drivers of {n|# eMSP|# eMSPs} can charge at your stations. You invoice each eMSP yourself.',
    'Os motoristas de {n|# eMSP|# eMSPs} poderão recarregar nas suas estações. Você fatura cada eMSP diretamente.',
  ],
  disable: ['Switch off', 'Desligar'],
  'means.disable': [
    'The drivers of {n|# eMSP|# eMSPs} can no longer start sessions. Running sessions continue.',
    'Os motoristas de {n|# eMSP|# eMSPs} não poderão mais iniciar sessões. As que estão em andamento continuam.',
  ],
  plan: ['Plan', 'Plano'],
  'plan.same': ['Same as the connection', 'O mesmo da conexão'],
  'plan.set': ['Set plan', 'Definir plano'],
  'means.plan': [
    'This sets the prices of {n|# eMSP|# eMSPs}. Running sessions keep their prices.',
    'Isto define os preços de {n|# eMSP|# eMSPs}. As sessões em andamento mantêm seus preços.',
  ],
  tax: ['Tax treatment', 'Tratamento fiscal'],
  'tax.set': ['Set tax treatment', 'Definir tratamento fiscal'],
  'tax.charged': ['Tax charged', 'Com imposto'],
  'tax.reverse': ['Reverse charge', 'Autoliquidação'],
  'tax.proposed': ['(proposed)', '(sugerido)'],
  'tax.hint': [
    'Under reverse charge, you bill no tax and the eMSP accounts for it. This is usual between two EU countries.',
    'Na autoliquidação, você não cobra o imposto, e o eMSP o recolhe. Isso é comum entre dois países da UE.',
  ],
  'tax.correct': ['Also correct the invoice of', 'Corrigir também a fatura de'],
  'tax.none': ['No closed month', 'Nenhum mês fechado'],
  'tax.correct.hint': [
    'That invoice stays as it is. The next one credits its sessions and bills them again.',
    'Aquela fatura não muda. A próxima estorna as sessões dela e as cobra de novo.',
  ],
  'means.tax': [
    'This applies to all sessions of {n|# eMSP|# eMSPs} in the open month, and to later ones. Their CDRs are corrected.',
    'Vale para todas as sessões de {n|# eMSP|# eMSPs} no mês em aberto e para as futuras. Os CDRs serão corrigidos.',
  ],
  limit: ['Limit', 'Limite'],
  'limit.set': ['Set limit', 'Definir limite'],
  'limit.reached': ['Limit reached', 'Limite atingido'],
  'limit.format': [
    'Enter an amount above zero, such as 5000.00. Leave it empty to remove the limit.',
    'Informe um valor maior que zero, como 5000,00. Deixe em branco para remover o limite.',
  ],
  'means.limit': [
    'This applies to {n|# eMSP|each of # eMSPs}. No session starts while it owes this much, invoiced or not.',
    'Vale para {n|# eMSP|cada um dos # eMSPs}. Nenhuma sessão começa enquanto ele dever esse valor, faturado ou não.',
  ],
  amount: ['Amount', 'Valor'],
  currency: ['Currency', 'Moeda'],

  intro: [
    'These eMSPs are outside the network, and pay your invoices by transfer. Unpaid amounts include the current month.',
    'Estes eMSPs estão fora da rede e pagam suas faturas por transferência. Os valores em aberto incluem o mês atual.',
  ],
  views: ['Roaming partners', 'Parceiros de roaming'],
  payments: ['Payments', 'Pagamentos'],
  invoices: ['Invoices', 'Faturas'],
  month: ['Month', 'Mês'],
  sent: ['Your invoices for {month}', 'Suas faturas de {month}'],
  noMonth: ['No month with sales is closed yet', 'Nenhum mês com vendas foi fechado ainda'],
  'noMonth.hint': [
    'A month closes automatically when it ends. You can then issue its invoices here.',
    'O mês é fechado automaticamente quando termina. Depois disso, você pode emitir as faturas aqui.',
  ],
  close: ['Close the month now', 'Fechar o mês agora'],
  'means.close': [
    'This closes {month} for all roaming partners, so that you can invoice it now. Later sessions '
      + 'belong to the next month. You cannot undo this.',
    'Isto fecha {month} para todos os parceiros de roaming, para que você possa faturar agora. As '
      + 'sessões posteriores entram no mês seguinte. Não é possível desfazer.',
  ],
  closed: [
    'The current month is closed. New sessions belong to the next month.',
    'O mês atual está fechado. As novas sessões entram no mês seguinte.',
  ],
  due: ['Due date', 'Vencimento'],
  total: ['Total', 'Total'],
  paid: ['Settled', 'Quitado'],
  setOff: ['Includes a set-off of {amount}', 'Inclui abatimento de {amount}'],
  'state.DUE': ['Due', 'A vencer'],
  'state.OVERDUE': ['Overdue', 'Em atraso'],
  'state.PAID': ['Paid', 'Pago'],
  settle: ['Record payment', 'Registrar pagamento'],
  'settle.refund': ['Mark as settled', 'Marcar como quitado'],
  'settle.correct': ['Correct amount', 'Corrigir valor'],
  'settle.hint': [
    'It replaces the amount entered earlier. Imported bank entries count automatically, and only once. Use no thousands separators.',
    'Substitui o valor informado antes. Os lançamentos importados do banco contam automaticamente, uma só vez. Não use separador de milhares.',
  ],
  'means.settle': [
    'Enter how much of {total} you have received from {party} so far.',
    'Informe quanto do total de {total} você já recebeu de {party}.',
  ],
  'means.refund': [
    'Enter how much of {total} you have refunded to {party} so far. The rest is set off against its invoices.',
    'Informe quanto do total de {total} você já devolveu a {party}. O restante é abatido das faturas dele.',
  ],
  statement: ['Statement for {month}', 'Extrato de {month}'],
});

export const label = labelsOf(t);
