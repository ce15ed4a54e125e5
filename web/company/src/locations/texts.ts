import { texts } from '../../../shared/texts';

export const t = texts({
  locations: ['Locations', 'Locais'],
  location: ['Location', 'Local'],
  evses: ['Charge points', 'Pontos de recarga'],
  evse: ['Charge point', 'Ponto de recarga'],
  reports: ['Fault reports', 'Relatos de falha'],
  views: ['Views', 'Visualizações'],
  partial: [
    'The map and the list show only {n|# location|# locations}. Search or filter to find others.',
    'O mapa e a lista mostram apenas {n|# local|# locais}. Use a busca ou o filtro para encontrar outros.',
  ],
  'partial.first': ['First locations', 'Primeiros locais'],
  'partial.next': ['More locations', 'Mais locais'],
  summary: [
    '{locations|# location|# locations}, {evses|# charge point|# charge points}',
    '{locations|# local|# locais}, {evses|# ponto de recarga|# pontos de recarga}',
  ],
  addLocation: ['Add location', 'Adicionar local'],
  addCharger: ['Add charging station', 'Adicionar estação de recarga'],
  import: ['Import', 'Importar'],
  edit: ['Edit', 'Editar'],
  empty: ['No locations yet', 'Nenhum local cadastrado'],
  'empty.text': [
    'Add your first location, or import your locations from a spreadsheet or an OCPI feed.',
    'Adicione seu primeiro local ou importe seus locais de uma planilha ou de um feed OCPI.',
  ],
  noEvses: ['No charge points', 'Sem pontos de recarga'],
  'noEvses.text': [
    'Add a charging station so that drivers can charge here.',
    'Adicione uma estação de recarga para que os motoristas possam carregar aqui.',
  ],
  notFound: ['Not found', 'Não encontrado'],
  'notFound.text': [
    'Your company has no record with the ID {id}. It may have been removed.',
    'Sua empresa não tem um registro com o ID {id}. Ele pode ter sido removido.',
  ],
  map: ['Map of your locations', 'Mapa dos seus locais'],
  'map.group': [
    '{n|# location|# locations}, {bad} with problems', '{n|# local|# locais}, {bad} com problemas',
  ],
  city: ['City', 'Cidade'],
  status: ['Status', 'Status'],
  all: ['All', 'Todos'],
  working: ['Working', 'Operando'],
  available: ['Available', 'Disponíveis'],
  ofAll: ['{n} of {all}', '{n} de {all}'],
  availableOf: ['{n} of {all} available', 'disponíveis: {n} de {all}'],
  uptime: ['Uptime, 30 days', 'Disponibilidade, 30 dias'],
  'uptime.incomplete': [
    'The uptime is incomplete. Outages before the restore of {time} may be missing.',
    'A disponibilidade está incompleta. Podem faltar as falhas anteriores à restauração de {time}.',
  ],
  connectors: ['Connectors', 'Conectores'],
  reservations: ['Reservations', 'Reservas'],
  'reservations.none': ['No upcoming reservations.', 'Nenhuma reserva futura.'],
  upcoming: ['{n|# upcoming|# upcoming}', '{n|# futura|# futuras}'],
  noShow: ['Mark as no-show', 'Marcar não comparecimento'],
  'noShow.meaning': [
    'This ends the reservation and frees the charge point. The driver’s company owes the no-show '
      + 'fee, if your tariff has one.',
    'A reserva é encerrada e o ponto de recarga é liberado. A empresa do motorista paga a taxa de '
      + 'não comparecimento, se a sua tarifa tiver uma.',
  ],
  labels: ['QR labels', 'Etiquetas QR'],
  label: ['QR label', 'Etiqueta QR'],
  print: ['Print', 'Imprimir'],
  'label.scan': ['Scan to charge', 'Escaneie para carregar'],
  'label.code': ['QR code of {name}', 'Código QR de {name}'],
  'label.local': [
    'These codes point to {page}, which drivers’ phones cannot reach. Set “page” in tomada.json to '
      + 'your public address before you print them.',
    'Estes códigos apontam para {page}, que os celulares dos motoristas não conseguem acessar. '
      + 'Informe seu endereço público em “page”, no tomada.json, antes de imprimir.',
  ],
});
