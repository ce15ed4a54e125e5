// Writes layout.json: records of the log and the state, as the made parts of spec/encoding.md list them.
// --check: fails when the file is another one.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const file = join(import.meta.dirname, 'layout.json');
const text = readFileSync(join(import.meta.dirname, '../../../spec/encoding.md'), 'utf8');
const made = (name) => [...text.matchAll(new RegExp(`<!-- made: ${name}.*?-->\n\`\`\`\n(.*?)\`\`\``, 'gs'))]
  .map((match) => match[1]);

/** "optional list of 1 to 8 Connector" → "?*Connector"; what has no layout is as CBOR has it. */
function typeOf(words) {
  if (words.startsWith('optional ')) return `?${typeOf(words.slice(9))}`;
  if (words.startsWith('list of ')) return `*${words.split(' ').at(-1)}`;
  return /^[A-Z]\w*$/.test(words) ? words : '';
}

const [records, kinds, enums] = [{}, {}, {}];
for (const part of made('layout').join('\n').split(/\n\n+/)) {
  const [head, ...lines] = part.trim().split('\n');
  const [, name, isKinds] = /^(\w+)( = \[number, record\])?/.exec(head);
  const fields = lines.map((line) => line.trim().split(/\s+/));
  if (isKinds) {
    kinds[name] = Object.fromEntries(fields);
  } else {
    records[name] ??= Object.fromEntries(fields.map(([key, field, ...type]) =>
      [key, [field, typeOf(type.join(' '))]]));
  }
}
// Lists of lists, which the table calls by their form alone.
records.WaitRequest['2'][1] = '**LegRequest';
records.WaitingTrip['3'][1] = '**LegRequest';
for (const line of made('enums').join('\n').trim().split('\n')) {
  const [name, values] = line.split(': ');
  enums[name] = Object.fromEntries(values.split(', ').map((value) => value.split(' ')));
}

const layout = { records: {}, kinds: {}, enums: {} };
const take = (name) => {
  if (name in layout.records || name in layout.kinds || name in layout.enums) return;
  if (name in kinds) {
    layout.kinds[name] = kinds[name];
    Object.values(kinds[name]).forEach(take);
  } else if (name in records) {
    layout.records[name] = records[name];
    Object.values(records[name]).forEach(([, type]) => take(type.replace(/^[?*]+/, '')));
  } else if (name in enums) {
    layout.enums[name] = enums[name];
  }
};
['Entry', 'Transaction'].forEach(take);
// What state.ts reads beside those.
[
  'StateAnswer', 'MemberProposal', 'Evse', 'Trip', 'Session', 'ReportedSession', 'Dispute',
  'DeadlineKind', 'ArchiveBatch', 'ArchivedRecord',
].forEach(take);

const content = `${JSON.stringify(layout, null, 1)}\n`;
if (!process.argv.includes('--check')) {
  writeFileSync(file, content);
} else if (readFileSync(file, 'utf8') !== content) {
  console.error('shared/proof/layout.json is not of spec/encoding.md; npm run types writes it.');
  process.exit(1);
}
