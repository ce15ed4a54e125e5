import { texts } from '../../shared/texts';

export const t = texts({
  title: ['Account', 'Conta'],
  customer: ['Customer of {company}', 'Cliente de {company}'],
  receipts: ['Receipts and monthly totals', 'Recibos e totais mensais'],
  support: ['Help and support', 'Ajuda e suporte'],
  'support.how': [
    'For questions about a charge, a bill or a card, contact {company}.',
    'Para dúvidas sobre recargas, cobranças ou cartões, fale com {company}.',
  ],
  reports: ['Problems you reported', 'Problemas que você relatou'],
  'report.open': ['Open', 'Em aberto'],
  'report.resolved': ['Resolved', 'Resolvido'],
  network: ['About the charging network', 'Sobre a rede de recarga'],
  signOut: ['Sign out', 'Sair da conta'],
  'signOut.how': [
    'Your reservations are not canceled, and a running charge continues. To sign in again, you need a code from another device or a new link from {company}.',
    'Suas reservas não são canceladas e uma recarga em andamento continua. Para entrar de novo, você precisará de um código de outro aparelho ou de um novo link de {company}.',
  ],

  cards: ['Charging cards', 'Cartões de recarga'],
  'cards.none': [
    'You have no card. You can start every charge in this app, or ask {company} for one.',
    'Você não tem cartão. Inicie suas recargas pelo app ou peça um cartão a {company}.',
  ],
  VALID: ['Active', 'Ativo'],
  BLOCKED: ['Blocked', 'Bloqueado'],
  EXPIRED: ['Expired', 'Vencido'],
  'card.until': ['Valid until {day}', 'Válido até {day}'],
  'card.block': ['Block card', 'Bloquear cartão'],
  'card.blockNamed': ['Block card {name}', 'Bloquear cartão {name}'],
  'card.blockHow': [
    'Block a card that is lost or stolen. This also stops any charge that was started with it. A charger that is offline may accept it until it reconnects. Only {company} can unblock it.',
    'Bloqueie um cartão perdido ou roubado. Isso também encerra as recargas iniciadas com ele. Um carregador sem conexão pode aceitá-lo até se reconectar. Só {company} pode desbloqueá-lo.',
  ],

  push: ['Notifications', 'Notificações'],
  'push.what': [
    'Get a notification if you lose a reserved stop, get a spot from a waiting list, or finish charging.',
    'Receba um aviso ao perder uma parada reservada, conseguir uma vaga na lista de espera ou concluir uma recarga.',
  ],
  'push.on': ['On', 'Ativadas'],
  'push.enable': ['Turn on notifications', 'Ativar notificações'],
  'push.disable': ['Turn off notifications', 'Desativar notificações'],
  'push.install': [
    'On an iPhone, notifications need iOS 16.4 or later and the app on your Home Screen.',
    'No iPhone, as notificações exigem o iOS 16.4 ou posterior e o app na Tela de Início.',
  ],
  'push.unsupported': [
    'This browser does not support notifications.',
    'Este navegador não aceita notificações.',
  ],
  'push.denied': [
    'Notifications are blocked. Allow them in your browser or phone settings, then try again.',
    'As notificações estão bloqueadas. Permita-as nos ajustes do navegador ou do celular e tente de novo.',
  ],
  'push.failed': [
    'Your browser could not reach its notification service. Try again later.',
    'Seu navegador não conseguiu acessar o serviço de notificações. Tente mais tarde.',
  ],

  devices: ['Your devices', 'Seus aparelhos'],
  'devices.how': [
    'Use the same account on another phone or in the installed app.',
    'Use a mesma conta em outro celular ou no app instalado.',
  ],
  'devices.ios': [
    'To install the app, tap Share in Safari, then Add to Home Screen. If the app asks you to sign in, get a code with Add a device.',
    'Para instalar o app, toque em Compartilhar no Safari e em Adicionar à Tela de Início. Se o app pedir para entrar, gere um código em Adicionar aparelho.',
  ],
  pair: ['Add a device', 'Adicionar aparelho'],
  'pair.how': [
    'Scan the QR code with the other phone, or open the app there and enter this code.',
    'Leia o QR code com o outro celular ou abra o app nele e digite este código.',
  ],
  'pair.code': ['sign-in code', 'código de acesso'],
  'pair.qr': ['QR code that signs another device in', 'QR code para entrar em outro aparelho'],
  'pair.warning': [
    'The code works once, for {n|# minute|# minutes}. Do not share it: it lets anyone charge at your expense.',
    'O código vale uma vez, por {n|# minuto|# minutos}. Não o compartilhe: com ele, qualquer pessoa recarrega por sua conta.',
  ],
  others: ['Sign out other devices', 'Desconectar outros aparelhos'],
  'others.how': [
    'Do this if you have lost a phone. Only this device stays signed in.',
    'Faça isso se você perdeu um celular. Só este aparelho continua conectado.',
  ],
  'others.done': ['Your other devices are signed out.', 'Seus outros aparelhos foram desconectados.'],
});
