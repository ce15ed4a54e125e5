import type { waiting as english } from './waiting.en';

export const waiting: Record<keyof typeof english, string> = {
  'waiting.lead':
    'Uma só lista para os motoristas de todas as empresas: emergências primeiro, viagens flexíveis '
    + 'por último, e de resto quem pediu antes. O horário que vaga vai para a primeira viagem que '
    + 'assim tem todas as suas paradas.',
  'waiting.list': 'Quem espera agora',
  'waiting.none': 'Ninguém espera.',
  'waiting.proven': 'estas viagens e a sua ordem',
  'waiting.provenFirst': 'as primeiras {n} destas viagens e a sua ordem',
  'waiting.place': 'Posição {place}',
  'waiting.trip': 'Viagem {trip}',
  'waiting.at': 'Quer {place}',
  'waiting.times': 'Espera desde {since}, no máximo até {until}.',
  'waiting.snoozed': 'Não aceita nada até {time}, e mantém a posição.',
  'waiting.others': 'Outras opções que serviriam: {n}.',
  'waiting.EMERGENCY': 'emergência',
  'waiting.FLEXIBLE': 'flexível',
  'waiting.fairness': 'Todas as empresas são atendidas por igual?',
  'waiting.sample':
    'O que houve com as {n} viagens mais novas que esperaram, pela empresa do motorista. Este nó '
    + 'o diz; seu navegador não o conferiu.',
  'waiting.noSample': 'Nenhuma das viagens mais novas teve de esperar.',
  'waiting.company': 'Empresa',
  'waiting.waited': 'Esperaram',
  'waiting.served': 'Atendidas',
  'waiting.still': 'Ainda esperam',
  'waiting.left': 'Saíram ou expiraram',
  'waiting.share': 'Atendidas, das que não esperam mais',
  'waiting.numbers': 'Espera por dia, na rede toda',
};
