// Why a session needs review, by the control API's code.
import { texts } from '../../../shared/texts';

export const t = texts({
  'cause.no-payer': ['No company has authorized this session.', 'Nenhuma empresa autorizou esta sessão.'],
  'cause.energy-in-doubt': ['The energy is in doubt.', 'Há dúvida sobre a energia.'],
  'cause.readings-fall': [
    'The meter readings fall to {energyWh}.',
    'As leituras do medidor caem para {energyWh}.',
  ],
  'cause.time-in-doubt': [
    'The times are in doubt, and the price depends on them.',
    'Há dúvida sobre os horários, e o preço depende deles.',
  ],
  'cause.no-connector-tariff': [
    'Connector {number} had no tariff, so the price comes from another connector.',
    'O conector {number} não tinha tarifa, e o preço vem de outro conector.',
  ],
  'cause.end-in-future': [
    'Its end, {at}, was in the future when it was reported.',
    'O término, {at}, estava no futuro quando foi informado.',
  ],
  'cause.impossible-energy': [
    'The charge point delivers at most {mostWh} in that time, not {energyWh}.',
    'O ponto de recarga fornece no máximo {mostWh} nesse tempo, e não {energyWh}.',
  ],
  'cause.signed-values-fail': [
    'The signed meter values failed their check.',
    'Os valores assinados pelo medidor não passaram na verificação.',
  ],
  'cause.overlaps-session': [
    'It overlaps session {id} at this charge point, so it may be billed already.',
    'O horário coincide com o da sessão {id} neste ponto de recarga. Ela pode já ter sido '
    + 'faturada.',
  ],
  'cause.overlaps-cdr': [
    'It overlaps CDR {id} at this charge point, so it may be billed already.',
    'O horário coincide com o do CDR {id} neste ponto de recarga. A sessão pode já ter sido '
    + 'faturada.',
  ],
  'cause.archive-incomplete': [
    'This node lacks part of the archive, so the session may be billed already.',
    'Falta parte do arquivo histórico neste nó. A sessão pode já ter sido faturada.',
  ],
  'cause.above-backend-total': [
    'The tariff gives {cost}, but the backend’s CDR asks for {limit}.',
    'A tarifa dá {cost}, mas o CDR do backend cobra {limit}.',
  ],
  'cause.above-backend-net-total': [
    'The tariff gives {cost}, but the backend’s CDR asks for {limit} ({total} before taxes).',
    'A tarifa dá {cost}, mas o CDR do backend cobra {limit} ({total} sem impostos).',
  ],
  'cause.fits-later-tariff': [
    'It costs {cost} by the charging station’s clock, but the backend’s total of {total} fits a '
    + 'later tariff better.',
    'Custa {cost} pelo relógio da estação, mas o total do backend, {total}, corresponde melhor a '
    + 'uma tarifa posterior.',
  ],
  'cause.clock-changes-price': [
    'It costs {cost} by the charging station’s clock, but {limit} if it started when it was '
    + 'authorized.',
    'Custa {cost} pelo relógio da estação, mas {limit} se tiver começado no momento da '
    + 'autorização.',
  ],
  'cause.order-changes-price': [
    'The backend sent no total and summed its times. It costs {cost} if the car charged first, but '
    + '{limit} in another order.',
    'O backend não enviou o total e somou os tempos. Custa {cost} se o carro carregou primeiro, mas '
    + '{limit} em outra ordem.',
  ],
  'cause.other-card': [
    'The backend’s CDR and its session name different cards.',
    'O CDR e a sessão do backend indicam cartões diferentes.',
  ],
  'cause.cap-too-low': [
    'It started offline and cost {cost}, but {company} authorized only {limit}.',
    'A sessão começou offline e custou {cost}, mas {company} autorizou apenas {limit}.',
  ],
  'cause.voucher-for-later-tariff': [
    'The tariff at its start gives {limit}, but {company} authorized only a later one, which '
    + 'gives {cost}.',
    'A tarifa do início dá {limit}, mas {company} autorizou apenas uma tarifa posterior, que dá '
    + '{cost}.',
  ],
  'cause.edition-bills-more': [
    'It cost {limit}, but edition {number} of the network rules would bill {cost}.',
    'A sessão custou {limit}, mas a edição {number} das regras da rede cobraria {cost}.',
  ],
  'cause.voucher-expired': [
    'Its authorization expired at {at}. Check whether it has a CDR.',
    'A autorização expirou em {at}. Verifique se a sessão tem um CDR.',
  ],
  'cause.reservation-expired': [
    'Its reservation expired at {at}. Check whether it has a CDR.',
    'A reserva expirou em {at}. Verifique se a sessão tem um CDR.',
  ],
  'cause.ledger-rejected': ['The network rejected it.', 'A rede recusou a sessão.'],
  'cause.too-many-reports': [
    'It was already reported {number} times, which is the limit.',
    'A sessão já foi enviada {number} vezes, que é o limite.',
  ],
  'cause.reserved-elsewhere': [
    'The reservation is for charge point {id}.',
    'A reserva é para o ponto de recarga {id}.',
  ],
  'cause.reservation-unusable': ['Its reservation cannot be used.', 'Não é possível usar a reserva.'],
  'cause.lost-in-restore': [
    'This node lost it in a restore, and {company} has no CDR for it. Unless the station has '
    + 'reported it since, bill it to that company.',
    'Este nó perdeu a sessão em uma restauração, e {company} não tem o CDR. Se a estação não a '
    + 'informou de novo, fature-a para essa empresa.',
  ],
  'cause.may-be-invoiced': [
    'It began before a restore. If an invoice that you sent to a roaming partner lists it, write it off.',
    'A sessão começou antes de uma restauração. Se ela consta em uma fatura já enviada a um parceiro '
    + 'de roaming, dê baixa nela.',
  ],
  'cause.awaits-emsp': ['It waits for the driver’s company.', 'A sessão aguarda a empresa do motorista.'],
  'cause.awaits-acceptance': [
    'It waits for the staff of {company} to accept {cost}.',
    'A sessão aguarda que a equipe de {company} aceite {cost}.',
  ],
  'cause.may-repeat-cdr': [
    'It may be billed already, with CDR {id}.',
    'A sessão pode já ter sido faturada, com o CDR {id}.',
  ],
  'cause.not-accepted': ['{company} did not accept it.', '{company} não aceitou a sessão.'],
  'cause.station-silent': [
    'The charging station has sent no report since {at}.',
    'A estação não envia dados desde {at}.',
  ],
  'cause.awaits-cdr': [
    'The backend has sent no CDR since {at}. Without one, the node bills the last values.',
    'O backend não envia o CDR desde {at}. Sem ele, o nó fatura os últimos valores.',
  ],
  'cause.report-delayed': [
    'It is not on the ledger yet, because {company} or the network is unavailable. The node keeps '
    + 'retrying.',
    'A sessão ainda não foi registrada, porque {company} ou a rede está indisponível. O nó '
    + 'continua tentando.',
  ],
  'cause.billed-at-cap': [
    'It cost {cost}, but {company} limited the payment to {limit}.',
    'A sessão custou {cost}, mas {company} limitou o pagamento a {limit}.',
  ],
  'cause.certain-energy-billed': [
    'Only the certain energy is billed.',
    'Apenas a energia comprovada é faturada.',
  ],
  'cause.credit-too-late': [
    'The backend credited it too late to revoke CDR {id}. Lower that charge to zero, so that '
    + '{company} refunds its driver.',
    'O backend fez o estorno tarde demais para revogar o CDR {id}. Reduza essa cobrança a zero, '
    + 'para que {company} reembolse o motorista.',
  ],
  'cause.late-report': [
    'The charging station reported {energyWh} after staff had closed the session.',
    'A estação informou {energyWh} depois que a equipe fechou a sessão.',
  ],
  'cause.late-cdr-energy': [
    'The backend sent a CDR with {energyWh} after staff had closed the session.',
    'O backend enviou um CDR de {energyWh} depois que a equipe fechou a sessão.',
  ],
  'cause.cdr-after-write-off': [
    'The backend’s CDR came after staff had written the session off.',
    'O CDR do backend chegou depois que a equipe deu baixa na sessão.',
  ],
  'cause.cdr-after-billing': [
    'The backend’s CDR came after staff had billed the session.',
    'O CDR do backend chegou depois que a equipe faturou a sessão.',
  ],
  'cause.cdr-lowered': [
    'The backend lowered its CDR to {total} after staff had closed the session.',
    'O backend reduziu o CDR para {total} depois que a equipe fechou a sessão.',
  ],
  'cause.cdr-reissued': [
    'The backend sent a new CDR after staff had closed the session.',
    'O backend enviou um novo CDR depois que a equipe fechou a sessão.',
  ],
  'cause.overlap-credited': [
    'The backend credited an overlapping CDR after staff had closed the session.',
    'O backend estornou um CDR do mesmo horário depois que a equipe fechou a sessão.',
  ],
});
