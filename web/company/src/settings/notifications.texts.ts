import { texts } from '../../../shared/texts';

export const t = texts({
  intro: [
    'The node can notify you of disputes, sessions to review, overdue payments and failed health '
      + 'checks. It sends each problem once.',
    'O nó pode avisar sobre contestações, sessões para revisar, pagamentos vencidos e falhas no '
      + 'diagnóstico. Cada problema é enviado uma vez, em inglês.',
  ],
  on: ['On', 'Ativado'],
  off: ['Off', 'Desativado'],
  failing: ['Failing', 'Com falha'],
  failure: ['The latest delivery failed.', 'O último envio falhou.'],
  test: ['Send test', 'Enviar teste'],
  'test.means': [
    'The node sends a test now, and waits until the server accepts it.',
    'O nó envia um teste agora e aguarda a confirmação do servidor.',
  ],
  stop: ['Turn off', 'Desativar'],
  'stop.means': [
    'The node stops these notifications and deletes their settings.',
    'O nó deixa de enviar estas notificações e exclui a configuração delas.',
  ],

  email: ['Email', 'E-mail'],
  'email.setUp': ['Set up email', 'Configurar e-mail'],
  'email.means': [
    'The node sends email through your mail server.',
    'O nó envia e-mails pelo seu servidor de e-mail.',
  ],
  to: ['Recipients', 'Destinatários'],
  from: ['Sender', 'Remetente'],
  host: ['SMTP server', 'Servidor SMTP'],
  port: ['Port', 'Porta'],
  security: ['Encryption (usual port)', 'Criptografia (porta usual)'],
  'security.none': ['None, only on localhost', 'Nenhuma, só em localhost'],
  username: ['Username (optional)', 'Usuário (opcional)'],
  password: ['Password', 'Senha'],
  'password.hint': [
    'Leave it empty to keep the current password.',
    'Deixe em branco para manter a senha atual.',
  ],

  webhook: ['Webhook', 'Webhook'],
  'webhook.setUp': ['Set up webhook', 'Configurar webhook'],
  'webhook.means': [
    'The node sends JSON to your URL, signed according to Standard Webhooks.',
    'O nó envia JSON para a sua URL, com assinatura no padrão Standard Webhooks.',
  ],
  secret: ['Signing secret', 'Segredo de assinatura'],
  'secret.replace': ['Also replace the secret', 'Trocar também o segredo'],
  'secret.hint': [
    'Copy it to the receiver now, or paste the receiver’s own. It is not shown again.',
    'Copie-o agora para o sistema de destino ou cole o segredo dele. Ele não será exibido de novo.',
  ],
});
