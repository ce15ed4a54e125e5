// The front page, locations, prices, trips, statistics and companies.
import { texts } from '../../../shared/texts';

export const t = texts({
  'overview.title': [
    'One charging network, many companies',
    'Uma rede de recarga, várias empresas',
  ],
  'overview.lead': [
    'Drivers reserve and use the chargers of {n|# company|# independent companies} with one '
      + 'account. Prices, reservations and payments are recorded in a shared ledger that you can '
      + 'verify.',
    'Motoristas reservam e usam os carregadores de {n|# empresa|# empresas independentes} '
      + 'com uma só conta. Preços, reservas e pagamentos ficam em um livro-razão compartilhado '
      + 'que você pode verificar.',
  ],
  'overview.find': ['Find a charger', 'Encontrar carregador'],
  'overview.drive': ['Open the driver app', 'Abrir o app do motorista'],
  'overview.available': ['Available now', 'Disponíveis agora'],
  'overview.ofPoints': [
    'of {n|# charge point|# charge points}',
    'de {n|# ponto de recarga|# pontos de recarga}',
  ],
  'overview.unknown': ['{n} with unknown status', '{n} com status desconhecido'],
  'overview.sessions': [
    '{n|# session|# sessions} in {days} days',
    '{n|# sessão|# sessões} em {days} dias',
  ],
  'overview.fees': ['Other fees may apply', 'Pode haver outras taxas'],
  'overview.year': ['Last 365 days', 'Últimos 365 dias'],
  'overview.latest': ['Recent charging sessions', 'Recargas recentes'],
  'overview.trips': ['Latest trips', 'Últimas viagens'],
  'overview.ledgerNote': [
    'Cars and chargers reach their own company over MQTT or OCPP. The companies then agree '
      + 'on each block by Byzantine Paxos.',
    'Carros e carregadores se conectam à própria empresa por MQTT ou OCPP. As empresas então '
      + 'decidem cada bloco por Paxos bizantino.',
  ],
  'overview.explore': ['Explore the ledger', 'Explorar o livro-razão'],
  'overview.unverified': [
    'The figures above come from this server. Open a location, CDR or transaction to verify '
      + 'it in your browser.',
    'Os números acima vêm deste servidor. Abra um local, CDR ou transação para verificá-lo no '
      + 'seu navegador.',
  ],

  'stations.title': ['Charger map', 'Mapa de carregadores'],
  'stations.some': [
    'Available now at {free} of {n|# location|# locations}',
    'Disponível agora em {free} de {n|# local|# locais}',
  ],
  'stations.count': ['{n|# location|# locations}', '{n|# local|# locais}'],
  'stations.nearest': [
    '{n|# location|# locations}. The list has the {shown} nearest to the center of the map.',
    '{n|# local|# locais}. A lista traz os {shown} mais próximos do centro do mapa.',
  ],
  'stations.nothing': ['No locations match these filters', 'Nenhum local corresponde aos filtros'],
  'stations.empty': ['No locations yet', 'Ainda não há locais'],
  'stations.place': ['Name or city', 'Nome ou cidade'],
  'stations.plug': ['Connector', 'Conector'],
  'stations.power': ['Power', 'Potência'],
  'stations.kw': ['{kw} kW or more', '{kw} kW ou mais'],
  'stations.freeNow': ['Available now', 'Disponível agora'],
  'stations.map': ['Map of locations', 'Mapa dos locais'],
  'stations.group': [
    '{n|# location|# locations}, {free} available. Zoom in',
    '{n|# local|# locais}, {free|# disponível|# disponíveis}. Aproximar',
  ],
  'stations.list': ['Locations', 'Locais'],
  'stations.points': ['{free} of {n} available', '{free} de {n} {free|disponível|disponíveis}'],
  'stations.more': ['Show {n} more', 'Mostrar mais {n}'],

  'site.points': ['Charge points', 'Pontos de recarga'],
  'site.company': ['Operated by', 'Operado por'],
  'site.navigate': ['Navigate', 'Como chegar'],
  'site.hours': ['Opening hours', 'Horário de funcionamento'],
  'site.always': ['Open 24 hours', 'Aberto 24 horas'],
  'site.closed': ['Closed', 'Fechado'],
  'site.hoursZone': ['Local time ({zone})', 'Horário local ({zone})'],
  'site.opened': ['Extra opening hours', 'Abertura extra'],
  'site.shut': ['Temporarily closed', 'Fechado temporariamente'],
  'site.noHours': [
    'Opening hours could not be loaded.',
    'Não foi possível carregar o horário de funcionamento.',
  ],
  'site.upTo': ['{plug}, up to {power}', '{plug}, até {power}'],
  'site.noPrices': ['No tariff is published.', 'Nenhuma tarifa publicada.'],
  'fresh.STATION': ['Reported by the charging station', 'Informado pela estação de recarga'],
  'fresh.OWNER': ['Reported by the operator', 'Informado pela operadora'],
  'fresh.BOOKING': [
    'A reservation has started or starts soon',
    'Uma reserva já começou ou começa em breve',
  ],
  'fresh.SESSION': ['A car is charging', 'Há um carro carregando'],
  'fresh.NOBODY': ['No status has been reported', 'Nenhum status foi informado'],
  'fresh.OFFLINE': ['The charging station is offline', 'A estação de recarga está offline'],
  'fresh.SILENCE': [
    'No recent status from the station or its operator',
    'Sem status recente da estação ou da operadora',
  ],
  'fresh.EXPIRED': ['The last status is out of date', 'O último status está desatualizado'],

  'price.title': ['Prices', 'Preços'],
  'price.first': [
    'The list has only the first {n} tariffs. Open a location to see its prices.',
    'A lista mostra apenas as primeiras {n} tarifas. Abra um local para ver os preços dele.',
  ],
  'price.lead': [
    'The current tariffs of all companies. Select a price to see every fee.',
    'As tarifas atuais de todas as empresas. Selecione um preço para ver todas as taxas.',
  ],
  'price.perKwh': ['Price per kWh', 'Preço por kWh'],
  'price.tariff': ['Tariff', 'Tarifa'],
  'price.details': ['All prices and fees', 'Todos os preços e taxas'],
  'price.none': ['No tariffs yet', 'Ainda não há tarifas'],
  'price.more': ['and {n} more', 'e mais {n}'],
  'price.ENERGY': ['{amount} per kWh', '{amount} por kWh'],
  'price.TIME': ['{amount} per hour', '{amount} por hora'],
  'price.FLAT': ['{amount} per session', '{amount} por sessão'],
  'price.typical': ['Example costs at {power}', 'Exemplos de custo a {power}'],
  'price.charge': ['{energy} in {minutes} min', '{energy} em {minutes} min'],

  'trips.lead': [
    'A trip reserves all its charging stops at once, even across companies. Drivers stay '
      + 'anonymous.',
    'Uma viagem reserva todas as paradas de recarga de uma vez, mesmo em empresas diferentes. '
      + 'Os motoristas não são identificados.',
  ],
  'trip.title': ['Trip', 'Viagem'],
  'trip.adHoc': ['Ad hoc session', 'Recarga avulsa'],
  'trip.served': [
    'The time later became free, and the trip got it from the waiting list.',
    'Depois, o horário ficou livre, e a viagem o recebeu pela lista de espera.',
  ],
  'trip.replaces': ['Replaces the trip', 'Substitui a viagem'],
  'trip.replacedBy': ['Replaced by the trip', 'Substituída pela viagem'],
  'trip.home': ['Driver’s company', 'Empresa do motorista'],
  'trip.state': ['Status', 'Status'],
  'trip.proposed': ['Requested', 'Solicitada em'],
  'trip.decideBy': ['Confirmation deadline', 'Prazo de confirmação'],
  'trip.window': ['Time', 'Horário'],
  'trip.timeline': ['Timeline', 'Linha do tempo'],
  'trip.movedFrom': ['Moved from', 'Transferida do ponto'],
  'trip.evse': ['Charge point', 'Ponto de recarga'],
  'trip.energy': ['Energy', 'Energia'],
  'trip.cap': ['Maximum cost', 'Custo máximo'],
  'trip.session': ['Session', 'Sessão'],
  'trip.cdr': ['CDR', 'CDR'],
  'trip.leg': ['Stop {number}', 'Parada {number}'],
  'trip.map': ['Map of the stops', 'Mapa das paradas'],
  'trip.steps': ['Steps', 'Etapas'],
  'trip.stepsNote': [
    'A car or the driver app requests a trip from its own company over MQTT. Each step is a '
      + 'transaction that the companies decided by Byzantine Paxos.',
    'O carro ou o app do motorista solicita a viagem à própria empresa por MQTT. Cada etapa '
      + 'é uma transação que as empresas decidiram por Paxos bizantino.',
  ],
  'trip.omitted': [
    'Show {n|# more step|# more steps}',
    'Mostrar mais {n|# etapa|# etapas}',
  ],
  'trip.total': ['Sessions and no-show fees', 'Recargas e taxas de não comparecimento'],
  'trip.notCompleted': ['Not completed', 'Não concluída'],

  'numbers.days': ['Last {n} days', 'Últimos {n} dias'],
  'numbers.span': ['Time range', 'Intervalo'],
  'numbers.none': ['No data for this period', 'Sem dados neste período'],
  'numbers.from': [
    'This server’s statistics start at block {height}.',
    'As estatísticas deste servidor começam no bloco {height}.',
  ],
  'numbers.scope': [
    'These figures cover roaming and reserved sessions. Sessions without a reservation at the '
      + 'driver’s own company are not public.',
    'Estes números incluem as sessões em roaming e as com reserva. Sessões sem reserva na '
      + 'própria empresa do motorista não são públicas.',
  ],
  'numbers.nettingNone': [
    'No debts offset each other, so the payments add up to the full {owed}.',
    'Não houve dívidas a compensar entre si, por isso os pagamentos somam o total de {owed}.',
  ],
  'numbers.energy': ['Energy delivered', 'Energia fornecida'],
  'numbers.sessions': ['{n|# session|# sessions}', '{n|# sessão|# sessões}'],
  'numbers.revenue': ['Amount billed', 'Valor faturado'],
  'numbers.revenueNote': [
    'With fees and penalties, after credits', 'Com taxas e multas, descontados os estornos',
  ],
  'numbers.incomplete': [
    'Incomplete: this server lacks charges from before {time}',
    'Incompleto: este servidor não tem todas as cobranças anteriores a {time}',
  ],
  'numbers.roaming': ['Roaming', 'Roaming'],
  'numbers.roamingNote': [
    'of this energy went to other companies’ drivers',
    'desta energia foi para motoristas de outras empresas',
  ],
  'numbers.use': ['Utilization', 'Utilização'],
  'numbers.useNote': ['of charge point time', 'do tempo dos pontos de recarga'],
  'numbers.trips': ['Trips confirmed', 'Viagens confirmadas'],
  'numbers.tripsNote': [
    '{asked|# request|# requests}, {waited} waitlisted',
    '{asked|# solicitação|# solicitações}, {waited} na lista de espera',
  ],
  'numbers.unused': ['No-shows', 'Não comparecimentos'],
  'numbers.unusedNote': [
    '{broken|# reservation|# reservations} not honored by an operator',
    '{broken|# reserva não cumprida|# reservas não cumpridas} por operadoras',
  ],
  'numbers.byDay': ['Energy per day', 'Energia por dia'],
  'numbers.useByDay': ['Utilization per day', 'Utilização por dia'],
  'numbers.revenueByDay': [
    'Amount billed per day ({currency})',
    'Valor faturado por dia ({currency})',
  ],
  'numbers.unusedByDay': ['Failed reservations per day', 'Reservas não concluídas por dia'],
  'numbers.broken': ['Not honored by the operator', 'Não cumpridas pela operadora'],
  'numbers.waitingByDay': ['Waiting list per day', 'Lista de espera por dia'],
  'numbers.waited': ['Joined the list', 'Entraram na lista'],
  'numbers.served': ['Got their stops', 'Atendidas'],
  'numbers.own': ['Own drivers (reserved)', 'Motoristas próprios (com reserva)'],
  'numbers.others': ['Roaming drivers', 'Motoristas em roaming'],
  'numbers.refusals': ['Rejected reservations', 'Reservas recusadas'],
  'numbers.cause': ['Reason', 'Motivo'],
  'numbers.count': ['Count', 'Quantidade'],
  'numbers.uptime': ['Uptime in the last 365 days', 'Disponibilidade nos últimos 365 dias'],
  'numbers.up': ['Uptime', 'Disponibilidade'],
  'numbers.below': ['Charge points below target', 'Pontos abaixo da meta'],
  'numbers.uptimeNote': [
    'A charge point counts as down while it is offline, faulty or out of service. The mark '
      + 'shows a target of more than 97%, taken from the US standard for publicly funded chargers '
      + '(23 CFR 680.116).',
    'Um ponto de recarga conta como indisponível enquanto está offline, com defeito ou '
      + 'fora de serviço. A marca indica a meta de mais de 97%, tirada da norma dos EUA para '
      + 'carregadores com financiamento público (23 CFR 680.116).',
  ],
  'numbers.netting': [
    'Savings from netting ({currency})',
    'Economia com a compensação ({currency})',
  ],
  'numbers.nettingSum': [
    'Netting reduced {debts|# debt|# debts} of {owed} in total to {payments|# payment|# '
      + 'payments} of {paid} in total, which is {saved} less.',
    'A compensação reduziu {debts|# dívida|# dívidas}, no total de {owed}, a {payments|# '
      + 'pagamento|# pagamentos}, no total de {paid}: {saved} a menos.',
  ],
  'numbers.owed': ['Owed before netting', 'Devido antes da compensação'],
  'numbers.paid': ['Due after netting', 'Devido após a compensação'],
  'numbers.saved': ['Offset', 'Compensado'],
  'numbers.downloads': ['Download the data', 'Baixar os dados'],
  'numbers.daily': ['Daily totals', 'Totais diários'],
  'numbers.transactions': ['All transactions', 'Todas as transações'],
  'numbers.units': [
    'In the CSV of daily totals, the “amount” column has money as a decimal. All other '
      + 'amounts are in the currency’s smallest unit, such as cents.',
    'No CSV de totais diários, a coluna “amount” traz os valores com casas decimais. Os '
      + 'demais valores estão na menor unidade da moeda, como centavos.',
  ],

  'company.member': ['Member', 'Membro'],
  'company.left': ['Former member', 'Ex-membro'],
  'company.faulty': ['Misconduct proven', 'Irregularidade comprovada'],
  'company.keys': ['ID and public keys', 'ID e chaves públicas'],
  'company.identityKey': ['Identity key', 'Chave de identidade'],
  'company.votingKey': ['Voting key', 'Chave de votação'],
  'company.tlsKeyHash': ['TLS key hash', 'Hash da chave TLS'],
  'company.locations': ['Locations', 'Locais'],
  'company.evses': ['Charge points', 'Pontos de recarga'],
  'company.accepted': ['Reservations accepted', 'Reservas aceitas'],
  'company.failedDisputes': ['Disputes lost or withdrawn', 'Contestações perdidas ou retiradas'],
  'company.refused': ['Reservations rejected', 'Reservas recusadas'],
  'company.acceptance': ['Acceptance rate', 'Taxa de aceitação'],
  'company.kept': ['Reservations honored', 'Reservas cumpridas'],
  'company.noShow': ['No-show rate of its drivers', 'Não comparecimento dos seus motoristas'],
  'company.lead': [
    'The companies that run the network. Rates cover the last 30 days.',
    'As empresas que mantêm a rede. As taxas se referem aos últimos 30 dias.',
  ],
  'company.page': ['Company’s explorer', 'Explorador da empresa'],
});
