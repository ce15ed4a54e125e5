import { texts } from '../shared/texts';

const oneState = [
  '{n|One state hash|# state hashes} on {count} nodes at block {height}',
  '{n|Um só hash|# hashes} de estado em {count} nós no bloco {height}',
] as const;
const sameBill = [
  '{n} at the backend, and {of} on the blockchain',
  '{n} no backend e {of} na blockchain',
] as const;
const stopsConfirmed = [
  '{n} of {of} stops confirmed in {ms}',
  '{n} de {of} paradas confirmadas em {ms}',
] as const;

// A check's keys end with its ID in the results of 'tomada demo --json'. {n} is its measured value,
// and {of} the expected one. The demo's `Prove` calls supply the other values.
export const t = texts({
  checks: ['Checks', 'Verificações'],
  running: ['{passed} passed so far…', '{passed} aprovadas até agora…'],
  passed: ['{passed} of {all} passed', '{passed} de {all} aprovadas'],
  decisions: [
    'Of {n|# timed transaction|# timed transactions}, Paxos decided half within {median} and 95% within {p95}. The target is 2\u00a0s.',
    'De {n|# transação cronometrada|# transações cronometradas}, o Paxos decidiu metade em até {median} e 95% em até {p95}. A meta é de 2\u00a0s.',
  ],
  measured: ['{n} of {of}', '{n} de {of}'],
  'mark.passed': ['Passed', 'Aprovada'],
  'mark.failed': ['Failed', 'Reprovada'],

  'check.discovery': ['The nodes find each other by multicast', 'Os nós se encontram por multicast'],
  'measured.discovery': [
    '{n} of {of} peers found, with no address configured',
    '{n} de {of} pares encontrados, sem endereço configurado',
  ],
  'check.handshake': ['They authenticate each other’s keys', 'Eles autenticam as chaves uns dos outros'],
  'measured.handshake': [
    '{n} of {of} peers authenticated by mutual TLS',
    '{n} de {of} pares autenticados por TLS mútuo',
  ],
  'check.genesis': ['All three sign the same genesis block', 'Os três assinam o mesmo bloco gênese'],
  'measured.genesis': [
    '{n|One network ID|# network IDs} on {count} nodes',
    '{n|Um só ID|# IDs} de rede em {count} nós',
  ],
  'check.stations-online': ['The charging stations connect over MQTT', 'As estações se conectam por MQTT'],
  'measured.stations-online': ['{n} of {of} online at their nodes', '{n} de {of} online em seus nós'],
  'check.route-across-owners': [
    'Alice’s route needs all three companies', 'A rota de Alice passa pelas três empresas',
  ],
  'measured.route-across-owners': ['Stops at {n} of {of} companies', 'Paradas em {n} de {of} empresas'],
  'check.atomic-reservation': [
    'One transaction reserves all her stops', 'Uma transação reserva todas as paradas',
  ],
  'measured.atomic-reservation': [
    'Reserved in {ms}; {n} of {of} confirmations across the nodes',
    'Reservada em {ms}; {n} de {of} confirmações entre os nós',
  ],
  'check.stations-acknowledged': [
    'Each station acknowledges its reservation', 'Cada estação confirma a sua reserva',
  ],
  'measured.stations-acknowledged': ['{n} of {of} stations', '{n} de {of} estações'],
  'check.all-or-nothing-on-refusal': [
    'Bruno loses one stop, and so gets none', 'Bruno perde uma parada e fica sem nenhuma',
  ],
  'measured.all-or-nothing-on-refusal': [
    '{n} of his {count} stops still held',
    '{n} das {count} paradas dele continuam retidas',
  ],
  'check.waiting-list': [
    'A canceled stop goes to the waiting list', 'Uma parada cancelada vai para a fila de espera',
  ],
  'measured.waiting-list': ['Passed on in {n}', 'Repassada em {n}'],
  'check.trip-p95': ['More trips are reserved and timed', 'Outras viagens são reservadas e cronometradas'],
  'measured.trip-p95': ['95% of {count} trips within {n}', '95% de {count} viagens em até {n}'],
  'check.leg-replaced': ['A broken charger is replaced', 'Um carregador com defeito é substituído'],
  'measured.leg-replaced': [
    'Replaced in {n}, with a penalty of {amount}',
    'Substituído em {n}, com multa de {amount}',
  ],
  'check.station-state-over-mqtt': [
    'Chargers report Reserved, then Charging', 'Os carregadores informam Reservado e Carregando',
  ],
  'measured.station-state-over-mqtt': [
    '{n} of {of} chargers reported both over MQTT',
    '{n} de {of} carregadores informaram os dois por MQTT',
  ],
  'check.sessions': ['Alice’s sessions are on the blockchain', 'As recargas de Alice estão na blockchain'],
  'measured.sessions': ['{n} of {of} sessions, with {wh} in all', '{n} de {of} recargas, com {wh} no total'],
  'check.charge-now': ['Bruno charges without a reservation', 'Bruno recarrega sem reserva'],
  'measured.charge-now': ['Started in {n}, and billed at {amount}', 'Iniciada em {n} e cobrada em {amount}'],
  'check.cdrs': ['Each bill is within its reserved price', 'Cada cobrança respeita o preço reservado'],
  'measured.cdrs': [
    '{n} of {of} bills, equal on {count} nodes, total {amount}',
    '{n} de {of} cobranças, iguais em {count} nós, somam {amount}',
  ],
  'check.dispute-decided': ['The third company decides a dispute', 'A terceira empresa decide uma contestação'],
  'measured.dispute-decided': ['{amount} billed, and {due} due', '{amount} cobrados e {due} devidos'],
  'check.settlement-sums-to-zero': ['The netted balances add up to zero', 'Os saldos compensados somam zero'],
  'measured.settlement-sums-to-zero': [
    '{count} balances add up to {amount}',
    '{count} saldos somam {amount}',
  ],
  'check.late-payment': [
    'An overdue payer’s drivers cannot reserve', 'Motoristas de quem está em atraso não reservam',
  ],
  'measured.late-payment': [
    '{n} of {of} requests rejected for that reason',
    '{n} de {of} pedidos recusados por esse motivo',
  ],
  'check.bank-mistakes': ['The payees notice the bank’s mistakes', 'Os credores percebem os erros do banco'],
  'measured.bank-mistakes': [
    '{n} of {of} mistakes found in the bank statements',
    '{n} de {of} erros encontrados nos extratos',
  ],
  'check.payments-confirmed': ['Each payee confirms its payment', 'Cada credor confirma o seu pagamento'],
  'measured.payments-confirmed': ['{n} of {of} payments', '{n} de {of} pagamentos'],
  'check.trip-without-leader': [
    'The leader is killed, and two still reserve', 'O líder cai, e os outros dois ainda reservam',
  ],
  'measured.trip-without-leader': stopsConfirmed,
  'check.leader-caught-up': ['The leader restarts and catches up', 'O líder reinicia e se atualiza'],
  'measured.leader-caught-up': oneState,
  'check.state-roots-equal': ['All companies have the same state', 'Todas as empresas têm o mesmo estado'],
  'measured.state-roots-equal': oneState,
  'check.audit-complete': ['The audit lists every transaction', 'A auditoria lista todas as transações'],
  'measured.audit-complete': [
    '{count} transactions, with {n} missing on any node',
    '{count} transações, com {n} ausentes em algum nó',
  ],
  'check.audit-verified': ['An auditor replays the blockchain offline', 'Um auditor reexecuta a blockchain offline'],
  'measured.audit-verified': [
    '{count} entries replayed, with {n} findings',
    '{count} entradas reexecutadas, com {n} problemas',
  ],
  'check.tampering-detected': [
    'The audit rejects a forged copy of a block', 'A auditoria rejeita uma cópia adulterada de um bloco',
  ],
  'measured.tampering-detected': [
    '{amount} changed to {forged} in block {height}',
    '{amount} alterado para {forged} no bloco {height}',
  ],

  'check.killed-trip-expires': [
    'A trip expires unanswered, and releases its stops', 'Uma viagem expira sem resposta e libera as paradas',
  ],
  'measured.killed-trip-expires': ['{n} of {of} stops released', '{n} de {of} paradas liberadas'],
  'check.trip-without-c': ['Two companies confirm a trip without the third', 'Duas empresas confirmam uma viagem sem a terceira'],
  'measured.trip-without-c': ['Stops at {n} companies', 'Paradas em {n} empresas'],
  'check.caught-up': ['The third restarts and catches up', 'A terceira reinicia e se atualiza'],
  'measured.caught-up': oneState,

  'check.companies-admitted': ['More companies become members', 'Mais empresas se tornam membros'],
  'measured.companies-admitted': ['{n} of {of} members on every node', '{n} de {of} membros em todos os nós'],
  'check.degraded-trip': [
    'As many as may fail are killed, and the rest reserve', 'Cai o máximo de empresas tolerado, e as demais reservam',
  ],
  'measured.degraded-trip': stopsConfirmed,
  'check.degraded-charge': ['They compute the same price for a charge', 'Elas calculam o mesmo preço de uma recarga'],
  'measured.degraded-charge': ['{amount} on {n} of {of} nodes', '{amount} em {n} de {of} nós'],
  'check.degraded-settlement': ['They settle it', 'Elas liquidam esse valor'],
  'measured.degraded-settlement': [
    'Confirmed payments of {amount}: {n}',
    'Pagamentos de {amount} confirmados: {n}',
  ],
  'check.degraded-caught-up': ['After a restart, all have the same state', 'Após reiniciar, todas têm o mesmo estado'],
  'measured.degraded-caught-up': ['{n} of {of} nodes at block {height}', '{n} de {of} nós no bloco {height}'],

  'check.ocpp-sessions': ['One session runs over OCPP 1.6', 'Uma recarga ocorre por OCPP 1.6'],
  'measured.ocpp-sessions': [
    'Sessions reported by the OCPP gateway: {n}',
    'Recargas informadas pelo gateway OCPP: {n}',
  ],
  'check.unknown-card': ['An unknown card is rejected', 'Um cartão desconhecido é recusado'],
  'measured.unknown-card': ['{n} of {of} attempts rejected', '{n} de {of} tentativas recusadas'],
  'check.card-session': ['Davi charges at another company’s station', 'Davi recarrega na estação de outra empresa'],
  'measured.card-session': ['{n} billed at {amount}', '{n} cobrados em {amount}'],
  'check.ocpi-locations': ['A backend publishes its chargers by OCPI', 'Um backend publica seus carregadores por OCPI'],
  'measured.ocpi-locations': [
    '{n} of {of} available at the other backend',
    '{n} de {of} disponíveis no outro backend',
  ],
  'check.ocpi-reservation': ['The backend locks Alice’s charger', 'O backend bloqueia o carregador de Alice'],
  'measured.ocpi-reservation': ['Sessions that used the lock: {n}', 'Recargas que usaram o bloqueio: {n}'],
  'check.ocpi-trip-cdr': ['It bills what the blockchain bills', 'Ele cobra o mesmo que a blockchain'],
  'measured.ocpi-trip-cdr': sameBill,
  'check.ocpi-card-cdr-at-cpo': ['One backend’s card charges at the other', 'O cartão de um backend recarrega no outro'],
  'measured.ocpi-card-cdr-at-cpo': sameBill,
  'check.ocpi-card-cdr-at-emsp': ['The card’s backend receives the same amount', 'O backend do cartão recebe o mesmo valor'],
  'measured.ocpi-card-cdr-at-emsp': sameBill,
  'check.ocpi-no-faults': ['Both backends receive only valid OCPI', 'Os dois backends recebem apenas OCPI válido'],
  'measured.ocpi-no-faults': ['Invalid messages and problems: {n}', 'Mensagens inválidas e problemas: {n}'],
});
