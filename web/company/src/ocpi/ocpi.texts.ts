import { texts } from '../../../shared/texts';
import { labelsOf } from '../parts/labels';

export const t = texts({
  title: ['OCPI backends', 'Backends OCPI'],
  add: ['Add connection', 'Adicionar conexão'],
  'guests.how': [
    'This provider takes guests’ payments at your own charge points. To set their price, add a plan '
      + 'under Drivers, and choose it here.',
    'Este provedor cobra os clientes sem conta nos seus pontos de recarga. Para definir o preço, '
      + 'adicione um plano em Motoristas e escolha-o aqui.',
  ],
  'guests.addUrl': ['Add the link', 'Adicionar o link'],
  none: ['No backend is connected', 'Nenhum backend conectado'],
  'none.how': [
    'If you already run a charging backend, connect it as you would connect an OCPI roaming '
      + 'partner. One connection reaches every member. Your charging stations, cards and app stay '
      + 'in your backend.',
    'Se você já tem um sistema de gestão de recarga (backend), conecte-o como faria com um parceiro '
      + 'de roaming OCPI. Uma só conexão alcança todos os membros. Suas estações, seus cartões e '
      + 'seu aplicativo continuam no seu backend.',
  ],
  terms: ['Before you connect', 'Antes de conectar'],
  'terms.test': [
    'Tomada is not certified for OCPI. Try your backend on a test network first.',
    'O Tomada não tem certificação OCPI. Experimente seu backend primeiro em uma rede de teste.',
  ],
  'terms.prices': [
    'Your roaming prices are public, and the same for all members.',
    'Seus preços de roaming são públicos e iguais para todos os membros.',
  ],
  'terms.sessions': [
    'The time, charge point, energy and companies of each roaming session are public, unless the '
      + 'network restricts its audit. Card IDs are not.',
    'O horário, o ponto de recarga, a energia e as empresas de cada sessão de roaming são '
      + 'públicos, a menos que a rede restrinja a auditoria. Os IDs dos cartões não são.',
  ],
  'terms.owed': [
    'The ledger’s price is what is owed. If your backend’s total differs, it is listed here.',
    'O valor devido é o calculado pelo livro-razão. Se o total do seu backend for outro, a '
      + 'diferença aparece aqui.',
  ],
  'terms.invoices': [
    'Your backend must not invoice this partner, because the network settles these sessions.',
    'Seu backend não deve faturar este parceiro, pois a rede já faz a compensação dessas sessões.',
  ],
  missing: [
    'This connection does not exist. It may have been removed.',
    'Esta conexão não existe. Ela pode ter sido removida.',
  ],
  connections: ['Connections', 'Conexões'],
  connection: ['Connection', 'Conexão'],
  views: ['Connection views', 'Visualizações da conexão'],
  'tab.overview': ['Overview', 'Visão geral'],
  'tab.problems': ['Problems', 'Pendências'],
  'tab.settings': ['Settings', 'Configurações'],
  'tab.check': ['Check', 'Verificação'],
  'tab.trace': ['Trace', 'Requisições'],
  state: ['State', 'Estado'],
  'state.WAITING': ['Waiting for handshake', 'Aguardando registro'],
  'state.ONLINE': ['Online', 'Online'],
  'state.OFFLINE': ['Offline', 'Offline'],
  'state.REMOVING': ['Being removed', 'Em remoção'],
  'advice.WAITING': [
    'The handshake is not complete. If you no longer have token A, create another with Renew tokens.',
    'O registro não foi concluído. Se você não tem mais o token A, gere outro em Renovar tokens.',
  ],
  'advice.OFFLINE': [
    'The backend is not responding. The node keeps retrying, and sends all waiting changes when '
      + 'the backend returns.',
    'O backend não está respondendo. O nó continua tentando e enviará as alterações na fila quando '
      + 'ele voltar.',
  ],
  'advice.REMOVING': [
    'The node is withdrawing this backend’s charge points and cards. The connection then disappears.',
    'O nó está retirando os pontos de recarga e os cartões deste backend. Depois disso, a conexão '
      + 'sai da lista.',
  ],
  lastSeen: ['Last contact', 'Último contato'],
  evses: ['Charge points', 'Pontos de recarga'],
  unsent: ['Waiting changes', 'Alterações na fila'],
  'unsent.hint': ['Not yet confirmed by the backend', 'Ainda não confirmadas pelo backend'],
  problems: ['Problems', 'Pendências'],
  details: ['Details', 'Detalhes'],
  backend: ['Backend', 'Backend'],
  url: ['Backend’s URL', 'URL do backend'],
  parties: ['Parties', 'Identificadores'],
  roles: ['Registered roles', 'Papéis registrados'],
  modules: ['Modules', 'Módulos'],
  network: ['The network appears as', 'A rede aparece como'],
  'network.party': ['One party, {id}', 'Um único parceiro, {id}'],
  'network.hub': ['The hub {id}', 'O hub {id}'],
  company: ['Your company appears as', 'Sua empresa aparece como'],
  warning: [
    'A party of this backend is not your company’s ID, so make sure that the backend is your own. A '
      + 'CPO’s sites are published as yours, and you pay for an eMSP’s cards at every member. To sell '
      + 'to another company, add it as a Roaming hub or Roaming eMSP instead.',
    'Um identificador deste backend não é o da sua empresa, então confira se o backend é seu. Os locais '
      + 'de um CPO são publicados como seus, e você paga pelos cartões de um eMSP em todos os membros. '
      + 'Para vender a outra empresa, adicione-a como Hub de roaming ou eMSP de roaming.',
  ],
  unpublished: [
    'This backend’s locations are not published. Run the check, and then publish them.',
    'Os locais deste backend não estão publicados. Faça a verificação e depois publique-os.',
  ],
  publish: ['Publish locations', 'Publicar locais'],
  'publish.meaning': [
    'The backend’s locations and roaming tariffs become public, and the drivers of all members can '
      + 'charge there.',
    'Os locais e as tarifas de roaming do backend se tornam públicos, e os motoristas de todos os '
      + 'membros passam a poder carregar neles.',
  ],
  'check.meaning': [
    'The check tests the connection and lists what cannot be published. It also prices the '
      + 'backend’s past charge detail records (CDRs) by the ledger’s rules, without billing them.',
    'A verificação testa a conexão e lista o que não pode ser publicado. Ela também recalcula os '
      + 'registros de recarga (CDRs) anteriores pelas regras do livro-razão, sem cobrá-los. Os '
      + 'detalhes aparecem em inglês.',
  ],
  'check.days': ['Days of past CDRs', 'Dias de CDRs anteriores'],
  'check.run': ['Run check', 'Verificar'],
  'check.running': [
    'Checking… A large backend can take several minutes.',
    'Verificando… Um backend grande pode levar alguns minutos.',
  ],
  'check.results': ['Results', 'Resultados'],
  'check.ready': ['The backend is ready for roaming.', 'O backend está pronto para o roaming.'],
  'check.notReady': [
    'The backend is not ready. Correct the failures, and run the check again.',
    'O backend não está pronto. Corrija as falhas e verifique novamente.',
  ],
  'result.OK': ['Passed', 'Aprovado'],
  'result.WARNING': ['Warning', 'Aviso'],
  'result.FAILED': ['Failed', 'Falhou'],
  'subject.network': ['Network', 'Rede'],
  'subject.connection': ['Connection', 'Conexão'],
  'subject.modules': ['Modules', 'Módulos'],
  'subject.locations': ['Locations', 'Locais'],
  'subject.location': ['Location', 'Local'],
  'subject.tariffs': ['Tariffs', 'Tarifas'],
  'subject.tariff': ['Tariff', 'Tarifa'],
  'subject.cdrs': ['CDRs', 'CDRs'],
  'trace.meaning': [
    'The latest requests since the node started. Tokens and card IDs are hidden.',
    'As requisições mais recentes desde que o nó foi iniciado. Tokens e IDs de cartão ficam ocultos.',
  ],
  'trace.onlyFailed': ['Only failures', 'Somente falhas'],
  'trace.bodies': ['Record all bodies from now on', 'Gravar todo o conteúdo a partir de agora'],
  'trace.time': ['Time', 'Horário'],
  'trace.direction': ['Direction', 'Sentido'],
  'trace.request': ['Request', 'Requisição'],
  'trace.response': ['HTTP · OCPI status', 'Status HTTP · OCPI'],
  'trace.in': ['Received', 'Recebida'],
  'trace.out': ['Sent', 'Enviada'],
  'trace.noResponse': ['No response', 'Sem resposta'],
  'trace.body.request': ['Request body', 'Conteúdo da requisição'],
  'trace.body.response': ['Response body', 'Conteúdo da resposta'],
});

export const label = labelsOf(t);
