import { texts } from '../../../shared/texts';

export const t = texts({
  back: ['Back', 'Voltar'],
  save: ['Save', 'Salvar'],
  remove: ['Remove', 'Remover'],
  optional: ['Optional', 'Opcional'],
  dashboard: ['Go to dashboard', 'Ir para o painel'],
  import: ['Import a file', 'Importar arquivo'],
  tariff: ['Tariff', 'Tarifa'],
  readOnly: [
    'Your role does not allow changes here. Ask an administrator for access.',
    'Seu perfil não permite alterações aqui. Peça acesso a um administrador.',
  ],

  checklist: ['Get ready for your first charge', 'Prepare sua primeira recarga'],
  'checklist.progress': ['{done} of {total} done', '{done} de {total} concluídas'],
  'checklist.hide': ['Hide checklist', 'Ocultar lista'],
  'checklist.optional': ['Optional:', 'Opcional:'],
  'checklist.map': ['Add the streets and roads of your region', 'Adicione as ruas e estradas da sua região'],
  'checklist.done': ['Done', 'Concluída'],
  'step.location': ['Add a location', 'Cadastre um local'],
  'step.location.how': [
    'Enter the address where drivers will charge, and mark it on the map.',
    'Informe o endereço onde os motoristas vão recarregar e marque-o no mapa.',
  ],
  'step.location.go': ['Add location', 'Adicionar local'],
  'step.tariff': ['Set your prices', 'Defina seus preços'],
  'step.tariff.how': [
    'Create a tariff with a price per kWh and any fees.',
    'Crie uma tarifa com o preço por kWh e eventuais taxas.',
  ],
  'step.tariff.go': ['Add tariff', 'Adicionar tarifa'],
  'step.charger': ['Add a charging station', 'Cadastre uma estação de recarga'],
  'step.charger.how': [
    'Any station with OCPP 1.6-J or 2.0.1 can connect. You get its server URL and password.',
    'Qualquer estação com OCPP 1.6-J ou 2.0.1 pode se conectar. Você recebe a URL e a senha.',
  ],
  'step.charger.go': ['Add charging station', 'Adicionar estação'],
  'step.connect': ['Connect the station', 'Conecte a estação'],
  'step.connect.how': [
    'Enter the server URL and password in the station’s own settings.',
    'Informe a URL do servidor e a senha nas configurações da própria estação.',
  ],
  'step.connect.go': ['View locations', 'Ver locais'],
  'step.driver': ['Add a driver', 'Cadastre um motorista'],
  'step.driver.how': [
    'The driver gets a QR code for the app and, if you like, an RFID card.',
    'O motorista recebe um QR code para o aplicativo e, se você quiser, um cartão RFID.',
  ],
  'step.driver.go': ['Add driver', 'Adicionar motorista'],
  'step.charge': ['Charge a car', 'Faça a primeira recarga'],
  'step.charge.how': [
    'Tap the card at the station, or press Start in the driver app. The session is billed '
      + 'when it ends. Put imported charge points into service first.',
    'Aproxime o cartão da estação ou toque em Iniciar no aplicativo. A sessão é cobrada ao '
      + 'terminar. Antes, coloque em serviço os pontos importados.',
  ],
  'step.charge.go': ['View sessions', 'Ver sessões'],

  location: ['Location', 'Local'],
  'location.add': ['Add location', 'Adicionar local'],
  'location.edit': ['Edit location', 'Editar local'],
  'location.save': ['Save location', 'Salvar local'],
  'location.missing': ['This location does not exist.', 'Este local não existe.'],
  'location.details': ['Details', 'Dados do local'],
  'location.name': ['Name', 'Nome'],
  'location.public': [
    'The name and address are public. Drivers of every company see them.',
    'O nome e o endereço são públicos. Motoristas de todas as empresas podem vê-los.',
  ],
  'location.address': ['Street address', 'Endereço'],
  'location.city': ['City', 'Cidade'],
  'location.zone': ['Time zone', 'Fuso horário'],
  'location.zone.hint': [
    'Opening hours and time-of-day prices use it.',
    'Vale para o horário de funcionamento e para os preços por horário.',
  ],
  'location.position': ['Position', 'Posição'],
  'location.search': ['Find a place', 'Buscar um lugar'],
  'location.map': ['Map for choosing the position', 'Mapa para escolher a posição'],
  'location.coordinates': ['Coordinates', 'Coordenadas'],
  'location.coordinates.hint': [
    'Click the map, or enter the latitude and longitude.',
    'Clique no mapa ou informe a latitude e a longitude.',
  ],
  hours: ['Opening hours', 'Horário de funcionamento'],
  'hours.always': ['Open 24 hours, every day', 'Aberto 24 horas, todos os dias'],
  'hours.how': [
    'Example: 08:00-12:00, 14:00-20:00. Leave a day empty if the location is closed.',
    'Exemplo: 08:00-12:00, 14:00-20:00. Deixe o dia em branco se o local estiver fechado.',
  ],
  'hours.closed': ['Closed', 'Fechado'],
  'hours.invalid': [
    'Check the marked day. Each range must end after it starts, at 24:00 at the latest.',
    'Confira o dia marcado. Cada intervalo deve terminar depois do início, no máximo às 24:00.',
  ],

  charger: ['Charging station', 'Estação de recarga'],
  'charger.add': ['Add charging station', 'Adicionar estação'],
  'charger.needsLocation': ['Add a location first', 'Cadastre um local primeiro'],
  'charger.needsTariff': ['Add a tariff first', 'Cadastre uma tarifa primeiro'],
  'charger.identity': ['OCPP identity', 'Identificação OCPP'],
  'charger.identity.hint': [
    'The charge point ID in the station’s settings. It is often the serial number.',
    'O Charge Point ID nas configurações da estação. Costuma ser o número de série.',
  ],
  'charger.taken': [
    'Another station has this identity or a very similar one. Enter a different one.',
    'Outra estação já tem esta identificação ou uma muito parecida. Informe outra.',
  ],
  'charger.opens': [
    'Put the charge points into service, so that drivers can use and reserve them',
    'Colocar os pontos em serviço, para que os motoristas possam usá-los e reservá-los',
  ],
  'charger.added': ['{name} was added.', 'A estação {name} foi adicionada.'],
  'charger.notOpen': [
    'The charge points are not in service yet. Put them into service on the location’s page.',
    'Os pontos ainda não estão em serviço. Coloque-os em serviço na página do local.',
  ],
  'charger.open': ['View charge point', 'Ver ponto de recarga'],
  points: ['Charge points', 'Pontos de recarga'],
  'points.hint': [
    'Add one for each car that can charge at the same time. If two OCPP connectors share a '
      + 'charge point, enter both numbers: 1,2.',
    'Adicione um para cada carro que pode recarregar ao mesmo tempo. Se dois conectores OCPP '
      + 'dividem um ponto, informe os dois números: 1,2.',
  ],
  'points.duplicate': [
    'Each connector number and each published charge point can be used only once.',
    'Cada número de conector e cada ponto publicado só pode ser usado uma vez.',
  ],
  point: ['Charge point {n}', 'Ponto de recarga {n}'],
  'point.add': ['Add charge point', 'Adicionar ponto'],
  'point.edit': ['Edit charge point', 'Editar ponto de recarga'],
  'point.which': ['New or published', 'Novo ou já publicado'],
  'point.which.hint': [
    'Choose a published charge point, such as an imported one, to move it to this station.',
    'Escolha um ponto já publicado, como um importado, para vinculá-lo a esta estação.',
  ],
  'point.new': ['New charge point', 'Novo ponto de recarga'],
  'point.numbers': ['OCPP connector', 'Conector OCPP'],
  'point.label': ['Printed number', 'Número impresso'],
  'point.tariff.hint': [
    'Existing reservations keep their prices.',
    'As reservas existentes mantêm seus preços.',
  ],
  'connector.type': ['Connector type', 'Tipo de conector'],
  'connector.current': ['Current', 'Corrente'],
  'connector.power': ['Power (kW)', 'Potência (kW)'],
  'connector.tariff': [
    'This connector keeps its own tariff, {name}.',
    'Este conector mantém a própria tarifa, {name}.',
  ],
  'current.DC': ['DC', 'CC'],
  'current.AC_3_PHASE': ['AC, three-phase', 'CA trifásica'],
  'current.AC_1_PHASE': ['AC, single-phase', 'CA monofásica'],

  gateway: ['OCPP gateway', 'Gateway OCPP'],
  'gateway.off': [
    'Stations connect to this port of your server. It opens when you add the station.',
    'As estações se conectam a esta porta do seu servidor. Ela é aberta ao adicionar a estação.',
  ],
  'gateway.on': ['The OCPP gateway uses {listen}.', 'O gateway OCPP usa {listen}.'],
  'gateway.separate': [
    'No OCPP gateway listens on {listen} on this server. Stations can connect only if it runs'
      + ' elsewhere.',
    'Nenhum gateway OCPP atende em {listen} neste servidor. As estações só se conectam se ele'
      + ' rodar em outra máquina.',
  ],
  'gateway.reach': ['Accept connections from', 'Aceitar conexões de'],
  'gateway.network': [
    'Any network of this server (unencrypted)',
    'Qualquer rede deste servidor (sem criptografia)',
  ],
  'gateway.local': ['This server only (reverse proxy)', 'Somente este servidor (proxy reverso)'],
  'gateway.port': ['Port', 'Porta'],
  'gateway.move': ['Change address', 'Alterar endereço'],
  'gateway.start': ['Start gateway here', 'Iniciar o gateway aqui'],
  'gateway.move.means': [
    'The gateway will listen on this address. Stations that use another one stay offline '
      + 'until you update their server URL.',
    'O gateway passa a atender neste endereço. Estações que usam outro ficam offline até você'
      + ' atualizar a URL do servidor nelas.',
  ],

  access: ['Connection settings', 'Dados de conexão'],
  'access.how': [
    'Enter these values in the station’s settings. Switch off its free charging and its local'
      + ' card list.',
    'Informe estes dados nas configurações da estação. Desative nela a recarga gratuita e a '
      + 'lista local de cartões.',
  ],
  'access.url': ['Server URL', 'URL do servidor'],
  'access.user': ['Identity and user name', 'Identificação e usuário'],
  'access.password': ['Password', 'Senha'],
  'access.protocol': ['Protocol', 'Protocolo'],
  'access.status': ['Status', 'Status'],
  'access.connected': ['Connected', 'Conectada'],
  'access.waiting': ['Waiting for the station…', 'Aguardando a estação…'],
  'access.once': [
    'The password is shown only once. If you lose it, create a new one on a charge point’s page.',
    'A senha é exibida uma única vez. Se você a perder, gere outra na página do ponto.',
  ],
  'access.simulate': ['Try it without hardware', 'Testar sem equipamento'],
  'access.simulate.station': [
    'To simulate the station, run this on the server, and leave it running:',
    'Para simular a estação, execute isto no servidor e deixe rodando:',
  ],
  'access.simulate.car': [
    'Then charge a car in a second terminal. Replace CARD with the ID of a driver’s card:',
    'Depois, carregue um carro em outro terminal. Troque CARD pelo ID do cartão de um motorista:',
  ],
  'access.command': ['Command', 'Comando'],
  'access.plain': [
    'A ws:// connection is not encrypted. Use a private network, or set up TLS.',
    'Uma conexão ws:// não é criptografada. Use uma rede privada ou configure TLS.',
  ],
  password: ['Create new password', 'Gerar nova senha'],
  'password.means': [
    '{name} will be offline until you enter the new password in its settings.',
    'A estação {name} ficará offline até você informar a nova senha nas configurações dela.',
  ],
});
