import { texts } from '../../shared/texts';

export const t = texts({
  pitch: [
    'Find a charger, reserve it and charge with {company}.',
    'Encontre um carregador, reserve e recarregue com {company}.',
  ],
  contractPrice: ['Price for drivers with a contract:', 'Preço para motoristas com contrato:'],
  charger: ['Charger {label}', 'Carregador {label}'],
  guest: ['Pay without an account', 'Pagar sem conta'],
  'guest.how': [
    'You pay at {host}. Check the price there, because it can differ from the one above.',
    'O pagamento é feito em {host}. Confira o preço lá, pois ele pode ser diferente do exibido acima.',
  ],
  roaming: ['Do you use another provider?', 'Você usa outro provedor?'],
  'roaming.how': [
    'You do not need an account with {company}. Open your provider’s app, tap Scan to charge and scan the code again.',
    'Você não precisa de uma conta na {company}. Abra o app do seu provedor, toque em Ler QR code e leia o código de novo.',
  ],
  'roaming.open': ['Continue with {company}', 'Continuar com {company}'],
  working: ['Signing you in…', 'Entrando…'],
  field: ['Sign-in link or code', 'Link ou código de acesso'],
  link: ['Have a link or QR code?', 'Tem um link ou QR code?'],
  'link.how': [
    'Open the link from {company} on this device, or paste it above.',
    'Abra neste aparelho o link enviado por {company} ou cole-o acima.',
  ],
  code: ['Already signed in somewhere else?', 'Já entrou em outro lugar?'],
  'code.how': [
    'On your other phone or in your browser, open Account and tap Add a device. Enter that code above.',
    'No outro celular ou no navegador, abra Conta e toque em Adicionar aparelho. Digite o código acima.',
  ],
  help: ['Need a new link?', 'Precisa de um novo link?'],
  'help.how': [
    'Ask {company}. Your reservations and receipts stay on your account.',
    'Fale com {company}. Suas reservas e seus recibos continuam na sua conta.',
  ],
  invalid: [
    'Enter the whole link, or a code of 10 letters and digits.',
    'Informe o link completo ou um código de 10 letras e números.',
  ],
  rejected: [
    'This link has expired or was already used. If you opened it in another browser, sign in with a code from there.',
    'Este link expirou ou já foi usado. Se você o abriu em outro navegador, entre com um código gerado nele.',
  ],
  offline: [
    'The server is not responding. Check your connection and try again.',
    'O servidor não está respondendo. Verifique sua conexão e tente novamente.',
  ],
  revoked: [
    'You were signed out on this device. Sign in again to continue.',
    'Sua conta foi desconectada deste aparelho. Entre novamente para continuar.',
  ],
  switch: [
    'You are signed in as {car}. Do you want to switch accounts? The reservations of {car} are not canceled.',
    'Você entrou como {car}. Quer trocar de conta? As reservas de {car} não são canceladas.',
  ],
  'switch.yes': ['Switch account', 'Trocar de conta'],
  'switch.no': ['Stay signed in as {car}', 'Continuar como {car}'],
});
