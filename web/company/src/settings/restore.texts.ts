import { texts } from '../../../shared/texts';

export const t = texts({
  never: ['This node has never lost data.', 'Este nó nunca perdeu dados.'],
  gap: [
    'Local changes from {from} to {until} are lost.',
    'As alterações locais de {from} a {until} foram perdidas.',
  ],
  'gap.brief': [
    'The node was restored on {until} with its data of {from}. Later changes are lost, which is about '
    + 'a second if the old node stopped then.',
    'O nó foi restaurado em {until} com os dados de {from}. As alterações posteriores se perderam, o que '
    + 'é cerca de um segundo se o nó antigo parou nesse momento.',
  ],
  'gap.unknown': [
    'Local data from before {until} was lost.', 'Dados locais anteriores a {until} foram perdidos.',
  ],
  back: ['Came back', 'Recuperado'],
  ledger: ['The node has caught up with the ledger.', 'O nó está em dia com o livro-razão.'],
  'ledger.copy': ['The ledger is as the copy had it.', 'O livro-razão está como na cópia.'],
  paused: [
    'The ledger accepts no changes, because it may lack its newest blocks.',
    'O livro-razão não aceita alterações, porque podem faltar os blocos mais recentes.',
  ],
  catchingUp: [
    'The node is still catching up, so this list may grow.',
    'O nó ainda está se atualizando, e esta lista pode crescer.',
  ],
  sales: [
    '{n|# sale|# sales} to members came back from the ledger.',
    '{n|# venda a membro voltou|# vendas a membros voltaram} do livro-razão.',
  ],
  trips: [
    '{n|# trip stays|# trips stay} reserved, but the car is no longer known.',
    '{n|# viagem continua reservada|# viagens continuam reservadas}, mas o carro não é mais conhecido.',
  ],
  purchases: [
    '{n|# session is|# sessions are} billed to you, but the driver is no longer known. Check each CDR.',
    '{n|# sessão foi cobrada|# sessões foram cobradas} de você, mas o motorista não é mais conhecido. '
    + 'Confira cada CDR.',
  ],
  held: ['Held', 'Retido'],
  'why.old': [
    'The restored data is from {time}, and the old node may have kept running after that.',
    'Os dados restaurados são de {time}, e o nó antigo pode ter continuado em operação depois disso.',
  ],
  'why.unknown': [
    'The node cannot tell how old its data is.', 'O nó não sabe de quando são os seus dados.',
  ],
  'why.files': [
    'The node found missing, damaged or replaced data in {files}.',
    'O nó encontrou dados ausentes, danificados ou substituídos em {files}.',
  ],
  why: [
    'A credential that you revoked could therefore work again, so these are suspended until you '
    + 'confirm them.',
    'Uma credencial revogada poderia voltar a funcionar. Por isso, estas ficam suspensas até que '
    + 'você as confirme.',
  ],
  stations: [
    '{n|# charging station|# charging stations} cannot log in.',
    '{n|# estação de recarga não pode|# estações de recarga não podem} se conectar.',
  ],
  cars: ['{n|# car|# cars} cannot log in.', '{n|# carro não pode|# carros não podem} se conectar.'],
  cards: ['Your cards are rejected.', 'Seus cartões são recusados.'],
  'confirm.stations': ['Confirm stations', 'Confirmar estações'],
  'confirm.cars': ['Confirm cars', 'Confirmar carros'],
  'confirm.cards': ['Confirm cards', 'Confirmar cartões'],
  'confirm.means': [
    'They work again. First repeat every revocation and block that you made in the lost time.',
    'Eles voltam a funcionar. Antes, repita cada revogação e bloqueio feito no período perdido.',
  ],
  staff: [
    '{n|# account or API token is|# accounts or API tokens are} disabled. Check them, and run '
    + '“tomada staff confirm” on the server.',
    '{n|# conta ou token de API está desativado|# contas ou tokens de API estão desativados}. '
    + 'Confira e execute “tomada staff confirm” no servidor.',
  ],
  sessions: [
    '{n|# session|# sessions} may be incomplete or already invoiced.',
    '{n|# sessão pode estar incompleta ou já faturada|# sessões podem estar incompletas ou já faturadas}.',
  ],
  payments: [
    'If earlier periods have open payments, they wait until you confirm that your bank has no order for them.',
    'Se houver pagamentos em aberto de períodos anteriores, eles aguardam você confirmar que o banco não tem a ordem.',
  ],
  invoices: [
    'If earlier periods have invoices to issue, they wait until you confirm that you have not sent them.',
    'Se houver faturas a emitir de períodos anteriores, elas aguardam você confirmar que não as enviou.',
  ],
  compare: ['To compare', 'A conferir'],
  records: [
    'Look in your stations’ and backends’ records for missing or incomplete sessions, and bill those '
    + 'outside Tomada.',
    'Procure nos registros das estações e dos backends sessões ausentes ou incompletas e cobre-as fora do Tomada.',
  ],
  changes: [
    'Add the drivers, cards and stations of that time again. If you are the only member, also check your '
    + 'locations and tariffs.',
    'Cadastre de novo os motoristas, cartões e estações desse período. Se você é o único membro, confira '
    + 'também os locais e as tarifas.',
  ],
  partners: [
    'Ask your roaming partners for their CDRs of that time, and invoice the missing ones by hand.',
    'Peça aos parceiros de roaming os CDRs desse período e fature manualmente os que faltam.',
  ],
  finish: ['The reminder stays until you have compared.', 'O lembrete fica até que você confira.'],
  compared: ['Mark as compared', 'Marcar como conferido'],
  'compared.means': [
    'The reminder ends. Totals stay marked as incomplete for a time whose sales may be lost.',
    'O lembrete termina. Os totais de um período cujas vendas podem ter se perdido continuam marcados como incompletos.',
  ],
  toSessions: ['Show sessions', 'Ver sessões'],
  toSearch: ['Search by ID', 'Buscar por ID'],
  toHealth: ['Show how to resume', 'Ver como retomar'],
  toLocations: ['Show locations', 'Ver locais'],
  toReview: ['Review sessions', 'Revisar sessões'],
  toPayments: ['Show payments', 'Ver pagamentos'],
  toInvoices: ['Show invoices', 'Ver faturas'],
  toPartners: ['Show partners', 'Ver parceiros'],
});
