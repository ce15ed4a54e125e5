import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { simulationOf } from '../src/setup/simulation';

test.each(['ALP-0012', "it's $HOME; `id` \"x\""])('a shell reads %s as one word', (name) => {
  const access = { address: 'wss://a.example/ocpp/x', name, password: name, dataDirectory: '/srv/a b' };
  const [station] = simulationOf(access, 'br-aaa/x-1');

  const words = execFileSync('sh', ['-c', `tomada() { cat; printf '%s\\n' "$@"; }; ${station}`]);

  expect(words.toString().trim().split('\n')).toEqual([
    name, 'ocpp', 'simulate', '--config', '/srv/a b/ocpp/gateway.json', '--gateway', 'wss://a.example/',
    '--station', name, '--password-file', '-', '--cables', '/srv/a b/cables',
  ]);
});
