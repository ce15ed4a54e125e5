import { texts } from '../texts';
import { LocateError } from './geo';

export const t = texts({
  map: ['Map', 'Mapa'],
  keys: [
    'Use the arrow keys to move the map, and plus or minus to zoom.',
    'Use as setas para mover o mapa, e mais ou menos para aproximar ou afastar.',
  ],
  pickKey: [
    'Press Enter to choose the center of the map.',
    'Pressione Enter para escolher o centro do mapa.',
  ],
  zoomIn: ['Zoom in', 'Aproximar'],
  zoomOut: ['Zoom out', 'Afastar'],
  showAll: ['Show all', 'Mostrar tudo'],
  cluster: ['{n|# location|# locations}: zoom in', '{n|# local|# locais}: aproximar'],
  samePlace: ['Locations at this spot', 'Locais neste ponto'],
  osm: ['© OpenStreetMap contributors', '© colaboradores do OpenStreetMap'],
  close: ['Close', 'Fechar'],
  myLocation: ['My location', 'Minha localização'],
  locating: ['Finding your location…', 'Buscando sua localização…'],
  denied: [
    'This site cannot see your location. Allow it in your browser settings, or search for a place.',
    'Este site não tem acesso à sua localização. Permita nas configurações do navegador ou busque um lugar.',
  ],
  unavailable: [
    'Your location is not available. Search for a place instead.',
    'Sua localização não está disponível. Busque um lugar.',
  ],
  placeholder: ['City, charger or coordinates', 'Cidade, eletroposto ou coordenadas'],
  suggestions: ['Suggestions', 'Sugestões'],
  coordinates: ['Coordinates', 'Coordenadas'],
  nothingFound: [
    'No city or charging location matches. Try a nearby city, or enter coordinates.',
    'Nenhuma cidade ou eletroposto encontrado. Tente uma cidade próxima ou digite coordenadas.',
  ],
  searchFailed: [
    'Search is not available. Check your connection and try again.',
    'A busca não está disponível. Verifique sua conexão e tente novamente.',
  ],
});

/** Returns the key of the text for an error of `locate`: `$t(locateErrorText(error))`. */
export const locateErrorText = (error: unknown) =>
  (error instanceof LocateError ? error.reason : 'unavailable');
