import { texts } from '../../../shared/texts';

export const t = texts({
  'template.stations': ['Template for stations', 'Modelo de estações'],
  'template.drivers': ['Template for drivers', 'Modelo de motoristas'],
  'file.stations': ['stations.csv', 'estacoes.csv'],
  'file.drivers': ['drivers.csv', 'motoristas.csv'],
  'csv.stations': [
    'Station,Connector,Plug,Power (kW),Tariff,Location,Address,City,Latitude,Longitude,Time zone,Label,EVSE,Password\r\n'
      + 'EXAMPLE-01,1,CCS2,60,{tariff},Example Mall,Rua Chile 10,Salvador,-12.9756,-38.5129,America/Bahia,,,\r\n'
      + 'EXAMPLE-01,2,Type 2,7.4,{tariff},Example Mall,,,,,,,,\r\n',
    'Estação;Conector;Plugue;Potência (kW);Tarifa;Local;Endereço;Cidade;Latitude;Longitude;Fuso horário;Etiqueta;EVSE;Senha\r\n'
      + 'EXEMPLO-01;1;CCS2;60;{tariff};Shopping Exemplo;Rua Chile, 10;Salvador;-12,9756;-38,5129;America/Bahia;;;\r\n'
      + 'EXEMPLO-01;2;Tipo 2;7,4;{tariff};Shopping Exemplo;;;;;;;;\r\n',
  ],
  'csv.drivers': [
    'Driver ID,Name,Plan,Card ID,Card label,Expires,Blocked\r\n'
      + 'c-1001,Ana Example,,04A22B7A,1001,2035-12-31,no\r\nc-1001,Ana Example,,04A22B7B,1002,,yes\r\n',
    'ID do motorista;Nome;Plano;ID do cartão;Etiqueta do cartão;Validade;Bloqueado\r\n'
      + 'c-1001;Ana Exemplo;;04A22B7A;1001;31/12/2035;não\r\nc-1001;Ana Exemplo;;04A22B7B;1002;;sim\r\n',
  ],
  one: ['Select one spreadsheet at a time.', 'Selecione uma planilha por vez.'],
  problems: [
    'The file has {n|# problem|# problems}. Nothing was imported. Correct the file, and select it again.',
    'O arquivo tem {n|# problema|# problemas}. Nada foi importado. Corrija o arquivo e selecione-o novamente.',
  ],
  'problems.list': ['Rows to correct', 'Linhas a corrigir'],
  line: ['Row', 'Linha'],
  'lines.more': ['{lines} and {n} more', '{lines} e mais {n}'],
  column: ['Column', 'Coluna'],
  value: ['Value', 'Valor'],
  remedy: ['Correction', 'Correção'],
  details: ['Details', 'Detalhes'],
  'kind.LOCATIONS': ['Locations', 'Locais'],
  'kind.DETAILS': ['Postcodes, owners and official IDs', 'CEPs, proprietários e IDs oficiais'],
  'kind.STATIONS': ['Charging stations', 'Estações de recarga'],
  'kind.EVSES': ['Charge points', 'Pontos de recarga'],
  'kind.DRIVERS': ['Drivers', 'Motoristas'],
  'kind.CARDS': ['Cards', 'Cartões'],
  unknown: ['These columns are unknown: {names}.', 'Estas colunas não foram reconhecidas: {names}.'],
  ignore: ['Import without the unknown columns', 'Importar sem as colunas não reconhecidas'],
  nothing: ['This file changes nothing.', 'Este arquivo não altera nada.'],
  'effect.stations': [
    'Locations and charge points are public. New charge points start out of service. Nothing is deleted.',
    'Locais e pontos de recarga são públicos. Os novos pontos começam fora de serviço. Nada é excluído.',
  ],
  'effect.drivers': [
    'New cards work at once. Nothing is deleted, and no card is unblocked.',
    'Os novos cartões funcionam imediatamente. Nada é excluído, e nenhum cartão é desbloqueado.',
  ],
  start: ['Import {n|# record|# records}', 'Importar {n|# registro|# registros}'],
  access: ['Connect your stations', 'Conecte suas estações'],
  'access.how': [
    'Download the passwords now, because they are shown only once. Enter each URL and '
      + 'password in its station. Then select the charge points in their list, and put them into service.',
    'Baixe as senhas agora, pois elas são exibidas uma única vez. Informe a URL e a senha '
      + 'em cada estação. Depois, selecione os pontos de recarga na lista e coloque-os em serviço.',
  ],
  'access.download': ['Download URLs and passwords', 'Baixar URLs e senhas'],
});
