import { texts } from '../../../shared/texts';

export const t = texts({
  'tab.drivers': ['Drivers', 'Motoristas'],
  'tab.cards': ['Cards', 'Cartões'],
  'tab.plans': ['Plans', 'Planos'],
  'tab.devices': ['MQTT devices', 'Dispositivos MQTT'],
  add: ['Add driver', 'Adicionar motorista'],
  added: ['{name} was added.', 'O cadastro de {name} foi criado.'],
  open: ['View driver', 'Ver motorista'],
  dashboard: ['Go to dashboard', 'Ir para o painel'],
  none: ['No drivers yet', 'Nenhum motorista cadastrado'],
  'none.how': [
    'Your drivers can charge at every company in the network, with the app or a card.',
    'Seus motoristas podem recarregar em todas as empresas da rede, com o aplicativo ou um cartão.',
  ],
  more: [
    '{n|# more driver is|# more drivers are} not listed. Use the search to find them.',
    'Há mais {n|# motorista|# motoristas} fora desta lista. Use a busca.',
  ],
  missing: ['This driver does not exist.', 'Este motorista não existe.'],
  id: ['ID: {id}', 'ID: {id}'],
  name: ['Name', 'Nome'],
  'name.hint': [
    'The name stays with your company. It is never published.',
    'O nome fica só com a sua empresa. Ele nunca é publicado.',
  ],
  rename: ['Rename', 'Renomear'],
  block: ['Block driver', 'Bloquear motorista'],
  'block.means': [
    '{name} will be signed out of the app, and all their cards will be blocked. Existing '
      + 'reservations remain.',
    '{name} perderá o acesso ao aplicativo, e todos os seus cartões serão bloqueados. As '
      + 'reservas existentes continuam valendo.',
  ],
  erase: ['Delete driver', 'Excluir motorista'],
  'erase.means': [
    'This blocks {name} and erases their name, cards and history. Bill their sessions first, '
      + 'because these will no longer name a driver. You cannot undo this.',
    'Isto bloqueia {name} e apaga nome, cartões e histórico. Cobre as sessões antes, pois '
      + 'elas deixarão de indicar o motorista. Não é possível desfazer.',
  ],

  app: ['Driver app', 'Aplicativo'],
  'access.SIGNED_IN': ['Signed in', 'Conectado'],
  'access.INVITED': ['Invited', 'Convite pendente'],
  'access.NONE': ['No access', 'Sem acesso'],
  link: ['Sign-in link', 'Link de acesso'],
  'link.create': ['Create sign-in link', 'Gerar link de acesso'],
  'link.means': [
    'Give the link only to {name}, because it shows their trips and receipts. It replaces any '
      + 'earlier one. Once it is used, the driver’s other phones are signed out.',
    'Entregue o link apenas a {name}, pois ele mostra suas viagens e recibos. Ele substitui os '
      + 'anteriores. Quando for usado, os outros celulares do motorista serão desconectados.',
  ],
  'link.qr': ['QR code of the sign-in link', 'QR code do link de acesso'],
  'link.how': [
    'Let the driver scan this code with their phone, or send them the link. It works once, '
      + 'within 24 hours. Anyone who has it can charge at your expense.',
    'Peça ao motorista que leia este código com o celular ou envie o link. Ele funciona uma '
      + 'vez, em até 24 horas. Quem tiver o link pode recarregar por sua conta.',
  ],
  'link.local': [
    'This link works only on the server itself. For phones, your administrator must set the '
      + 'public address (“page” in tomada.json).',
    'Este link só funciona no próprio servidor. Para celulares, o administrador precisa '
      + 'definir o endereço público (“page” em tomada.json).',
  ],

  'cards.none': ['No cards yet.', 'Nenhum cartão cadastrado.'],
  'card.optional': ['RFID card (optional)', 'Cartão RFID (opcional)'],
  'card.id': ['Card ID', 'ID do cartão'],
  'card.id.hint': [
    'The UID that a reader shows, such as 04:A1:B2:C3.',
    'O UID exibido por um leitor, como 04:A1:B2:C3.',
  ],
  'card.label': ['Label', 'Identificação'],
  'card.label.hint': [
    'Optional, such as the number printed on the card.',
    'Opcional, como o número impresso no cartão.',
  ],
  'card.number': ['Card {n}', 'Cartão {n}'],
  'card.until': ['expires {date}', 'vence em {date}'],
  'card.find': ['Find a card', 'Buscar cartão'],
  'card.add': ['Add card', 'Adicionar cartão'],
  'card.add.means': [
    'The card works at once. Its sessions are listed under this driver.',
    'O cartão passa a funcionar imediatamente. As sessões aparecem no nome deste motorista.',
  ],
  'card.add.nobody': [
    'This card will belong to no driver. To give a driver a card, add it on their page.',
    'Este cartão ficará sem motorista. Para dar um cartão a um motorista, adicione-o na '
      + 'página dele.',
  ],
  'card.blocked': ['Block', 'Bloquear'],
  'card.blocked.means': [
    'Stations will reject {name} until you unblock it.',
    'As estações vão recusar {name} até você desbloqueá-lo.',
  ],
  'card.unblocked': ['Unblock', 'Desbloquear'],
  'card.unblocked.means': ['{name} will work again.', '{name} voltará a funcionar.'],
  import: ['Import', 'Importar'],
  'bulk.blocked': ['Block cards', 'Bloquear cartões'],
  'bulk.blocked.means': [
    'Stations will reject {n|# card|# cards} until you unblock {n|it|them}.',
    'As estações vão recusar {n|# cartão|# cartões} até você {n|desbloqueá-lo|desbloqueá-los}.',
  ],
  'bulk.unblocked': ['Unblock cards', 'Desbloquear cartões'],
  'bulk.unblocked.means': [
    '{n|# card|# cards} will work again.', '{n|# cartão voltará|# cartões voltarão} a funcionar.',
  ],
  'card.removed': ['Remove', 'Remover'],
  'card.removed.means': [
    '{name} will be blocked and removed from the list.',
    '{name} será bloqueado e removido da lista.',
  ],
  'status.VALID': ['Active', 'Ativo'],
  'status.BLOCKED': ['Blocked', 'Bloqueado'],
  'status.EXPIRED': ['Expired', 'Vencido'],

  'devices.hint': [
    'These stations use the MQTT API. Add OCPP stations under Locations.',
    'Estas estações usam a API MQTT. Adicione estações OCPP em Locais.',
  ],
  'devices.none': ['No MQTT stations', 'Nenhuma estação MQTT'],
  'devices.noneWhy': [
    'You need a token only for a device that uses the MQTT API directly.',
    'O token só é necessário para um dispositivo que usa a API MQTT diretamente.',
  ],
  'device.id': ['Device ID', 'ID do dispositivo'],
  'device.id.hint': [
    'Lowercase letters, digits and hyphens.',
    'Letras minúsculas, números e hifens.',
  ],
  'device.sameDriver': [
    'This ID was used before, by the same driver',
    'Este ID já foi usado, pelo mesmo motorista',
  ],
  'device.kind': ['Type', 'Tipo'],
  'device.station': ['Charging station', 'Estação de recarga'],
  'device.car': ['Car (listed under Drivers)', 'Carro (listado em Motoristas)'],
  'device.company': ['Company ID', 'ID da empresa'],
  'device.user': ['User name', 'Usuário'],
  actions: ['Actions', 'Ações'],
  credential: ['Credential', 'Credencial'],
  'credential.SECRET': ['Password', 'Senha'],
  'credential.CERTIFICATE': ['Certificate', 'Certificado'],
  'credential.TOKEN': ['Unused token', 'Token não usado'],
  token: ['Enrollment token', 'Token de cadastro'],
  'token.create': ['Create token', 'Gerar token'],
  'token.means': [
    'The device exchanges the token for its own credentials. Its old credentials then stop '
      + 'working.',
    'O dispositivo troca o token por credenciais próprias. As credenciais antigas deixam de '
      + 'funcionar.',
  ],
  'token.once': [
    'The token is shown only once and is valid for 24 hours.',
    'O token é exibido uma única vez e vale por 24 horas.',
  ],
  'token.qr': ['QR code of the token', 'QR code do token'],
  revoke: ['Revoke', 'Revogar'],
  'revoke.means': [
    '{id} will be disconnected and needs a new token to connect again.',
    '{id} será desconectado e precisará de um novo token para se conectar.',
  ],
});
