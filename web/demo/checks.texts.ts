import { texts } from '../shared/texts';

// A check's key ends with its ID in the results of 'tomada demo --json'. {n} is its measured value.
export const t = texts({
  checks: ['Checks', 'Verificações'],
  running: ['{passed} passed so far…', '{passed} aprovadas até agora…'],
  passed: ['{passed} of {all} passed', '{passed} de {all} aprovadas'],
  decisions: [
    'Of {n|# timed transaction|# timed transactions}, Paxos decided half within {median} and 95% within {p95}. The target is 2\u00a0s.',
    'De {n|# transação cronometrada|# transações cronometradas}, o Paxos decidiu metade em até {median} e 95% em até {p95}. A meta é de 2\u00a0s.',
  ],
  took: ['Time from the request to its result', 'Tempo do pedido até o resultado'],
  'mark.passed': ['Passed', 'Aprovada'],
  'mark.failed': ['Failed', 'Reprovada'],

  'check.discovery': ['The nodes find each other by multicast', 'Os nós se encontram por multicast'],
  'check.handshake': ['They authenticate each other’s keys', 'Eles autenticam as chaves uns dos outros'],
  'check.genesis': ['All three sign the same genesis block', 'Os três assinam o mesmo bloco gênese'],
  'check.stations-online': ['{n} charging stations connect over MQTT', '{n} estações se conectam por MQTT'],
  'check.route-across-owners': [
    'Alice’s route needs all three companies', 'A rota de Alice passa pelas três empresas',
  ],
  'check.atomic-reservation': [
    'One transaction reserves all her stops', 'Uma transação reserva todas as paradas',
  ],
  'check.stations-acknowledged': [
    'Each station acknowledges its reservation', 'Cada estação confirma a sua reserva',
  ],
  'check.all-or-nothing-on-refusal': [
    'Bruno loses one stop, and so gets none', 'Bruno perde uma parada e fica sem nenhuma',
  ],
  'check.waiting-list': [
    'A canceled stop goes to the waiting list', 'Uma parada cancelada vai para a fila de espera',
  ],
  'check.trip-p95': ['More trips are reserved and timed', 'Outras viagens são reservadas e cronometradas'],
  'check.leg-replaced': ['A broken charger is replaced', 'Um carregador com defeito é substituído'],
  'check.station-state-over-mqtt': [
    'Chargers report Reserved, then Charging', 'Os carregadores informam Reservado e Carregando',
  ],
  'check.sessions': ['Alice’s {n} sessions are on the blockchain', 'As {n} recargas de Alice estão na blockchain'],
  'check.charge-now': ['Bruno charges without a reservation', 'Bruno recarrega sem reserva'],
  'check.cdrs': ['Every node computes the same prices', 'Todos os nós calculam os mesmos preços'],
  'check.dispute-decided': ['The third company decides a dispute', 'A terceira empresa decide uma contestação'],
  'check.settlement-sums-to-zero': ['The netted balances add up to zero', 'Os saldos compensados somam zero'],
  'check.late-payment': [
    'An overdue payer’s drivers cannot reserve', 'Motoristas de quem está em atraso não reservam',
  ],
  'check.bank-mistakes': ['The payees notice the bank’s mistakes', 'Os credores percebem os erros do banco'],
  'check.payments-confirmed': ['Each payee confirms its payment', 'Cada credor confirma o seu pagamento'],
  'check.trip-without-leader': [
    'The leader is killed, and two still reserve', 'O líder cai, e os outros dois ainda reservam',
  ],
  'check.leader-caught-up': ['The leader restarts and catches up', 'O líder reinicia e se atualiza'],
  'check.state-roots-equal': ['All companies have the same state', 'Todas as empresas têm o mesmo estado'],
  'check.audit-complete': ['The audit lists every transaction', 'A auditoria lista todas as transações'],
  'check.audit-verified': ['An auditor replays the blockchain offline', 'Um auditor reexecuta a blockchain offline'],
  'check.tampering-detected': [
    'The audit rejects a forged copy of this block', 'A auditoria rejeita uma cópia adulterada deste bloco',
  ],

  'check.killed-trip-expires': [
    'A company crashes, and all held stops are released', 'Uma empresa cai, e todas as paradas são liberadas',
  ],
  'check.trip-without-c': ['The other two confirm a trip without it', 'As outras duas confirmam uma viagem sem ela'],
  'check.caught-up': ['It restarts and catches up', 'Ela reinicia e se atualiza'],

  'check.companies-admitted': ['The network grows to {n} members', 'A rede cresce para {n} membros'],
  'check.degraded-trip': [
    'As many as may fail are killed, and the rest reserve', 'Cai o máximo de empresas tolerado, e as demais reservam',
  ],
  'check.degraded-charge': ['Those {n} compute the same price for a charge', 'Essas {n} calculam o mesmo preço de uma recarga'],
  'check.degraded-settlement': ['They settle it', 'Elas liquidam esse valor'],
  'check.degraded-caught-up': ['After a restart, all {n} have the same state', 'Após reiniciar, as {n} têm o mesmo estado'],

  'check.ocpp-sessions': ['One session runs over OCPP 1.6', 'Uma recarga ocorre por OCPP 1.6'],
  'check.unknown-card': ['An unknown card is rejected', 'Um cartão desconhecido é recusado'],
  'check.card-session': ['A card charges at another company', 'Um cartão recarrega em outra empresa'],
  'check.ocpi-locations': ['A backend publishes {n} chargers by OCPI', 'Um backend publica {n} carregadores por OCPI'],
  'check.ocpi-reservation': ['The backend locks Alice’s charger', 'O backend bloqueia o carregador de Alice'],
  'check.ocpi-trip-cdr': ['It bills what the blockchain bills', 'Ele cobra o mesmo que a blockchain'],
  'check.ocpi-card-cdr-at-cpo': ['One backend’s card charges at the other', 'O cartão de um backend recarrega no outro'],
  'check.ocpi-card-cdr-at-emsp': ['The card’s backend receives the same amount', 'O backend do cartão recebe o mesmo valor'],
  'check.ocpi-no-faults': ['Both backends receive only valid OCPI', 'Os dois backends recebem apenas OCPI válido'],
});
