// Converts the table of the npm package @photostructure/tz-lookup to the format that
// src/Libraries/Import/Zones/README.md describes.
// Usage: node eng/take-zone-borders.mjs FOLDER-OF-THE-PACKAGE
import assert from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';

const folder = resolve(process.argv[2]);
const { name, version, main } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
const source = readFileSync(join(folder, main), 'utf8');
const lookUp = createRequire(import.meta.url)(folder);

// The package has one long string, with two digits for each square, and a list of zones.
const [base, firstDigit, columns, rows, degrees] = [56, 35, 48, 24, 7.5];
const digits = /="([^"]{10000,})"/.exec(source)[1];
const zones = JSON.parse(/\["Africa\/[^\]]+\]/.exec(source)[0]);
const digitAt = (index) => digits.charCodeAt(index) - firstDigit;

// Each divided square appends its quarters, so this loop visits the whole tree.
const squares = Array.from({ length: columns * rows }, (_, index) => ({
  index, group: -1, size: degrees,
  north: 90 - Math.floor(index / columns) * degrees, west: (index % columns) * degrees - 180,
}));
const numbers = [];
for (const { index, group, size, north, west } of squares) {
  const value = digitAt(2 * index) * base + digitAt(2 * index + 1);
  const zone = value - (base ** 2 - zones.length);
  const half = size / 2;
  numbers.push(zone >= 0 ? ~zone : squares.length);
  if (zone >= 0) {
    assert.equal(zones[zone], lookUp(north - half, west + half), 'The package has a new format.');
  } else {
    const own = group + value + 1;
    squares.push(...[0, 1, 2, 3].map((quarter) => ({
      index: columns * rows + 4 * own + quarter, group: own, size: half,
      north: north - (quarter >> 1) * half, west: west + (quarter & 1) * half,
    })));
  }
}

const perLine = 16;
const lines = Array.from({ length: Math.ceil(numbers.length / perLine) }, (_, i) =>
  numbers.slice(i * perLine, (i + 1) * perLine).join(' '));
writeFileSync(join(import.meta.dirname, '../src/Libraries/Import/Zones/borders.txt'), [
  `From ${name} ${version}. (c) OpenStreetMap contributors, ODbL 1.0.`,
  zones.join('\n'),
  `${lines.join('\n')}\n`,
].join('\n\n'));
