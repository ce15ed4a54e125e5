import { texts } from '../shared/texts';

export const t = texts({
  'tab.map': ['Map', 'Mapa'],
  'tab.plan': ['Plan', 'Planejar'],
  'tab.activity': ['Activity', 'Atividade'],
  'tab.account': ['Account', 'Conta'],
  signIn: ['Sign in', 'Entrar'],
  demo: ['Demo clock {time} ({factor}×)', 'Hora simulada {time} ({factor}×)'],
  connecting: ['Connecting…', 'Conectando…'],
  'link.away': [
    'You are offline. Showing saved information.',
    'Sem conexão. Exibindo as informações salvas.',
  ],
  'link.elsewhere': [
    'This account is open in too many windows. Close one of them.',
    'Esta conta está aberta em muitas janelas. Feche uma delas.',
  ],
  'link.refused': [
    'This device is no longer signed in. Ask your provider for a new sign-in link.',
    'Este aparelho foi desconectado da conta. Peça um novo link de acesso ao seu provedor.',
  ],
  retry: ['Reconnect', 'Reconectar'],
  vehicle: ['Vehicle', 'Veículo'],
  'vehicle.choose': ['Choose your model', 'Escolha o modelo'],
});
