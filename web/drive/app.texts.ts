import { texts } from '../shared/texts';

export const t = texts({
  'tab.trip': ['Trip', 'Viagem'],
  'tab.charging': ['Charging', 'Recarga'],
  'tab.map': ['Map', 'Mapa'],
  'tab.plan': ['Plan', 'Planejar'],
  'tab.activity': ['Activity', 'Atividade'],
  'tab.account': ['Account', 'Conta'],
  signIn: ['Sign in', 'Entrar'],
  scanned: ['Charge here', 'Recarregue aqui'],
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
  retry: ['Reconnect', 'Reconectar'],
  vehicle: ['Vehicle', 'Veículo'],
  battery: ['Usable battery (kWh)', 'Capacidade útil da bateria (kWh)'],
  'battery.how': [
    'Change it for an aged battery, or for a similar car that is not listed.',
    'Altere se a bateria estiver desgastada ou se o seu carro for parecido, mas não estiver na lista.',
  ],
  'vehicle.choose': ['Choose your model', 'Escolha o modelo'],
});
