// The commands that simulate a charging station and a car, ready to paste on the node's server.
import type { Schemas } from './api';

const quote = (word: string) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** The Debian package and Compose each have a fixed data directory. */
function programOf(data: string): string {
  return { '/var/lib/tomada': 'sudo -u tomada tomada', '/data': 'docker compose exec -T node /app/tomada' }[data]
    ?? 'tomada';
}

export function simulationOf(access: Schemas['ChargerAccess'], evse: string): [station: string, car: string] {
  const data = access.dataDirectory ?? 'DATA';
  const { protocol, host } = new URL(access.address);
  const command = (...words: string[]) =>
    `${programOf(data)} ${[...words, '--cables', `${data}/cables`].map(quote).join(' ')}`;
  const station = command(
    'ocpp', 'simulate', '--config', `${data}/ocpp/gateway.json`, '--gateway', `${protocol}//${host}/`,
    '--station', access.name, '--password-file', '-');
  return [
    `echo ${quote(access.password ?? '')} | ${station}`,
    command('car', 'tap', evse, 'CARD', '--data', data, '--kwh', '0.3'),
  ];
}
