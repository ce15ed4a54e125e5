import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Import OCPI file', 'Importar arquivo OCPI'],
  locations: ['Locations', 'Locais'],
  how: [
    'Import the locations and tariffs that another system has exported. Nothing is published '
      + 'until you confirm the preview.',
    'Importe os locais e as tarifas exportados por outro sistema. Nada é publicado até você '
      + 'confirmar a prévia.',
  ],
  files: ['Files', 'Arquivos'],
  'files.hint': [
    'OCPI 2.1.1 to 2.3 as JSON, up to {size} MiB. Select the locations and their tariffs together.',
    'OCPI 2.1.1 a 2.3 em JSON, até {size} MiB. Selecione juntos os locais e as tarifas deles.',
  ],
  tooLarge: [
    'The files are larger than {size} MiB. Split them into parts.',
    'Os arquivos têm mais de {size} MiB. Divida-os em partes.',
  ],
  unchanged: ['Nothing was imported.', 'Nada foi importado.'],
  reading: ['Checking the files…', 'Verificando os arquivos…'],
  adopt: [
    'We operate the locations of {parties}. Import them as ours.',
    'Nós operamos os locais de {parties}. Importar como nossos.',
  ],
  tariff: ['Tariff for charge points that have none', 'Tarifa para os pontos que não têm uma'],
  'tariff.none': ['Skip these charge points', 'Ignorar esses pontos'],
  'tariff.needed': [
    '{n|# charge point has|# charge points have} no tariff in the files. Add one that they '
      + 'can use, then import again.',
    '{n|# ponto de recarga está|# pontos de recarga estão} sem tarifa nos arquivos. Cadastre '
      + 'uma e importe novamente.',
  ],
  'tariff.add': ['Add tariff', 'Adicionar tarifa'],

  preview: ['Preview', 'Prévia'],
  'kind.locations': ['Locations', 'Locais'],
  'kind.evses': ['Charge points', 'Pontos de recarga'],
  'kind.tariffs': ['Tariffs', 'Tarifas'],
  counts: [
    '{added|# new|# new}, {changed|# changed|# changed}, {unchanged|# unchanged|# unchanged}',
    '{added|# inclusão|# inclusões}, {changed|# alteração|# alterações}, {unchanged|# igual|#'
      + ' iguais}',
  ],
  repriced: [
    '{n|# published charge point|# published charge points} will get a different tariff.',
    '{n|# ponto de recarga publicado passará|# pontos de recarga publicados passarão} a usar '
      + 'outra tarifa.',
  ],
  unusual: [
    'The price {price} is far from the usual price in this network, {usual}. Check the file.',
    'O preço {price} está muito longe do preço usual nesta rede, {usual}. Confira o arquivo.',
  ],
  skipped: ['Not imported', 'O que não será importado'],
  corrected: ['{n|# correction|# corrections}', '{n|# correção|# correções}'],
  first: ['First: {record}', 'Primeira ocorrência: {record}'],
  map: ['Map of the locations in the files', 'Mapa dos locais dos arquivos'],
  name: ['Name', 'Nome'],
  city: ['City', 'Cidade'],
  change: ['Result', 'Resultado'],
  'change.ADDED': ['New', 'Novo'],
  'change.CHANGED': ['Changed', 'Alterado'],
  'change.UNCHANGED': ['Unchanged', 'Sem alteração'],
  nothing: ['There is nothing to publish.', 'Não há nada a publicar.'],
  effect: [
    'Published records are public. Drivers can use a new charge point once you add its '
      + 'charging station. Nothing is deleted.',
    'Os registros publicados são públicos. Um novo ponto só atende motoristas depois que você'
      + ' adicionar a estação dele. Nada é excluído.',
  ],
  publish: ['Publish {n|# record|# records}', 'Publicar {n|# registro|# registros}'],

  running: ['Publishing: {published} of {total}', 'Publicando: {published} de {total}'],
  'running.hint': [
    'The import continues if you leave this page.',
    'A importação continua mesmo se você sair desta página.',
  ],
  done: [
    'The import is complete. {n|# record was|# records were} published.',
    'Importação concluída. {n|# registro foi publicado|# registros foram publicados}.',
  ],
  'done.view': ['View locations', 'Ver locais'],
  partial: [
    'The import of {time} is incomplete. It published {published} of {total} records.',
    'A importação de {time} está incompleta. Foram publicados {published} de {total} registros.',
  ],
  interrupted: [
    'The server stopped during the import of {time}. Some records may be missing.',
    'O servidor parou durante a importação de {time}. Podem faltar registros.',
  ],
  again: [
    'To finish it, import the same files again. Published records are not duplicated.',
    'Para concluí-la, importe os mesmos arquivos novamente. Os registros publicados não são '
      + 'duplicados.',
  ],
  failures: ['Records that failed', 'Registros com falha'],
});
