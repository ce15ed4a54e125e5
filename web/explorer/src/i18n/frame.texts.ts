// Navigation, search, lists and errors.
import { texts } from '../../../shared/texts';

export const t = texts({
  'app.subtitle': ['Tomada explorer', 'Explorador Tomada'],
  'nav.overview': ['Overview', 'Início'],
  'nav.chargers': ['Chargers', 'Carregadores'],
  'nav.activity': ['Activity', 'Atividade'],
  'nav.billing': ['Billing', 'Financeiro'],
  'nav.network': ['Network', 'Rede'],
  'nav.ledger': ['Ledger', 'Livro-razão'],
  'nav.stations': ['Map', 'Mapa'],
  'nav.prices': ['Prices', 'Preços'],
  'nav.trips': ['Trips', 'Viagens'],
  'nav.waiting': ['Waiting list', 'Lista de espera'],
  'nav.numbers': ['Statistics', 'Estatísticas'],
  'nav.settlements': ['Settlements', 'Liquidações'],
  'nav.cdrs': ['CDRs', 'CDRs'],
  'nav.disputes': ['Disputes', 'Contestações'],
  'nav.companies': ['Companies', 'Empresas'],
  'nav.consensus': ['Status', 'Status'],
  'nav.governance': ['Governance', 'Governança'],
  'nav.summary': ['Summary', 'Resumo'],
  'nav.blocks': ['Blocks', 'Blocos'],
  'nav.transactions': ['Transactions', 'Transações'],
  'nav.evidence': ['Evidence', 'Provas'],

  'time.utc': ['Show times in UTC', 'Ver horários em UTC'],
  'time.own': ['Show local times', 'Ver horários locais'],
  'footer.text': [
    'Every member company serves this site from its own copy of the ledger.',
    'Cada empresa membro publica este site a partir da sua própria cópia do livro-razão.',
  ],
  'footer.api': ['API', 'API'],

  'access.reader': ['Signed in as {name}', 'Conectado como {name}'],
  'access.signIn': ['Sign in', 'Entrar'],
  'withheld.why': [
    'To protect drivers, the places and times of a trip appear a day after it ends. Until then, '
      + 'only its driver, the members and admitted auditors see them.',
    'Para proteger os motoristas, os locais e horários de uma viagem aparecem um dia após o seu '
      + 'fim. Até lá, só o motorista, os membros e os auditores admitidos podem vê-los.',
  ],
  'withheld.cdrs': [
    'This list leaves out the CDRs of those trips.', 'Esta lista omite os CDRs dessas viagens.',
  ],
  'withheld.trip': ['Stops not public yet', 'Paradas ainda não públicas'],
  'withheld.PRICE_CAP': ['Maximum cost', 'Custo máximo'],
  'withheld.CDR': ['Amount of the CDR', 'Valor do CDR'],
  'withheld.FEE': ['Fee or penalty', 'Taxa ou multa'],
  'withheld.OWED': ['Amount owed', 'Valor devido'],
  'access.signOut': ['Sign out', 'Sair'],
  'connection.connecting': ['Connecting…', 'Conectando…'],
  'connection.live': ['Live', 'Ao vivo'],
  'connection.stopped': ['Stopped', 'Parada'],
  'connection.reconnecting': ['Reconnecting…', 'Reconectando…'],
  'connection.offline': ['Offline', 'Offline'],
  'connection.retry': ['Retry now', 'Tentar agora'],
  'connection.stale': [
    'The server has not responded since {time}. The data shown may be out of date.',
    'O servidor não responde desde {time}. Os dados exibidos podem estar desatualizados.',
  ],
  'nodes.elsewhere': [
    'The server of {own} is not responding. The data now comes from {other}, and is still '
      + 'verified.',
    'O servidor de {own} não está respondendo. Os dados agora vêm de {other} e continuam '
      + 'sendo verificados.',
  ],

  'tolerance.allNeeded': [
    'The network stops if any company is offline.',
    'A rede é interrompida se qualquer empresa ficar offline.',
  ],
  'tolerance.offline': [
    'The network works with {n|# company|# companies} offline.',
    'A rede funciona com {n|# empresa|# empresas} offline.',
  ],
  'tolerance.none': [
    'It is too small to withstand a dishonest company.',
    'Ela é pequena demais para resistir a uma empresa desonesta.',
  ],
  'tolerance.some': [
    'It withstands {n|# dishonest company|# dishonest companies}.',
    'Ela resiste a {n|# empresa desonesta|# empresas desonestas}.',
  ],

  'filter.label': ['Filters', 'Filtros'],
  'filter.any': ['All', 'Todas'],
  'filter.kind': ['Type', 'Tipo'],
  'filter.anyType': ['All', 'Todos'],
  'filter.outcome': ['Result', 'Resultado'],
  'filter.company': ['Company', 'Empresa'],
  'filter.clear': ['Clear filters', 'Limpar filtros'],

  'search.label': ['Search the network', 'Buscar na rede'],
  'search.hint': ['Location, company, date or ID', 'Local, empresa, data ou ID'],
  'search.do': ['Search', 'Buscar'],
  'search.title': ['Results for “{text}”', 'Resultados para “{text}”'],
  'search.none': ['No results', 'Nenhum resultado'],
  'search.try': ['You can search for:', 'Você pode buscar por:'],
  'search.tryName': [
    'A company, location, city or charge point, such as “Recife”',
    'Empresa, local, cidade ou ponto de recarga, como “Recife”',
  ],
  'search.tryNumber': [
    'A block or settlement number, such as “12”',
    'Número de bloco ou de liquidação, como “12”',
  ],
  'search.tryHash': [
    'The hash of one of the last {n} blocks. Search for an older block by its number or date.',
    'Hash de um dos últimos {n} blocos. Busque um bloco mais antigo pelo número ou pela data.',
  ],
  'search.tryDate': [
    'A date or time, such as “23 Nov 2026” or “23 Nov, 14:00”',
    'Data ou horário, como “23/11/2026” ou “23/11, 14:00”',
  ],
  'search.tryReference': [
    'A payment reference, such as “TOMADA-1a2b3c4d-3-1”',
    'Referência de pagamento, como “TOMADA-1a2b3c4d-3-1”',
  ],
  'search.tryId': [
    'The ID of a trip, CDR or transaction. For recent ones, the first 6 characters are enough.',
    'ID de viagem, CDR ou transação. Para os recentes, bastam os 6 primeiros caracteres.',
  ],
  'search.block': ['Block', 'Bloco'],
  'search.firstBlock': ['First block', 'Primeiro bloco'],
  'search.readAs': ['You searched for {date}', 'Você buscou por {date}'],
  'search.company': ['Company', 'Empresa'],
  'search.site': ['Location', 'Local'],
  'search.period': ['Settlement', 'Liquidação'],

  'list.empty.blocks': ['No blocks yet', 'Ainda não há blocos'],
  'list.empty.transactions': ['No transactions yet', 'Ainda não há transações'],
  'list.empty.filtered': [
    'No transactions match these filters',
    'Nenhuma transação corresponde aos filtros',
  ],
  'list.empty.soFar': [
    'No results among the recent entries. Load more to search older ones.',
    'Nenhum resultado entre os registros recentes. Carregue mais para buscar nos anteriores.',
  ],
  'list.empty.trips': ['No trips yet', 'Ainda não há viagens'],
  'list.empty.companies': ['No companies yet', 'Ainda não há empresas'],
  'list.empty.settlements': ['No settlements yet', 'Ainda não há liquidações'],
  'list.empty.evidence': ['No misconduct has been proven.', 'Nenhuma irregularidade comprovada.'],
  'list.empty.payments': ['No payments are due.', 'Não há pagamentos a fazer.'],
  'list.empty.positions': [
    'Balances appear when the period closes.',
    'Os saldos aparecem quando o período é fechado.',
  ],
  'list.more': ['Load more', 'Carregar mais'],
  'list.first': ['Back to the start', 'Voltar ao início'],
  'list.full': [
    'This list is limited to {n|# row|# rows}.',
    'Esta lista é limitada a {n|# linha|# linhas}.',
  ],
  'list.all': ['View all', 'Ver tudo'],
  loading: ['Loading…', 'Carregando…'],

  'problem.400': [
    'This address has an invalid ID or filter. Check it, or use the search.',
    'Este endereço tem um ID ou filtro inválido. Confira-o ou use a busca.',
  ],
  'problem.404': ['Not found on the ledger.', 'Não encontrado no livro-razão.'],
  'problem.410': [
    'This company no longer keeps this record. Try another company’s explorer.',
    'Esta empresa não guarda mais este registro. Tente o explorador de outra empresa.',
  ],
  'problem.refused': [
    'The server cannot send this now (error {status}). Try again in a moment.',
    'O servidor não pode enviar estes dados agora (erro {status}). Tente novamente em instantes.',
  ],
  'problem.shape': [
    'The server sent an unexpected response. Reload the page.',
    'O servidor enviou uma resposta inesperada. Recarregue a página.',
  ],
  'unknown.title': ['Page not found', 'Página não encontrada'],
  'unknown.text': ['There is no page at {hash}.', 'Não existe uma página em {hash}.'],
  'unknown.home': ['Go to the overview', 'Ir para o início'],
  'copy.command': ['the command', 'o comando'],
  'tree.more': ['and {n} more', 'e mais {n}'],
  'tree.empty': ['empty', 'vazio'],
});
