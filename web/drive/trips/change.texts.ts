// The texts of the dialogs that change a trip. They are not part of the app's first load.
import { texts } from '../../shared/texts';

export const t = texts({
  emergency: ['This is an emergency', 'É uma emergência'],
  'emergency.how': [
    'If your car cannot reach any other charger, ask to go ahead of drivers who request the same '
      + 'time but have not reserved it yet.',
    'Se o seu carro não alcança nenhum outro carregador, peça prioridade sobre quem pedir o mesmo '
      + 'horário e ainda não tiver reserva.',
  ],
  'extend.confirm': ['Confirm change', 'Confirmar alteração'],
  'extend.time': ['Stay until {time}, up to {energy}', 'Ficar até {time}, com até {energy}'],
  'extend.energy': ['Raise the limit to {energy}', 'Aumentar o limite para {energy}'],
  'extend.max': ['New maximum: {price}', 'Novo máximo: {price}'],
  'extend.none': [
    'This reservation cannot be extended right now.',
    'Não é possível estender esta reserva agora.',
  ],
  'replace.confirm': ['Reserve this charger', 'Reservar este carregador'],
  'replace.later': ['Starts {time} later', 'Começa {time} mais tarde'],
  'rest.low': ['Battery below your minimum', 'Bateria abaixo do seu mínimo'],
  'rest.broken': ['Does not fit your trip', 'Incompatível com a sua viagem'],
  'rest.moves': ['Changes {n|# other stop|# other stops}', 'Altera mais {n|# parada|# paradas}'],
  'late.arrival': ['When will you arrive at {place}?', 'A que horas você chega a {place}?'],
  'late.fits': [
    'Your reservations still fit. Report the delay, so that the operator keeps your charger.',
    'Suas reservas continuam servindo. Avise do atraso para que a operadora guarde seu carregador.',
  ],
  'late.confirm': ['Report delay', 'Avisar do atraso'],
  'change.none': [
    'Nothing needs to change. Your reservations still fit.',
    'Não é preciso alterar nada. Suas reservas continuam servindo.',
  ],
  'change.failed': [
    'Your reservations could not be checked. Close this window and try again.',
    'Não foi possível verificar suas reservas. Feche esta janela e tente de novo.',
  ],
  'change.outdated': [
    'Nothing was changed, because the offer is out of date. Check it again before you confirm.',
    'Nada foi alterado, pois a oferta está desatualizada. Confira de novo antes de confirmar.',
  ],
  'change.EXTEND': ['Extends your reservation of {time}.', 'Estende sua reserva de {time}.'],
  'change.MOVE': ['Replaces your reservation of {time}.', 'Substitui sua reserva de {time}.'],
  'change.CANCEL': ['Cancels your reservation of {time}.', 'Cancela sua reserva de {time}.'],
  'change.free': ['There is no fee if you confirm now.', 'Não há taxa se você confirmar agora.'],
  'change.fee': [
    'You pay a late cancellation fee of up to {price}.',
    'Você paga até {price} de taxa de cancelamento tardio.',
  ],
  'change.noShow': [
    'The no-show fee rises from {old} to {price}.',
    'A taxa de não comparecimento sobe de {old} para {price}.',
  ],
  'change.otherCharger': ['This is another charger than before.', 'Este é outro carregador.'],
  'change.early': [
    'You can start as soon as you arrive, if the charger is free.',
    'Você pode iniciar assim que chegar, se o carregador estiver livre.',
  ],
  'change.allFree': [
    '{count} stops change. There is no fee if you confirm now.',
    '{count} paradas mudam. Não há taxa se você confirmar agora.',
  ],
  'change.allFees': [
    '{count} stops change, with late cancellation fees of up to {price}.',
    '{count} paradas mudam, com taxas de cancelamento tardio de até {price}.',
  ],
  'change.prices': ['Other prices apply, as shown below.', 'Valem outros preços, indicados abaixo.'],
});
