import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Sign in', 'Entrar'],
  invited: ['Accept your invitation', 'Aceite seu convite'],
  'invited.how': [
    'Set up your sign-in. The invitation works once.',
    'Configure seu acesso. O convite funciona uma vez.',
  ],
  account: ['Use your staff account.', 'Use sua conta da equipe.'],
  noAccount: [
    'No account, or lost your passkey? Ask your administrator for an invitation.',
    'Não tem conta ou perdeu a chave de acesso? Peça um convite ao administrador.',
  ],
  passkey: ['Sign in with a passkey', 'Entrar com chave de acesso'],
  createPasskey: ['Create a passkey', 'Criar chave de acesso'],
  provider: ['Sign in at {provider}', 'Entrar com {provider}'],
  ownAddress: [
    'If you have a staff account, open the address from your invitation.',
    'Se você tem uma conta da equipe, abra o endereço do seu convite.',
  ],
  command: [
    'Otherwise, run this on the node’s server to get a sign-in link:',
    'Caso contrário, execute no servidor do nó para obter um link de acesso:',
  ],
  failed: ['Sign-in failed: {why}', 'Não foi possível entrar: {why}'],
  cancelled: [
    'The passkey request was canceled or timed out. Try again.',
    'A solicitação da chave de acesso foi cancelada ou expirou. Tente novamente.',
  ],
  linkSpent: [
    'This link was already used or is more than five minutes old. Create a new one.',
    'Este link já foi usado ou tem mais de cinco minutos. Crie um novo.',
  ],
});
