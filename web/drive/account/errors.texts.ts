import { texts } from '../../shared/texts';

/** The node's rejections, by their code. */
export const t = texts({
  'rejected.SIGNED_OUT': [
    'This device is no longer signed in. Sign in again.',
    'Este aparelho não está mais conectado à sua conta. Entre novamente.',
  ],
  'rejected.UNKNOWN_CODE': [
    'This code is wrong, has expired or was already used. Create a new one on your other device.',
    'Este código está errado, expirou ou já foi usado. Gere outro no seu outro aparelho.',
  ],
  'rejected.UNKNOWN_RECEIPT': [
    'There is no receipt for this charge yet.',
    'Ainda não há recibo para esta recarga.',
  ],
  'rejected.UNKNOWN_CARD': ['This card is no longer on your account.', 'Este cartão não está mais na sua conta.'],
  'rejected.UNKNOWN_EVSE': ['This charger is no longer on the network.', 'Este carregador não está mais na rede.'],
  'rejected.TOO_MANY_REPORTS': [
    'You have reached the daily limit for reports. Please contact support.',
    'Você atingiu o limite diário de relatos. Fale com o suporte.',
  ],
  'rejected.PUSH_SERVICE': [
    'Notifications are not available for this browser.',
    'As notificações não estão disponíveis para este navegador.',
  ],
  'rejected.BUSY': ['The server is busy. Try again shortly.', 'O servidor está ocupado. Tente de novo em instantes.'],
  'rejected.INVALID': [
    'The request was not accepted. Check what you entered.',
    'A solicitação não foi aceita. Confira os dados informados.',
  ],
});
