import { texts } from '../texts';

export const t = texts({
  from: ['Your starting point', 'Seu ponto de partida'],
  to: ['Your destination', 'Seu destino'],
  via: ['One of your via points', 'Um dos pontos de passagem'],
  'reason.OFF_MAP': [
    '{field} is outside the area that the trip planner covers.',
    '{field} fica fora da área coberta pelo planejador de viagens.',
  ],
  'reason.SAME_PLACE': [
    'Two points of your trip are too close together. Change or remove one of them.',
    'Dois pontos da viagem estão próximos demais. Altere ou remova um deles.',
  ],
  'reason.NO_ROAD': [
    'The map has no road from {from} to {to}.',
    'O mapa não tem estrada de {from} até {to}.',
  ],
  'reason.OUT_OF_RANGE': [
    'Your car cannot get from {from} to {to} with the chargers that are available.',
    'Seu carro não consegue ir de {from} até {to} com os carregadores disponíveis.',
  ],
  'reason.TOO_COMPLEX': [
    'This trip is too long to plan at once. Split it into shorter trips.',
    'Esta viagem é longa demais para planejar de uma vez. Divida-a em trechos menores.',
  ],
  unknown: ['No trip was found.', 'Nenhuma viagem foi encontrada.'],
  start: ['Leave with at least {n}% battery.', 'Saia com pelo menos {n}% de bateria.'],
  speed: ['Drive at most {n} km/h.', 'Dirija a no máximo {n} km/h.'],
  reserve: [
    'Allow the battery to drop to {n}% on the way.',
    'Permita que a bateria caia até {n}% no caminho.',
  ],
  arrival: ['Accept arriving with {n}% battery.', 'Aceite chegar com {n}% de bateria.'],
  wait: [
    'Allow a wait of up to {n|# minute|# minutes} at a charger.',
    'Aceite esperar até {n|# minuto|# minutos} em um carregador.',
  ],
  price: ['Raise your price limit to {price}.', 'Aumente seu limite de preço para {price}.'],
  pricePerKwh: ['Allow up to {price} per kWh.', 'Aceite pagar até {price} por kWh.'],
  connectors: [
    'Allow all connector types that fit your car.',
    'Permita todos os tipos de conector compatíveis com o seu carro.',
  ],
  companies: ['Allow chargers of all operators.', 'Permita carregadores de todas as operadoras.'],
  snapped: [
    '{field} is {distance} from {name}, the nearest place on the road map. The plan includes an estimate for that way.',
    '{field} fica a {distance} de {name}, o ponto mais próximo no mapa rodoviário. O plano inclui uma estimativa desse trecho.',
  ],
});
