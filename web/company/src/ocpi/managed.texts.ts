import { texts } from '../../../shared/texts';

export const t = texts({
  'managed.location': [
    'This location comes from your OCPI backend. Edit it and its charge points there.',
    'Este local vem do seu backend OCPI. Edite o local e os pontos de recarga por lá.',
  ],
  'managed.evse': [
    'Your OCPI backend operates this charge point. Use the backend to edit, restart or unlock it.',
    'Seu backend OCPI opera este ponto de recarga. Use o backend para editar, reiniciar ou '
      + 'destravar o ponto.',
  ],
  'managed.tariff': [
    'This tariff comes from your OCPI backend. Change its prices there.',
    'Esta tarifa vem do seu backend OCPI. Altere os preços por lá.',
  ],
  open: ['Open the connection {name}', 'Abrir a conexão {name}'],
  from: ['From the backend {name}', 'Do backend {name}'],
  guest: ['Guest, paying through {name}', 'Cliente sem conta, pagando por {name}'],
  partner: ['Driver of {party}, through {name}', 'Motorista de {party}, via {name}'],
  driver: ['Customer of the backend {name}', 'Cliente do backend {name}'],
});
