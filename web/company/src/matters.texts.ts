import { texts } from '../../shared/texts';

export const t = texts({
  founding: [
    'Your node has not joined a network yet: {why}', 'Seu nó ainda não entrou em uma rede: {why}',
  ],
  'check.ledger-ahead': [
    'The ledger’s time is ahead of your server’s clock, so drivers cannot reserve for now',
    'O horário da rede está à frente do relógio do servidor, e os motoristas não conseguem reservar para agora',
  ],
  'check.node-behind': ['Your node is behind the network', 'Seu nó está atrás da rede'],
  'check.member-unreachable': ['{company} is not reachable', 'Sem conexão com {company}'],
  'check.member-faulty': [
    '{company} has signed conflicting messages', '{company} assinou mensagens conflitantes',
  ],
  'check.session-requested': [
    '{company} asks you to accept sessions', '{company} pede que você aceite sessões',
  ],
  'check.session-held': [
    'The time to bill a held session ends soon', 'O prazo para cobrar uma sessão retida termina em breve',
  ],
  'do.reviewSessions': [
    '{n|# session is|# sessions are} waiting for your review',
    '{n|# sessão aguarda|# sessões aguardam} sua revisão',
  ],
  'do.reviewSessions.worth': [
    '{n|# session is|# sessions are} waiting for your review. About {amount} is not billed',
    '{n|# sessão aguarda|# sessões aguardam} sua revisão. Falta faturar cerca de {amount}',
  ],
  other: ['{message}', 'Em inglês: {message}'],
  backendOffline: ['Your OCPI backend {name} is offline', 'Seu backend OCPI {name} está offline'],
  backendProblems: [
    'Review {n|# problem|# problems} of the OCPI backend {name}',
    'Confira {n|# pendência|# pendências} do backend OCPI {name}',
  ],
  backendMoney: [
    'Review {n|# problem|# problems} of the OCPI backend {name}. Money is at risk',
    'Confira {n|# pendência|# pendências} do backend OCPI {name}. Há valores em risco',
  ],
  'do.more': ['More tasks are waiting', 'Há mais tarefas aguardando'],
  'do.pay': ['Pay {amount} to {company}, or mark it as paid', 'Pague {amount} a {company} ou marque como pago'],
  'do.paySoon': [
    'Pay {amount} to {company}, or mark it as paid', 'Pague {amount} a {company} ou marque como pago',
  ],
  'do.payLate': [
    'Your payment of {amount} to {company} is overdue. Other companies may reject your drivers',
    'Seu pagamento de {amount} a {company} está atrasado. Outras empresas podem recusar seus motoristas',
  ],
  'do.confirm': [
    'Confirm that you received {amount} from {company}',
    'Confirme o recebimento de {amount} de {company}',
  ],
  'do.askToConfirm': [
    'Ask {company} to confirm your payment of {amount}',
    'Peça a {company} que confirme seu pagamento de {amount}',
  ],
  'do.remind': ['{company} is late with {amount}', '{company} está com {amount} em atraso'],
  'do.checkCdr': ['Check a CDR of {amount} from {company}', 'Confira um CDR de {amount} de {company}'],
  'do.respond': [
    'Respond to {company}, which disputes {amount}', 'Responda a {company}, que contestou {amount}',
  ],
  'do.judgeDispute': [
    'Vote on {amount} that {company} disputes', 'Vote na contestação de {amount} feita por {company}',
  ],
  'do.judgePayment': [
    'Vote on whether {company} paid {amount}', 'Vote para decidir se {company} pagou {amount}',
  ],
  'do.raiseLimit': [
    '{company} is close to its credit limit of {amount}',
    '{company} está perto do limite de crédito de {amount}',
  ],
  'do.askForCredit': [
    'You are close to your credit limit of {amount} at {company}',
    'Você está perto do seu limite de crédito de {amount} com {company}',
  ],
  'do.raiseLimitNow': [
    '{company} has reached its credit limit. Its drivers cannot use your charge points',
    '{company} atingiu o limite de crédito. Os motoristas dela não podem usar seus pontos',
  ],
  'do.askForCreditNow': [
    'You have reached your credit limit at {company}. Your drivers cannot charge there',
    'Você atingiu o limite de crédito com {company}. Seus motoristas não podem recarregar lá',
  ],
  'do.releasePayment': [
    'Your payment of {amount} is on hold, because {company} is late. Release it before it is due',
    'Seu pagamento de {amount} está retido porque {company} está em atraso. Libere-o antes do vencimento',
  ],
  'do.payAdjustment': [
    'Refund {amount} to {company}, or mark it as paid', 'Reembolse {amount} a {company} ou marque como pago',
  ],
  'do.reviewAdjustment': [
    'Your refund of {amount} is on hold, because money from {company} is missing',
    'Seu reembolso de {amount} está retido porque falta um pagamento de {company}',
  ],
  'do.confirmAdjustment': [
    'Confirm that {company} refunded {amount}', 'Confirme que {company} reembolsou {amount}',
  ],
  'do.remindAdjustment': [
    '{company} is late with a refund of {amount}', '{company} está com um reembolso de {amount} em atraso',
  ],
  'do.compareRebate': [
    '{company} has another result for a rebate of {amount}',
    '{company} calculou outro valor para um desconto de {amount}',
  ],
  'do.rebateMissing': [
    'A rebate with {company} is not computed yet', 'Um desconto com {company} ainda não foi calculado',
  ],
  'do.answerAgreement': ['{company} proposes an agreement', '{company} propôs um acordo'],
  'do.agreementEnds': ['Your agreement with {company} ends', 'Seu acordo com {company} vai terminar'],
  'do.compareSales': [
    'Your node was restored. See what came back and what to compare',
    'Seu nó foi restaurado. Veja o que voltou e o que conferir',
  ],
  'suspended.devices': [
    'Stations or cars are suspended after a restore. Confirm them',
    'Há estações ou carros suspensos após uma restauração. Confirme-os',
  ],
  'suspended.cards': [
    'Your cards are suspended after a restore. Confirm them',
    'Seus cartões estão suspensos após uma restauração. Confirme-os',
  ],
  'suspended.staff': [
    'Staff accounts or API tokens are suspended after a restore. Confirm them',
    'Há contas ou tokens de API suspensos após uma restauração. Confirme-os',
  ],
  'do.replaceToken': ['An API token expires soon. Replace it', 'Um token de API expira em breve. Substitua-o'],
  'do.replaceExpiredToken': [
    'An API token has expired. Replace or revoke it', 'Um token de API expirou. Substitua-o ou revogue-o',
  ],
  'do.issueInvoices': ['Issue your invoices for {amount}', 'Emita suas faturas de {amount}'],
  'do.remindPartner': [
    'The roaming partner {company} is late with {amount}',
    'O parceiro de roaming {company} está com {amount} em atraso',
  ],
  'do.creditFee': [
    'Lower a no-show fee of {amount} to zero, because {company} does not owe it',
    'Reduza a zero uma taxa de não comparecimento de {amount}, pois {company} não a deve',
  ],
  'do.checkFees': [
    'Check older no-show fees with your partners, because this node’s history has a gap',
    'Confira com seus parceiros as taxas antigas de não comparecimento, pois o histórico deste nó tem uma lacuna',
  ],
  'do.refundPartner': [
    'Refund {amount} to the roaming partner {company}, or leave it for its next invoice',
    'Devolva {amount} ao parceiro de roaming {company} ou deixe para a próxima fatura',
  ],
  'do.partnerNearLimit': [
    'The roaming partner {company} owes {amount}, and is near its limit',
    'O parceiro de roaming {company} deve {amount} e está perto do limite',
  ],
  'do.partnerAtLimit': [
    'The roaming partner {company} owes {amount}, and has reached its limit. Its drivers cannot charge',
    'O parceiro de roaming {company} deve {amount} e atingiu o limite. Os motoristas dele não podem recarregar',
  ],
  'do.invoiceDirectly': [
    'Invoice {amount} to {company} outside the network', 'Cobre {amount} de {company} fora da rede',
  ],
  'do.settleDirectly': [
    'Settle {amount} with {company} outside the network', 'Acerte {amount} com {company} fora da rede',
  ],
  'do.confirmBankAccount': [
    'Confirm the bank account of {company}', 'Confirme a conta bancária de {company}',
  ],
  'do.reviewCompanyDetails': [
    'Review the new details of {company}', 'Confira os novos dados de {company}',
  ],
  'do.voteReverseCharge': [
    'Vote on reverse charge for VAT across EU borders', 'Vote na autoliquidação do IVA entre países da UE',
  ],
  'do.voteOnMember': ['Vote on the membership of {company}', 'Vote sobre a participação de {company} na rede'],
  'do.connectForAdmission': [
    'An admission waits, because your node and {company} cannot connect. One of you needs a '
    + 'public address',
    'Uma admissão está parada porque seu nó e {company} não se conectam. Um dos dois precisa de '
    + 'endereço público',
  ],
  'do.moveBackups': [
    'Move your backups to another disk. They would be lost together with your data',
    'Mova seus backups para outro disco. Eles seriam perdidos junto com seus dados',
  ],
  'do.shipChanges': [
    'Set up continuous backups. A lost disk would lose all changes since the last backup',
    'Configure o backup contínuo. Se o disco falhar, tudo o que mudou desde o último backup será perdido',
  ],
  'do.askToConnect': [
    'An admission waits. Ask {company} to check its connection to the new company',
    'Uma admissão está parada. Peça a {company} que verifique a conexão com a nova empresa',
  ],
  'do.upgradeNetwork': [
    'Vote to upgrade the ledger rules. Charging and billing are stopped until edition 4',
    'Vote na atualização das regras. Recargas e cobranças ficam paradas até a edição 4',
  ],
  'do.voteOnEdition': [
    'Vote on the next edition of the rules. All members are ready',
    'Vote na próxima edição das regras. Todos os membros estão prontos',
  ],
  'do.voteOnRules': [
    '{company} proposes a change to the network rules',
    '{company} propôs uma mudança nas regras da rede',
  ],
  'do.admit': ['{company} wants to join the network', '{company} quer entrar na rede'],
});
