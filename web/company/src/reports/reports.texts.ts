import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Fault reports', 'Relatos de falha'],
  show: ['Show resolved reports', 'Mostrar relatos resolvidos'],
  none: ['No fault reports', 'Nenhum relato de falha'],
  'none.open': ['No open fault reports', 'Nenhum relato de falha em aberto'],
  'none.how': [
    'Drivers report faults in their app. You see reports about your charge points, and those that your drivers send.',
    'Os motoristas relatam falhas pelo app. Você vê os relatos sobre seus pontos de recarga e os enviados pelos seus motoristas.',
  ],
  NO_START: ['Charging does not start', 'A recarga não inicia'],
  INTERRUPTED: ['Charging is slow or stops', 'A recarga está lenta ou é interrompida'],
  DAMAGED: ['Damaged charging station or cable', 'Estação de recarga ou cabo danificado'],
  BLOCKED: ['Parking space blocked', 'Vaga bloqueada'],
  OTHER: ['Other problem', 'Outro problema'],
  open: ['Open', 'Em aberto'],
  resolved: ['Resolved', 'Resolvido'],
  by: ['Driver of {company}', 'Motorista de {company}'],
  DELIVERED: ['Sent to {company}', 'Enviado para {company}'],
  SENDING: ['Not yet delivered to {company}', 'Ainda não entregue a {company}'],
  FAILED: [
    'Could not be delivered. Contact {company}.',
    'Não foi possível entregar. Fale com {company}.',
  ],
  resolve: ['Mark as resolved', 'Marcar como resolvido'],
  'resolve.how': [
    'This closes the report for your company. It does not change the status of the charge point.',
    'Isso encerra o relato para sua empresa. O status do ponto de recarga não muda.',
  ],
  older: ['Older reports', 'Relatos anteriores'],
  newest: ['Newest reports', 'Relatos mais recentes'],

  support: ['Support contact', 'Contato de suporte'],
  'support.how': [
    'Drivers see this in their app. It is public, because the sign-in page shows it too.',
    'Os motoristas veem estes dados no app. Eles são públicos, pois também aparecem na tela de entrada.',
  ],
  phone: ['Phone', 'Telefone'],
  email: ['Email', 'E-mail'],
  url: ['Website', 'Site'],
  unset: ['Not set', 'Não informado'],
  'support.edit': ['Edit support contact', 'Editar contato de suporte'],
  push: ['Push notifications', 'Notificações push'],
  'push.how': [
    'Drivers can choose to be notified of a lost stop, a spot from a waiting list and the end of a charge.',
    'Os motoristas podem receber avisos de parada perdida, vaga na lista de espera e fim da recarga.',
  ],
  on: ['On', 'Ativadas'],
  off: ['Off', 'Desativadas'],
  'push.enable': ['Turn on notifications', 'Ativar notificações'],
  'push.enableHow': [
    'Your node will send encrypted messages to the push services of Apple, Google, Microsoft and Mozilla, so it needs internet access. They cannot read the messages, but they see when one is sent.',
    'Seu nó enviará mensagens criptografadas aos serviços de push da Apple, Google, Microsoft e Mozilla e, para isso, precisa de acesso à internet. Eles não leem as mensagens, mas sabem quando são enviadas.',
  ],
  'push.enableCustom': [
    'Your node will send encrypted messages only to these push services: {services}',
    'Seu nó enviará mensagens criptografadas apenas a estes serviços de push: {services}',
  ],
  'push.disable': ['Turn off notifications', 'Desativar notificações'],
  'push.disableHow': [
    'Drivers will no longer get notifications. Their choices are kept.',
    'Os motoristas deixarão de receber notificações. As preferências deles são mantidas.',
  ],
});
