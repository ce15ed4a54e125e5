import { texts } from '../../../shared/texts';
import { labelsOf } from '../parts/labels';

export const t = texts({
  title: ['Settings', 'Configurações'],
  adminOnly: [
    'Users, API tokens, notifications and the audit log need the Administration role.',
    'Usuários, tokens de API, notificações e auditoria exigem a permissão Administração.',
  ],
  'tab.users': ['Users', 'Usuários'],
  'tab.tokens': ['API tokens', 'Tokens de API'],
  'tab.notifications': ['Notifications', 'Notificações'],
  'tab.audit': ['Audit log', 'Auditoria'],
  'tab.health': ['Health checks', 'Diagnóstico'],
  'tab.restore': ['Restore', 'Restauração'],
  'tab.map': ['Map', 'Mapa'],
  'tab.integrations': ['Integrations', 'Integrações'],
  'integration.ocpi': ['OCPI backends', 'Backends OCPI'],
  'integration.ocpi.title': ['Backends and payment providers', 'Backends e provedores de pagamento'],
  'integration.ocpi.how': [
    'Connect a charging system that you already run, or a payment provider for guests without an account.',
    'Conecte um sistema de recarga que você já utiliza ou um provedor de pagamento para clientes sem conta.',
  ],
  'integration.devices': ['MQTT devices', 'Dispositivos MQTT'],
  'integration.devices.title': ['Stations without OCPP', 'Estações sem OCPP'],
  'integration.devices.how': [
    'Add charging stations that use Tomada’s MQTT API instead of OCPP.',
    'Cadastre estações de recarga que usam a API MQTT do Tomada em vez de OCPP.',
  ],
  'tab.driver-app': ['Driver app', 'App do motorista'],
  thisText: ['this text', 'este texto'],
  expires: ['Expires {time}', 'Expira em {time}'],
  unconfirmed: ['Disabled by a restore', 'Desativado por uma restauração'],
  'name.hint': [
    'Letters without accents, digits and . _ - + @. No spaces.',
    'Letras sem acento, números e . _ - + @. Sem espaços.',
  ],
  'actor.link': ['Sign-in link {name}', 'Link de acesso {name}'],
  'actor.token': ['API token {name}', 'Token de API {name}'],
  'actor.command': ['Command line', 'Linha de comando'],

  'roles.legend': [
    'Roles (viewing is always included)',
    'Permissões (a consulta está sempre incluída)',
  ],
  'role.look': ['View only', 'Somente consulta'],
  'role.operate': ['Operations', 'Operação'],
  'role.money': ['Finance', 'Financeiro'],
  'role.govern': ['Voting', 'Votação'],
  'role.admin': ['Administration', 'Administração'],
  'allows.operate': [
    'Change locations, charging stations, tariffs, drivers and cards',
    'Alterar locais, estações de recarga, tarifas, motoristas e cartões',
  ],
  'allows.money': [
    'Handle payments, disputes, periods and credit limits',
    'Tratar pagamentos, contestações, períodos e limites de crédito',
  ],
  'allows.govern': ['Vote on members and network rules', 'Votar sobre membros e regras da rede'],
  'allows.admin': [
    'Grant any role, and read the audit log',
    'Conceder qualquer permissão e consultar a auditoria',
  ],

  invite: ['Invite user', 'Convidar usuário'],
  'invite.means': [
    'You get a link to send to this person. It works once. An existing user keeps their roles, and gains those '
    + 'that you select.',
    'Você recebe um link para enviar a esta pessoa. Ele funciona uma vez. Um usuário existente mantém suas '
    + 'permissões e ganha as que você marcar.',
  ],
  'invite.name': ['Email address or user name', 'E-mail ou nome de usuário'],
  'invite.send': [
    'Send this link to {name}. It is shown only once.',
    'Envie este link para {name}. Ele é exibido só uma vez.',
  ],
  passkeys: ['{n|# passkey|# passkeys}', '{n|# chave de acesso|# chaves de acesso}'],
  invitedUntil: ['Invitation expires {time}', 'O convite expira em {time}'],
  lastSignIn: ['Last sign-in {time}', 'Último acesso em {time}'],
  setRoles: ['Change roles', 'Alterar permissões'],
  'setRoles.means': [
    'The new roles of {name} apply at once.',
    'As novas permissões de {name} valem imediatamente.',
  ],
  reinvite: ['Invite again', 'Convidar novamente'],
  'reinvite.means': [
    'With a new invitation, {name} can add another passkey.',
    'Com um novo convite, {name} pode adicionar outra chave de acesso.',
  ],
  reset: [
    'A device was lost: delete all passkeys and end all sign-ins',
    'Um aparelho foi perdido: excluir todas as chaves e encerrar todos os acessos',
  ],
  remove: ['Remove user', 'Remover usuário'],
  'remove.means': [
    '{name} is signed out and cannot sign in again.',
    'O acesso de {name} é encerrado, e não será possível entrar de novo.',
  ],
  signIns: ['Active sign-ins', 'Acessos ativos'],
  'method.passkey': ['Passkey', 'Chave de acesso'],
  'method.oidc': ['OpenID Connect', 'OpenID Connect'],
  'method.link': ['Link', 'Link'],
  endSignIn: ['End sign-in', 'Encerrar acesso'],
  'endSignIn.means': [
    '{name} is signed out in that browser.',
    'O acesso de {name} é encerrado naquele navegador.',
  ],

  'token.create': ['Create token', 'Criar token'],
  'token.name': ['Token name', 'Nome do token'],
  'token.means': [
    'A program uses a token to call the control API for a year, or until you revoke it.',
    'Um programa usa o token para chamar a API de controle por um ano, ou até você revogá-lo.',
  ],
  'token.copy': [
    'Copy the token {name} now. It is shown only once.',
    'Copie agora o token {name}. Ele é exibido só uma vez.',
  ],
  'token.createdBy': ['Created by: {name}', 'Criado por: {name}'],
  'token.expired': ['Expired {time}', 'Expirou em {time}'],
  'token.lasting': ['Never expires', 'Nunca expira'],
  'token.none': ['There are no API tokens.', 'Não há tokens de API.'],
  'token.revoke': ['Revoke', 'Revogar'],
  'token.revokeMeans': [
    'Programs that use {name} lose access at once.',
    'Os programas que usam {name} perdem o acesso imediatamente.',
  ],

  'audit.time': ['Time', 'Horário'],
  'audit.actor': ['User', 'Usuário'],
  'audit.action': ['Action', 'Ação'],
  'audit.result': ['Result', 'Resultado'],
  'audit.done': ['Done', 'Concluída'],
  'audit.failed': ['Failed ({status})', 'Falhou ({status})'],
  'audit.unknown': ['Unknown', 'Desconhecido'],
  'audit.newest': ['Newest entries', 'Registros mais recentes'],
  'audit.older': ['Older entries', 'Registros anteriores'],
});

export const label = labelsOf(t);
