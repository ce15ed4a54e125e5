// The glossary on a transaction's page. These texts load with its script.
import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Glossary', 'Glossário'],
  'term.member': ['Member', 'Membro'],
  'meaning.member': [
    'A company that keeps a copy of the ledger and votes on its blocks.',
    'Empresa que mantém uma cópia do livro-razão e vota nos blocos.',
  ],
  'term.quorum': ['Quorum', 'Quórum'],
  'meaning.quorum': [
    'The number of members needed for a decision: about two thirds.',
    'Número de membros necessário para uma decisão: cerca de dois terços.',
  ],
  'term.rules': ['Network rules', 'Regras da rede'],
  'meaning.rules': [
    'The deadlines, limits and penalties that apply to all companies.',
    'Prazos, limites e multas que valem para todas as empresas.',
  ],
  'term.evidence': ['Evidence', 'Prova de irregularidade'],
  'meaning.evidence': [
    'Two conflicting messages signed by the same company.',
    'Duas mensagens conflitantes assinadas pela mesma empresa.',
  ],
  'term.site': ['Location', 'Local'],
  'meaning.site': [
    'An address with one or more charge points.',
    'Endereço com um ou mais pontos de recarga.',
  ],
  'term.point': ['Charge point (EVSE)', 'Ponto de recarga (EVSE)'],
  'meaning.point': [
    'Equipment that charges one car at a time.',
    'Equipamento que carrega um carro por vez.',
  ],
  'term.prices': ['Tariff', 'Tarifa'],
  'meaning.prices': [
    'The prices of energy and time. A reservation keeps the tariff at which it was made.',
    'Preços de energia e de tempo. Uma reserva mantém a tarifa vigente quando foi feita.',
  ],
  'term.trip': ['Trip', 'Viagem'],
  'meaning.trip': [
    'The stops that a driver reserves together. Either all are reserved or none.',
    'Paradas que um motorista reserva em conjunto. Ou todas são reservadas, ou nenhuma.',
  ],
  'term.stop': ['Stop (leg)', 'Parada (leg)'],
  'meaning.stop': [
    'A reservation of one charge point for a period of time.',
    'Reserva de um ponto de recarga por um período.',
  ],
  'term.held': ['Held and confirmed', 'Pré-reserva e confirmação'],
  'meaning.held': [
    'A stop is held until its operator responds. The trip is confirmed when all operators '
      + 'have accepted.',
    'A parada fica pré-reservada até a operadora responder. A viagem é confirmada quando '
      + 'todas as operadoras aceitam.',
  ],
  'term.cap': ['Maximum cost', 'Custo máximo'],
  'meaning.cap': [
    'The most that a stop can cost within its reserved time. It is fixed when the stop is '
      + 'requested.',
    'O máximo que uma parada pode custar no horário reservado. É fixado na solicitação.',
  ],
  'term.waiting': ['Waiting list', 'Lista de espera'],
  'meaning.waiting': [
    'Trips that need a time that is already reserved. Nothing is held for them.',
    'Viagens que precisam de um horário já reservado. Nada fica pré-reservado para elas.',
  ],
  'term.penalty': ['Penalty', 'Multa'],
  'meaning.penalty': [
    'An amount owed by the party that did not honor a reservation.',
    'Valor devido pela parte que não cumpriu uma reserva.',
  ],
  'term.meter': ['Meter reading', 'Leitura do medidor'],
  'meaning.meter': [
    'The energy that a charge point has measured. The charging station signs each reading.',
    'Energia medida por um ponto de recarga. A estação de recarga assina cada leitura.',
  ],
  'term.bill': ['Charge detail record (CDR)', 'Registro de recarga (CDR)'],
  'meaning.bill': [
    'What the driver’s company owes the operator for one session. Every member calculates it.',
    'Quanto a empresa do motorista deve à operadora por uma sessão. Todos os membros '
      + 'fazem o cálculo.',
  ],
  'term.dispute': ['Dispute', 'Contestação'],
  'meaning.dispute': [
    'A claim that a charge is too high. The other company credits it, or the remaining '
      + 'members vote.',
    'Alegação de que uma cobrança é indevida. A outra empresa faz o estorno, ou os demais '
      + 'membros votam.',
  ],
  'term.period': ['Settlement period', 'Período de liquidação'],
  'meaning.period': [
    'A period whose debts are offset against each other, so that few payments remain.',
    'Período cujas dívidas são compensadas entre si, para que restem poucos pagamentos.',
  ],
  'term.payment': ['Payment', 'Pagamento'],
  'meaning.payment': [
    'A bank transfer. The ledger records only that it was sent and received.',
    'Transferência bancária. O livro-razão informa apenas que ela foi enviada e recebida.',
  ],
  'term.limit': ['Credit limit', 'Limite de crédito'],
  'meaning.limit': [
    'The most that one company may owe another. Above it, that company’s reservations are '
      + 'rejected.',
    'O máximo que uma empresa pode dever a outra. Acima dele, suas reservas são recusadas.',
  ],
  'term.transaction': ['Transaction', 'Transação'],
  'meaning.transaction': [
    'A request signed by a company. The ledger records it whether it is accepted or rejected.',
    'Solicitação assinada por uma empresa. Ela fica no livro-razão, seja aceita ou recusada.',
  ],
  'term.block': ['Block', 'Bloco'],
  'meaning.block': [
    'A batch of transactions that the members have agreed on. It is final.',
    'Lote de transações aprovado pelos membros. É definitivo.',
  ],
  'term.index': ['Log index', 'Índice no log'],
  'meaning.index': [
    'The position of an entry in the ledger, starting at 0.',
    'Posição de uma entrada no livro-razão, a partir de 0.',
  ],
  'term.lane': ['Stream and sequence number', 'Fluxo e número sequencial'],
  'meaning.lane': [
    'Each company numbers its transactions in several streams, so that none is applied twice.',
    'Cada empresa numera suas transações em vários fluxos, para que nenhuma seja aplicada '
      + 'duas vezes.',
  ],
  'term.effects': ['Content and effects', 'Conteúdo e efeitos'],
  'meaning.effects': [
    'What the company requested, and what changed as a result.',
    'O que a empresa solicitou e o que mudou como resultado.',
  ],
  'term.receipt': ['Proof of inclusion', 'Prova de inclusão'],
  'meaning.receipt': [
    'A file that proves that an entry is in a checkpoint: a fingerprint of the ledger, signed '
      + 'by a quorum.',
    'Arquivo que comprova que uma entrada faz parte de um checkpoint: um resumo criptográfico '
      + 'do livro-razão, assinado por um quórum.',
  ],
});
