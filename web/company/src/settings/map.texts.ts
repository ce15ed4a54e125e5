import { texts } from '../../../shared/texts';

export const t = texts({
  map: ['Preview of the map', 'Prévia do mapa'],
  upload: ['Upload file', 'Enviar arquivo'],
  save: ['Save', 'Salvar'],
  tooLarge: [
    'The file is larger than {size} GiB. Choose a smaller one.',
    'O arquivo tem mais de {size} GiB. Escolha um arquivo menor.',
  ],

  background: ['Street map', 'Mapa de ruas'],
  'background.how': [
    'All three apps show this map. It does not affect trip planning.',
    'Os três aplicativos mostram este mapa. Ele não afeta o planejamento de viagens.',
  ],
  inUse: ['In use', 'Em uso'],
  configured: [
    'The setting “map” in tomada.json chooses the street map. To choose it here, remove that '
      + 'setting and restart the node.',
    'A configuração “map” em tomada.json define o mapa de ruas. Para escolhê-lo aqui, remova essa '
      + 'configuração e reinicie o nó.',
  ],
  fileProblem: [
    'The PMTiles file is missing or damaged, so the apps show the default map.',
    'O arquivo PMTiles está ausente ou danificado, por isso os aplicativos mostram o mapa padrão.',
  ],
  deletes: ['Saving deletes the uploaded PMTiles file.', 'Ao salvar, o arquivo PMTiles enviado é excluído.'],
  DEFAULT: ['Default map', 'Mapa padrão'],
  'how.DEFAULT': [
    'Coasts, towns and the roads that you import. Browsers contact only your node.',
    'Litoral, cidades e as vias que você importar. Os navegadores acessam apenas o seu nó.',
  ],
  FILE: ['PMTiles file', 'Arquivo PMTiles'],
  'how.FILE': [
    'A full street map that your node serves. Browsers contact only your node.',
    'Um mapa de ruas completo, fornecido pelo seu nó. Os navegadores acessam apenas o seu nó.',
  ],
  TILES: ['Tile provider', 'Provedor de mapas'],
  'how.TILES': [
    'Browsers load the map from another company.',
    'Os navegadores carregam o mapa de outra empresa.',
  ],
  archive: ['Map file', 'Arquivo do mapa'],
  'archive.hint': [
    'A .pmtiles file with a Protomaps basemap, of up to {size} GiB. Anyone can download it from your node.',
    'Um arquivo .pmtiles com um mapa-base do Protomaps, de até {size} GiB. Qualquer pessoa poderá baixá-lo do seu nó.',
  ],
  tileUrl: ['Tile URL', 'URL dos blocos (tiles)'],
  'tileUrl.hint': [
    'Raster tiles from one host. The URL is public, including any API key in it.',
    'Blocos de imagem de um único servidor. A URL é pública, inclusive a chave de API que ela contiver.',
  ],
  attribution: ['Attribution', 'Créditos'],
  'attribution.hint': ['The credit that the provider requires.', 'Os créditos exigidos pelo provedor.'],
  privacy: [
    'The provider learns each visitor’s IP address and the areas that they look at, which often '
      + 'include a driver’s position. Mention it in your privacy notice.',
    'O provedor recebe o endereço IP de cada visitante e as áreas que ele vê, que muitas vezes '
      + 'incluem a posição do motorista. Informe isso na sua política de privacidade.',
  ],

  roads: ['Roads for trip planning', 'Vias para o planejamento de viagens'],
  'roads.builtIn': [
    'The planner knows only the main highways of Brazil’s northeast. Import the roads of your '
      + 'country to plan trips there and to search for streets. They replace those highways.',
    'O planejador conhece apenas as principais rodovias do Nordeste. Importe as vias do seu país '
      + 'para planejar viagens nele e buscar ruas. Elas substituem essas rodovias.',
  ],
  'roads.imported': [
    'The planner, the map and the search use imported roads with {n} junctions. A new import replaces them.',
    'O planejador, o mapa e a busca usam vias importadas, com {n} cruzamentos. Uma nova importação as substitui.',
  ],
  extract: ['OpenStreetMap extract', 'Recorte do OpenStreetMap'],
  'extract.hint': [
    'A .osm.pbf, .osm.gz or .osm file of up to {size} GiB, for example from download.geofabrik.de.',
    'Um arquivo .osm.pbf, .osm.gz ou .osm de até {size} GiB, por exemplo de download.geofabrik.de.',
  ],
  import: ['Import roads', 'Importar vias'],

  'state.UPLOADING': ['Uploading the file… Keep this page open.', 'Enviando o arquivo… Mantenha esta página aberta.'],
  'state.READING': ['Reading the roads… You can close this page.', 'Lendo as vias… Você pode fechar esta página.'],
  'state.BUILDING': [
    'Connecting the roads and finding the main routes… You can close this page.',
    'Conectando as vias e calculando as rotas principais… Você pode fechar esta página.',
  ],
  'done.file': ['The map file is in use.', 'O arquivo do mapa está em uso.'],
  'done.roads': [
    'Imported {km} km of roads. Drivers can plan trips on them now.',
    'Foram importados {km} km de vias. Os motoristas já podem planejar viagens por elas.',
  ],
  'state.FAILED': ['The import failed. The map has not changed.', 'A importação falhou. O mapa não foi alterado.'],
  'state.TOO_LARGE': [
    'The extract is too large for this node’s free memory. The map has not changed. '
      + 'Import it on a machine with more memory, and copy the result to the node.',
    'O recorte é grande demais para a memória livre deste nó. O mapa não foi alterado. '
      + 'Importe-o em uma máquina com mais memória e copie o resultado para o nó.',
  ],
  'state.INTERRUPTED': [
    'The upload or import was interrupted. Upload the file again.',
    'O envio ou a importação foi interrompido. Envie o arquivo novamente.',
  ],
});
