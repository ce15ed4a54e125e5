import { readFileSync } from 'node:fs';
import { get } from 'svelte/store';
import { expect, test } from 'vitest';
import { language } from '../../shared/reader';
import { describe } from '../src/settings/audit';
import { t } from '../src/settings/audit.texts';

const read = (path: string) =>
  readFileSync(new URL(`../../../src/Server/Control/${path}`, import.meta.url), 'utf8');

test('every change through the control API has a name', () => {
  const { paths } = JSON.parse(read('openapi.json')) as
    { paths: Record<string, Record<string, { operationId: string }>> };
  const actions = Object.values(paths).flatMap((each) => Object.entries(each))
    .filter(([method]) => method !== 'get').map(([, each]) => `action.${each.operationId}`);
  const kinds = [...read('Staff/TransactionRoles.cs').matchAll(/typeof\((\w+)\)/g)]
    .map(([, kind = '']) => `kind.${kind}`);
  expect(kinds).toContain('kind.PutEvse');
  expect([...actions, ...kinds].filter((key) => !t.has(key))).toEqual([]);
});

test.each([
  ['submitTransaction', `PutEvse ${'9e'.repeat(32)}`, 'Publicar ponto de recarga', '9e9e9e9e'],
  ['startImport', '1,313 records', 'Publicar importação', '1.313 registros'],
  ['createLink', 'link:3f as look, money', 'Criar link de acesso',
    'Link de acesso 3f: Somente consulta, Financeiro'],
  ['inviteStaff', 'ana as admin (reset)', 'Convidar usuário',
    'ana: Administração (chaves de acesso excluídas)'],
  ['saveDriver', 'car/ana', 'Salvar motorista', 'Motorista ana'],
  ['newerAction', 'something else', 'newerAction', 'something else'],
])('%s is shown in Portuguese', (action, subject, title, detail) => {
  language.set('pt-BR');
  expect(get(describe)(action, subject)).toEqual({ title, detail });
});
