// Writes the smallest useful PMTiles file (version 3): a world of water.

function varint(value: number): number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)];
}

const number = (field: number, value: number) => [field << 3, ...varint(value)];
const nested = (field: number, bytes: Iterable<number>) =>
  [(field << 3) | 2, ...varint([...bytes].length), ...bytes];

/** Move to the origin, draw three sides of 4,096 units, and close. */
const square = [9, 0, 0, 26, 8192, 0, 0, 8192, 8191, 0, 15];
const polygon = [...number(3, 3), ...nested(4, square.flatMap(varint))];
const tile = nested(3, [
  ...number(15, 2), ...nested(1, Buffer.from('water')), ...nested(2, polygon), ...number(5, 4096),
]);

export function waterArchive(): Buffer {
  // One entry: tile id 0, a run of five tiles, its length, and its offset plus one.
  const directory = Buffer.from([1, 0, 5, ...varint(tile.length), 1]);
  const sections = [directory, Buffer.from('{}'), Buffer.alloc(0), Buffer.from(tile)];
  const header = Buffer.alloc(127);
  header.write('PMTiles\u0003');
  let offset = header.length;
  sections.forEach(({ length }, i) => {
    header.writeUInt32LE(offset, 8 + 16 * i);
    header.writeUInt32LE(length, 16 + 16 * i);
    offset += length;
  });
  // Clustered, no compression of directories or tiles, vector tiles, zoom levels 0 to 1.
  header.set([1, 1, 1, 1, 0, 1], 96);
  [-180, -85, 180, 85].forEach((degrees, i) => header.writeInt32LE(degrees * 1e7, 102 + 4 * i));
  return Buffer.concat([header, ...sections]);
}
