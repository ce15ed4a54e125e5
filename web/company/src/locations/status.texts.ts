import { derived } from 'svelte/store';
import { visible } from '../../../shared/format';
import { texts } from '../../../shared/texts';

export const t = texts({
  AVAILABLE: ['Available', 'Disponível'],
  CHARGING: ['Charging', 'Carregando'],
  RESERVED: ['Reserved', 'Reservado'],
  BLOCKED: ['Occupied', 'Ocupado'],
  FAULTED: ['Faulted', 'Com falha'],
  OFFLINE: ['Offline', 'Offline'],
  SWITCHED_OFF: ['Switched off', 'Desligado'],
  OUT_OF_SERVICE: ['Out of service', 'Fora de serviço'],
  PROBLEM: ['Any problem', 'Qualquer problema'],
  NO_STATION: ['No charging station', 'Sem estação de recarga'],
  OPEN: ['Taking reservations', 'Aceitando reservas'],
  PAUSED: ['Reservations paused', 'Reservas pausadas'],
  EXPIRED: ['Offer expired', 'Oferta vencida'],
  CLOSED: ['No reservations', 'Sem reservas'],
  HELD: ['Pending', 'Pendente'],
  ACCEPTED: ['Pending', 'Pendente'],
  CONFIRMED: ['Confirmed', 'Confirmada'],
});

/** Names the status of a charge point, its offer or a reservation. */
export const statusText = derived(
  t, ($t) => (status: string) => (t.has(status) ? $t(status) : visible(status)),
);
