// The notices that no restored package supplies. Paths in `files` start in the folder licenses/.

const fido2 = { copyright: 'Copyright (c) 2020 Anders Åberg (abergs)' };
const mqttNet = { license: 'MIT' };

/** Additions to the metadata of NuGet and npm packages, from their projects' license files. */
export const additions = {
  ExcelDataReader: { copyright: 'Copyright (c) 2014 ExcelDataReader' },
  ExcelNumberFormat: { copyright: 'Copyright (c) 2017 andersnm' },
  Fastenshtein: { license: 'MIT' },
  Fido2: fido2,
  'Fido2.Models': fido2,
  'K4os.Compression.LZ4': { license: 'MIT', copyright: 'Copyright (c) 2017 Milosz Krajewski' },
  MQTTnet: mqttNet,
  'MQTTnet.AspNetCore': mqttNet,
  'MQTTnet.Server': mqttNet,
  NodaTime: {
    copyright: 'Copyright The Noda Time Authors',
    note: 'This product includes ports of software developed by Joda.org (http://www.joda.org/).\n'
      + 'Portions of Noda Time were derived from Joda Time 1.6.0; Joda Time 1.6.0 is copyright\n'
      + '2001-2009 Stephen Colebourne.',
  },
  Npgsql: { files: ['Npgsql.txt'] },
  'Parquet.Net': { copyright: 'Copyright (c) 2017 Ivan Gavryliuk' },
  PdfPig: {
    note: 'By UglyToad. The parts from PDFBox, FontBox and the CMaps are under BSD-3-Clause.',
    files: ['Apache-2.0.txt', 'PdfPig.txt', 'BSD-3-Clause.txt'],
  },
  SQLite: { license: 'public domain' },
  '@protomaps/basemaps': { copyright: 'Copyright 2019-2023 Protomaps LLC, Kelso Cartography' },
  pmtiles: { copyright: 'Copyright 2021 Protomaps LLC' },
};

/** Code that an npm package has compiled into its own files, and so does not depend on. */
export const compiledIn = [
  {
    name: '@jspm/core, inside mqtt',
    license: 'Apache-2.0',
    copyright: 'Copyright 2018-2021 Guy Bedford',
    note: 'Its ports of the Node.js modules are under the MIT license:\n'
      + 'Copyright Joyent, Inc. and other Node contributors. All rights reserved.',
    files: ['Apache-2.0.txt', 'MIT.txt'],
  },
  {
    name: 'jsQR, inside qr-scanner',
    license: 'Apache-2.0',
    note: "Cosmo Wolfe's port of Google's ZXing library, https://github.com/cozmo/jsqr",
  },
];

/** The fonts and data in this repository. docs/internals/data-sources.md describes them. */
export const data = [
  {
    name: 'Noto Sans 2.004',
    license: 'OFL-1.1',
    note: 'The font of PDF invoices, reduced to Latin, Greek and Cyrillic letters.',
    files: ['../../../src/Libraries/Settlement/Invoices/Fonts/OFL.txt'],
  },
  {
    name: 'GeoNames',
    license: 'CC-BY-4.0',
    note: 'A selection of towns from https://www.geonames.org, with rounded positions. The license\n'
      + 'and its disclaimer of warranties are at https://creativecommons.org/licenses/by/4.0/',
  },
  {
    name: 'Natural Earth',
    license: 'public domain',
    note: 'Simplified coasts and borders from https://www.naturalearthdata.com',
  },
  {
    name: 'IANA time zone database',
    license: 'public domain',
    note: 'From https://www.iana.org/time-zones',
  },
  {
    name: 'Time zone borders',
    license: 'ODbL-1.0',
    copyright: 'Copyright OpenStreetMap contributors',
    note: 'From timezone-boundary-builder, as simplified by @photostructure/tz-lookup (CC0). The\n'
      + 'table is src/Libraries/Import/Zones/borders.txt in the source code of Tomada. Its license\n'
      + 'is at https://opendatacommons.org/licenses/odbl/1-0/',
  },
  {
    name: 'Unicode CLDR',
    license: 'Unicode-3.0',
    note: 'The Windows time zone names in the time zone files.',
  },
  {
    name: 'ISO 4217 currency codes',
    license: 'public domain',
    note: 'From https://github.com/datasets/currency-codes',
  },
  {
    name: 'Open EV Data (https://github.com/KilowattApp/open-ev-data)',
    license: 'MIT-with-attribution',
    note: 'Battery sizes and charging powers of some car models.',
  },
  {
    name: 'OpenEV Data dataset',
    license: 'CDLA-Permissive-2.0',
    note: 'The weight of one car model, from https://github.com/open-ev-data/open-ev-data-dataset',
  },
  {
    name: 'Open Charge Map reference data',
    license: 'MIT',
    copyright: 'Copyright (c) 2011-2021 openchargemap.org',
  },
];
