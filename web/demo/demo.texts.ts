import { texts } from '../shared/texts';

export const t = texts({
  subtitle: ['Live demo', 'Demonstração ao vivo'],
  title: ['{n} charging companies, one blockchain', '{n} empresas de recarga, uma só blockchain'],
  quorum: [
    'Votes for a block: {votes} · May fail: {mayFail} · Of those, may lie: {mayLie}',
    'Votos por bloco: {votes} · Podem falhar: {mayFail} · Dessas, podem mentir: {mayLie}',
  ],
  loading: ['Loading…', 'Carregando…'],
  'error.key': [
    'This link is incomplete or out of date. Open the one that the demo printed in the terminal.',
    'Este link está incompleto ou desatualizado. Abra o que a demonstração exibiu no terminal.',
  ],
  'error.ended': [
    'The demo is not responding. If it has ended, start it again and open its new link.',
    'A demonstração não responde. Se ela terminou, inicie-a de novo e abra o novo link.',
  ],
  homeDown: [
    '{company} serves the driver app, so start it again to drive.',
    'O app do motorista é da {company}, então inicie-a de novo para dirigir.',
  ],
  'open.driver': ['Open the driver app', 'Abrir o app do motorista'],
  'open.explorer': ['Explorer', 'Explorador'],
  'open.result': ['See it in the explorer', 'Ver no explorador'],
  'open.staff': ['Staff app', 'App da equipe'],
  clock: ['{time}, at {factor}× speed', '{time}, velocidade {factor}×'],

  'mode.Story': [
    'The demo is checking Alice’s trip from the reservation to the payment. The buttons work when it is done, in about a minute.',
    'A demonstração está verificando a viagem de Alice, da reserva ao pagamento. Os botões funcionam ao final, em cerca de um minuto.',
  ],
  'mode.Resting': ['The cars are about to leave.', 'Os carros já vão partir.'],
  'mode.Watching': [
    'Each company runs a real node on this computer. Simulated cars and chargers connect to them over MQTT.',
    'Cada empresa executa um nó real neste computador. Carros e carregadores simulados se conectam a eles por MQTT.',
  ],
  'mode.Skipping': ['The clock is running ahead.', 'O relógio está avançando.'],
  'mode.Planning': [
    'In the driver app, choose Plan, and reserve a trip from Salvador to Recife. The clock then skips to your first stop.',
    'No app do motorista, escolha Planejar e reserve uma viagem de Salvador a Recife. O relógio avança até sua primeira parada.',
  ],
  'mode.Approaching': [
    'The clock is running ahead to your next stop.',
    'O relógio está avançando até sua próxima parada.',
  ],
  'mode.Waiting': [
    'You have arrived. Tap Start charging in the driver app, and the demo plugs your car in.',
    'Você chegou. Toque em Iniciar recarga no app do motorista, e a demonstração conecta seu carro.',
  ],
  'mode.Charging': [
    'Your car is charging. The driver app then shows your receipt.',
    'Seu carro está carregando. Depois, o app do motorista mostra o recibo.',
  ],

  companies: ['Companies', 'Empresas'],
  leader: ['Paxos leader', 'Líder do Paxos'],
  'node.up': ['Running', 'Ativa'],
  'node.starting': ['Starting…', 'Iniciando…'],
  'node.down': ['Stopped', 'Parada'],
  'node.unknown': ['No connection', 'Sem conexão'],
  head: ['Block {height}, state {root}', 'Bloco {height}, estado {root}'],

  actions: ['Try it', 'Experimente'],
  hint: [
    'The companies take turns as the leader. Stop any of them, and watch the others carry on.',
    'As empresas se revezam na liderança. Pare qualquer uma e veja as outras continuarem.',
  ],
  'action.stop': ['Stop', 'Parar'],
  'action.start': ['Start', 'Iniciar'],
  'action.break': ['Break a charger', 'Quebrar um carregador'],
  'action.race': ['Race for a charger', 'Disputar um carregador'],
  'action.tamper': ['Tamper with a block', 'Adulterar um bloco'],
  'action.add': ['Add a company', 'Adicionar uma empresa'],
  'action.skip': ['Skip ahead', 'Avançar o tempo'],
  'action.close': ['Close the period', 'Fechar o período'],
  'busy.stop': ['Stopping the node…', 'Parando o nó…'],
  'busy.start': ['The node is starting and catching up…', 'O nó está iniciando e se atualizando…'],
  'busy.break': [
    'A reserved charger fails. Its operator waits ten seconds to see whether it recovers…',
    'Um carregador reservado falha. A operadora espera dez segundos para ver se ele se recupera…',
  ],
  'busy.race': ['Two drivers are reserving…', 'Dois motoristas estão reservando…'],
  'busy.tamper': ['An auditor is checking the changed copy…', 'Um auditor está verificando a cópia alterada…'],
  'busy.add': [
    'A new node is starting, and the members are voting on it…',
    'Um novo nó está iniciando, e os membros estão votando a sua entrada…',
  ],
  'busy.skip': ['Skipping ahead…', 'Avançando o tempo…'],
  'busy.close': ['Closing the period…', 'Fechando o período…'],
  'result.stopped': [
    '{company} is down, but the other {n} are a quorum and have just confirmed {driver}’s reservation in {town}.',
    '{company} caiu, mas as outras {n} formam quórum e acabam de confirmar a reserva de {driver} em {town}.',
  ],
  'result.started': [
    '{company} is back, has fetched what it missed, and has the network’s state at block {height}.',
    '{company} voltou, buscou o que perdeu e tem o mesmo estado da rede no bloco {height}.',
  ],
  'result.noQuorum': [
    'Too few companies are running for a quorum, so nothing is decided until you start more.',
    'Há poucas empresas ativas para formar quórum, então nada é decidido até você iniciar outras.',
  ],
  'result.lastNode': [
    'This node was not stopped, because the page reads from one of the first three companies.',
    'Este nó não foi parado, porque a página lê os dados de uma das três primeiras empresas.',
  ],
  'result.moved': [
    'A charger in {town} reported a fault over MQTT, so {operator} moved {driver}’s reservation to another one there.',
    'Um carregador em {town} informou uma falha por MQTT, e {operator} transferiu a reserva de {driver} para outro no local.',
  ],
  'result.broken': [
    'A charger in {town} reported a fault over MQTT, and {operator} has no free charger of the same kind there, so it owes a penalty for {driver}’s reservation.',
    'Um carregador em {town} informou uma falha por MQTT, e {operator} não tem outro do mesmo tipo livre no local, então deve uma multa pela reserva de {driver}.',
  ],
  'result.race': [
    'Two trips needed the same charger in {town}. Paxos put {driver} first, so {loser} lost that stop, and with it the other two.',
    'Duas viagens precisavam do mesmo carregador em {town}. O Paxos colocou {driver} na frente, então {loser} perdeu essa parada e, com ela, as outras duas.',
  ],
  'result.noCharger': [
    'No charger could be reserved just now, so try again in a moment.',
    'Não foi possível reservar um carregador agora, então tente de novo em instantes.',
  ],
  'result.skipped': [
    'The companies voted to speed up their shared clock, and over two hours have passed.',
    'As empresas votaram para acelerar o relógio comum, e mais de duas horas se passaram.',
  ],
  'result.atStop': [
    'Your reservation has begun, so the clock slows down until you start charging or cancel it.',
    'Sua reserva começou, então o relógio desacelera até você iniciar a recarga ou cancelá-la.',
  ],
  'result.closed': [
    'Period {period} is closed and netted to {n|# payment|# payments}, and its invoices are ready to issue in the staff apps.',
    'O período {period} foi fechado e compensado em {n|# pagamento|# pagamentos}, e as faturas podem ser emitidas nos apps da equipe.',
  ],
  'result.closedEven': [
    'Period {period} is closed, and no company has to pay for it.',
    'O período {period} foi fechado, e nenhuma empresa tem valor a pagar por ele.',
  ],
  'result.tampered': [
    'The price of a charge was doubled in an auditor’s copy of the blockchain, and the audit caught it. The companies’ copies are unchanged.',
    'O preço de uma recarga foi dobrado na cópia da blockchain de um auditor, e a auditoria detectou a fraude. As cópias das empresas não mudaram.',
  ],
  'result.noCdr': [
    'No charge has been billed yet, so there is no amount to change.',
    'Nenhuma recarga foi cobrada ainda, então não há valor a alterar.',
  ],
  'result.added': [
    '{company} found the network by multicast, was admitted by vote in block {height}, and has caught up.',
    '{company} encontrou a rede por multicast, foi admitida por votação no bloco {height} e já se atualizou.',
  ],
  'result.needsAll': [
    'Start the stopped companies before you add one.',
    'Inicie as empresas paradas antes de adicionar outra.',
  ],
  'result.full': ['The demo has no more companies to add.', 'A demonstração não tem mais empresas a adicionar.'],
  'result.failed': [
    'The action did not finish, and the terminal shows why.',
    'A ação não foi concluída, e o terminal mostra o motivo.',
  ],
  'result.notSent': [
    'The demo did not respond to this request. Try again when it does.',
    'A demonstração não respondeu a este pedido. Tente de novo quando ela voltar.',
  ],
  'result.notNow': [
    'Another action was still running, so this one did not start. Try again.',
    'Outra ação ainda estava em andamento, então esta não começou. Tente de novo.',
  ],

  race: ['The stops of both trips', 'As paradas das duas viagens'],
  'stop.reserved': ['Reserved', 'Reservada'],
  'stop.taken': ['Lost', 'Perdida'],
  'stop.released': ['Released', 'Liberada'],

  'forgery.block': ['Block {height} fails', 'O bloco {height} é rejeitado'],
  'reason.Chain': [
    'Its entries no longer match the hash in its signed header.',
    'Suas entradas não correspondem mais ao hash do cabeçalho assinado.',
  ],
  'reason.Rules': [
    'Replaying the block gives the original price.',
    'Ao reexecutar o bloco, o resultado é o preço original.',
  ],
  'reason.Log': [
    'The copy no longer matches the checkpoint that the companies signed.',
    'A cópia não corresponde mais ao checkpoint que as empresas assinaram.',
  ],
  'reason.other': ['Another check of the audit fails.', 'Outra verificação da auditoria falha.'],

  'legend.available': ['Available:', 'Disponível:'],
  map: ['Map of the cars and chargers', 'Mapa dos carros e carregadores'],
  you: ['Your stop', 'Sua parada'],
  'status.AVAILABLE': ['Available', 'Disponível'],
  'status.RESERVED': ['Reserved', 'Reservado'],
  'status.CHARGING': ['Charging', 'Carregando'],
  'status.OUTOFORDER': ['Out of order', 'Com defeito'],
  'status.UNKNOWN': ['Unknown', 'Desconhecido'],

  trips: ['Trips', 'Viagens'],
  'trips.none': ['No car has reserved a trip yet.', 'Nenhum carro reservou uma viagem ainda.'],
  'car.driving': ['Driving to {town}', 'A caminho de {town}'],
  'car.charging': ['Charging in {town}', 'Carregando em {town}'],
  'car.parked': ['Parked in {town}', 'Estacionado em {town}'],
  battery: ['Battery', 'Bateria'],

  blocks: ['Blocks decided by Paxos', 'Blocos decididos pelo Paxos'],
  'blocks.about': [
    'Newest first. Each holds the hash of the one before it, and the marks show who signed it.',
    'Do mais novo ao mais antigo. Cada um guarda o hash do anterior, e as marcas mostram quem o assinou.',
  ],
  'blocks.routine': ['{n|# routine block|# routine blocks}', '{n|# bloco de rotina|# blocos de rotina}'],
  'blocks.rejected': ['Request rejected', 'Pedido recusado'],
  'blocks.previous': ['Hash of the previous block: {hash}', 'Hash do bloco anterior: {hash}'],
  signers: ['Signed by {signers}', 'Assinado por {signers}'],

  debts: ['Who owes whom', 'Quem deve a quem'],
  'debts.open': ['Period {period} so far, after netting', 'Período {period} até agora, após a compensação'],
  'debts.closed': ['Period {period}, closed and due', 'Período {period}, fechado e a pagar'],
  'debts.none': ['Nothing is owed yet.', 'Ainda não há valores devidos.'],
  owes: ['owes', 'deve à'],
});
