// Blocks, transactions, consensus, evidence and recoveries.
import { texts } from '../../../shared/texts';

export const t = texts({
  'ledger.title': ['Public ledger', 'Livro-razão público'],
  'ledger.lead': [
    'Every company keeps its own copy of the ledger. They agree on each new block by '
      + 'Byzantine Paxos, a voting protocol.',
    'Cada empresa mantém sua própria cópia do livro-razão. Elas decidem cada novo bloco por '
      + 'Paxos bizantino, um protocolo de votação.',
  ],
  'ledger.height': ['Latest block', 'Último bloco'],
  'ledger.entries': ['Log entries', 'Entradas no log'],
  'ledger.rate': ['Blocks per minute', 'Blocos por minuto'],
  'ledger.rateNote': ['Over the last {seconds} s', 'Nos últimos {seconds} s'],
  'ledger.rateWaiting': ['Measuring…', 'Medindo…'],
  'ledger.clock': ['Network time', 'Horário da rede'],
  'ledger.simulated': ['Simulated at {factor}× speed', 'Simulado em velocidade {factor}×'],
  'ledger.newest': ['Latest blocks', 'Últimos blocos'],
  'ledger.chain': ['Transactions per block', 'Transações por bloco'],
  'ledger.chainNote': [
    'Last {n|block|# blocks}. Rejected transactions are hatched.',
    '{n|Último bloco|Últimos # blocos}. Transações recusadas aparecem hachuradas.',
  ],
  'ledger.security': ['Security', 'Segurança'],
  'ledger.fork': [
    'It would take {n|# dishonest company|# dishonest companies} to create two versions of '
      + 'the ledger, and the signatures would prove it.',
    '{n|Bastaria # empresa desonesta|Seriam necessárias # empresas desonestas} para criar '
      + 'duas versões do livro-razão, e as assinaturas comprovariam isso.',
  ],
  'ledger.members': ['Members', 'Membros'],
  'ledger.quorum': ['Votes needed per block', 'Votos necessários por bloco'],
  'ledger.id': ['Network ID', 'ID da rede'],
  'ledger.protocol': ['Protocol version', 'Versão do protocolo'],
  'ledger.follower': ['A follower, which does not vote', 'Um seguidor, que não vota'],
  'ledger.servedBy': ['Served by', 'Servidor de'],

  'block.title': ['Block {height}', 'Bloco {height}'],
  'block.height': ['Block', 'Bloco'],
  'block.time': ['Time', 'Horário'],
  'block.proposer': ['Proposed by', 'Proposto por'],
  'block.transactions': ['Transactions', 'Transações'],
  'block.count': ['{n|# transaction|# transactions}', '{n|# transação|# transações}'],
  'block.more': [
    'and {n|# more transaction|# more transactions}',
    'e mais {n|# transação|# transações}',
  ],
  'block.empty': [
    'No transactions. The block advances the ledger’s clock.',
    'Sem transações. O bloco avança o relógio do livro-razão.',
  ],
  'block.signers': ['Signed by', 'Assinado por'],
  'block.refused': ['Rejected', 'Recusadas'],
  'block.digest': ['Block hash', 'Hash do bloco'],
  'block.previous': ['Previous block', 'Bloco anterior'],
  'block.next': ['Next block', 'Próximo bloco'],
  'block.stateRoot': ['State root', 'Raiz do estado'],
  'block.transactionRoot': ['Transaction root', 'Raiz das transações'],
  'block.ballot': ['Ballot', 'Rodada'],
  'block.certificate': ['Signatures', 'Assinaturas'],
  'block.certificateNote': [
    'Signed by {signed|# company|# companies}.',
    'Assinado por {signed|# empresa|# empresas}.',
  ],
  'block.ownCertificate': [
    'These signatures are this node’s certificate of the block. A quorum is enough, so other '
      + 'companies may have voted too, and their explorers may list other signers.',
    'Estas assinaturas são o certificado do bloco guardado por este nó. Um quórum basta, então '
      + 'outras empresas também podem ter votado, e os exploradores delas podem listar outros nomes.',
  ],
  'block.genesis': ['Genesis block', 'Bloco gênese'],
  'block.seal': ['Block header', 'Cabeçalho do bloco'],
  'block.log': ['Entries', 'Entradas'],
  'block.sealEntry': [
    'Block header, signed by the companies',
    'Cabeçalho do bloco, assinado pelas empresas',
  ],
  'block.ballotNote': [
    'Decided by Byzantine Paxos in the first round of voting.',
    'Decidido por Paxos bizantino na primeira rodada de votação.',
  ],
  'block.ballotLater': [
    'Decided by Byzantine Paxos after {n|# failed round|# failed rounds} of voting.',
    'Decidido por Paxos bizantino após {n|# rodada|# rodadas} de votação sem resultado.',
  ],

  'transaction.title': ['Transaction', 'Transação'],
  'transaction.id': ['ID', 'ID'],
  'transaction.kind': ['Type', 'Tipo'],
  'transaction.code': ['Rejection code', 'Código da recusa'],
  'transaction.written': ['Technical details', 'Detalhes técnicos'],
  'transaction.company': ['Submitted by', 'Enviada por'],
  'transaction.outcome': ['Result', 'Resultado'],
  'transaction.reason': ['Reason', 'Motivo'],
  'transaction.index': ['Log index', 'Índice no log'],
  'transaction.lane': ['Stream and sequence number', 'Fluxo e número sequencial'],
  'transaction.validUntil': ['Valid until', 'Válida até'],
  'transaction.time': ['Time', 'Horário'],
  'transaction.body': ['Content', 'Conteúdo'],
  'transaction.effects': ['Effects', 'Efeitos'],
  'transaction.noEffects': ['No effects', 'Nenhum efeito'],
  'transaction.refusedNote': [
    'A rejected transaction is recorded but changes nothing.',
    'Uma transação recusada fica registrada, mas não altera nada.',
  ],
  'transaction.bill': ['View CDR', 'Ver CDR'],
  'transaction.trip': ['View trip', 'Ver viagem'],
  'outcome.accepted': ['Accepted', 'Aceita'],
  'outcome.refused': ['Rejected', 'Recusada'],
  'bytes.title': ['Raw data', 'Dados brutos'],
  'bytes.what': ['the raw data', 'os dados brutos'],
  'bytes.note': [
    'The entry in the signed log: {n} bytes of CBOR, in hexadecimal.',
    'A entrada no log assinado: {n} bytes em CBOR, em hexadecimal.',
  ],
  'bytes.missing': [
    'The signed log could not be loaded. Try again in a moment.',
    'Não foi possível carregar o log assinado. Tente novamente em instantes.',
  ],

  'consensus.title': ['Network status', 'Status da rede'],
  'standing.alone': [
    'The network has only one company, and stops if that company goes offline.',
    'A rede tem apenas uma empresa e é interrompida se ela ficar offline.',
  ],
  'standing.all': [
    'All {n} companies are online. The network keeps working if {spare|# goes|# go} offline.',
    'Todas as {n} empresas estão online. A rede continua funcionando se {spare|# ficar|# '
      + 'ficarem} offline.',
  ],
  'standing.some': [
    '{here} of {n} companies are online. The network keeps working if {spare|# more goes|# '
      + 'more go} offline.',
    '{here} de {n} empresas estão online. A rede continua funcionando se mais {spare|# '
      + 'ficar|# ficarem} offline.',
  ],
  'standing.just': [
    '{here} of {n} companies are online. The network stops if any of them goes offline.',
    '{here} de {n} empresas estão online. A rede é interrompida se uma delas ficar offline.',
  ],
  'standing.stopped': [
    'The network has stopped. It needs {q} of its {n} companies, and only {here|# is|# are} '
      + 'online.',
    'A rede está parada. Ela precisa de {q} das {n} empresas, e apenas {here|# está|# estão} '
      + 'online.',
  ],
  'consensus.seenBy': [
    'As seen from the server of {company}.',
    'Conforme observado pelo servidor de {company}.',
  ],
  'consensus.follower': [
    'This server is a follower, so it cannot see which companies are online or how they vote. '
      + 'Open the explorer of a member for that.',
    'Este servidor é um seguidor e não vê quais empresas estão online nem como elas votam. '
      + 'Para isso, abra o explorador de um membro.',
  ],
  'consensus.company': ['Company', 'Empresa'],
  'consensus.now': ['Status', 'Status'],
  'consensus.self': ['Online (this server)', 'Online (este servidor)'],
  'consensus.here': ['Online since {time}', 'Online desde {time}'],
  'consensus.away': ['Offline since {time}', 'Offline desde {time}'],
  'consensus.never': ['Not connected yet', 'Ainda sem conexão'],
  'consensus.mute': ['Online but not voting', 'Online, mas sem votar'],
  'consensus.missed': ['Missed votes', 'Votos perdidos'],
  'consensus.missedOf': ['{missed} of {n}', '{missed} de {n}'],
  'consensus.voted': ['Latest vote', 'Último voto'],
  'consensus.signed': ['Latest checkpoint', 'Último checkpoint'],
  'consensus.how': [
    'In Byzantine Paxos, one company proposes a block, and {q} of the {n} must vote for it. '
      + 'A company misses a vote if it is offline or slow. The companies also sign checkpoints, '
      + 'so that past blocks cannot be changed unnoticed.',
    'No Paxos bizantino, uma empresa propõe um bloco, e {q} das {n} precisam votar nele. Uma '
      + 'empresa perde um voto se estiver offline ou lenta. As empresas também assinam '
      + 'checkpoints, para que ninguém altere blocos antigos sem ser notado.',
  ],
  'took.title': ['Confirmation time', 'Tempo de confirmação'],
  'took.text': [
    'The time from submission to block, for the {n|# transaction|# transactions} that this '
      + 'server submitted in the last {minutes} minutes.',
    'Tempo entre o envio e a inclusão em bloco, para {n|# transação enviada|# transações '
      + 'enviadas} por este servidor nos últimos {minutes} minutos.',
  ],
  'took.none': [
    'This server submitted no transactions in the last {minutes} minutes.',
    'Este servidor não enviou transações nos últimos {minutes} minutos.',
  ],
  'took.half': ['Median', 'Mediana'],
  'took.most': ['95% within', '95% em até'],
  'took.nearlyAll': ['99% within', '99% em até'],

  'evidence.title': ['Evidence of misconduct', 'Prova de irregularidade'],
  'evidence.intro': [
    'Evidence consists of two conflicting messages signed by the same company. An honest '
      + 'company never signs both. Anyone can verify the file offline.',
    'Uma prova consiste em duas mensagens conflitantes assinadas pela mesma empresa. Uma '
      + 'empresa honesta nunca assina as duas. Qualquer pessoa pode verificar o arquivo offline.',
  ],
  'evidence.twoProposals': [
    'proposed two different blocks in ballot {ballot}.',
    'propôs dois blocos diferentes na rodada {ballot}.',
  ],
  'evidence.twoEndorsements': [
    'endorsed two different blocks in ballot {ballot}.',
    'endossou dois blocos diferentes na rodada {ballot}.',
  ],
  'evidence.twoAccepts': [
    'accepted two different blocks in ballot {ballot}.',
    'aceitou dois blocos diferentes na rodada {ballot}.',
  ],
  'evidence.hiddenLock': [
    'accepted a block in ballot {ballot} and concealed it in a later ballot.',
    'aceitou um bloco na rodada {ballot} e omitiu isso em uma rodada posterior.',
  ],
  'evidence.twoHeads': [
    'signed two conflicting checkpoints.',
    'assinou dois checkpoints conflitantes.',
  ],
  'evidence.otherKind': [
    'signed conflicting messages of the type {kind}.',
    'assinou mensagens conflitantes do tipo {kind}.',
  ],
  'evidence.smallerHead': ['Entries in the smaller checkpoint', 'Entradas no menor checkpoint'],
  'evidence.at': ['Reported', 'Denunciado em'],
  'evidence.reportedBy': ['Reported by', 'Denunciado por'],
  'evidence.file': ['File', 'Arquivo'],
  'evidence.download': ['Download the evidence', 'Baixar a prova'],
  'evidence.open': ['View details', 'Ver detalhes'],
  'evidence.words': ['The conflicting messages', 'As mensagens conflitantes'],
  'evidence.keyNote': [
    'The file proves that this key signed both messages. To confirm which company held the '
      + 'key, verify the file against a copy of the log:',
    'O arquivo comprova que esta chave assinou as duas mensagens. Para confirmar qual empresa '
      + 'detinha a chave, verifique o arquivo com uma cópia do log:',
  ],
  'evidence.votersNote': [
    'The other companies decide on the consequences by vote.',
    'As demais empresas decidem as consequências por votação.',
  ],
  'evidence.emptyNote': [
    'Nobody has reported conflicting signatures. Other kinds of misconduct cannot be proven '
      + 'this way.',
    'Ninguém denunciou assinaturas conflitantes. Outros tipos de irregularidade não podem ser '
      + 'comprovados dessa forma.',
  ],

  'recovery.break': [
    'This log has a break at block {height}.',
    'Este log tem uma ruptura no bloco {height}.',
  ],
  'recovery.signed': [
    'Only {participants} signed it, and blocks decided after block {previous} may be lost.',
    'Ela foi assinada apenas por {participants}, e os blocos decididos após o bloco '
      + '{previous} podem ter sido perdidos.',
  ],
  'recovery.removed': ['It removed {removed}.', 'Ela removeu {removed}.'],
  'recovery.confirm': [
    'Confirm it with a company that you trust.',
    'Confirme com uma empresa de sua confiança.',
  ],
  'recovery.show': ['View the block', 'Ver o bloco'],
  'recovery.resumeBlock': [
    'Too few companies were able to vote. To resume voting, a quorum of members signed this '
      + 'block with their identity keys.',
    'Faltavam empresas em condições de votar. Para retomar a votação, um quórum de '
      + 'membros assinou este bloco com suas chaves de identidade.',
  ],
  'recovery.breakBlock': [
    'No quorum voted for this block. These companies signed it with their identity keys to '
      + 'continue after a break. Compare its hash with a source that you trust.',
    'Este bloco não teve quórum. Estas empresas o assinaram com suas chaves de identidade '
      + 'para continuar após uma ruptura. Compare o hash com uma fonte de sua confiança.',
  ],
});
