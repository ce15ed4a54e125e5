// Positions and distances. This module does not load the map library.
import type { Language } from '../format';

/** In degrees. */
export interface Position {
  latitude: number;
  longitude: number;
}

/** A rectangle, in degrees. */
export interface Bounds {
  west: number;
  south: number;
  east: number;
  north: number;
}

/** A position as the node's HTTP API writes it. */
export interface Coordinates {
  latitude: string;
  longitude: string;
}

export const positionOf = ({ latitude, longitude }: Coordinates): Position =>
  ({ latitude: Number(latitude), longitude: Number(longitude) });

const earthRadiusM = 6_371_008.8;
const locateTimeoutMs = 15_000;
/** A position that the device found within the last minute is reused. */
const positionAgeMaxMs = 60_000;

const radians = (degrees: number) => (degrees * Math.PI) / 180;

/** Returns the great-circle distance in meters. */
export function distanceM(a: Position, b: Position): number {
  const north = Math.sin(radians(b.latitude - a.latitude) / 2);
  const east = Math.sin(radians(b.longitude - a.longitude) / 2);
  const cosines = Math.cos(radians(a.latitude)) * Math.cos(radians(b.latitude));
  return 2 * earthRadiusM * Math.asin(Math.min(1, Math.sqrt(north ** 2 + cosines * east ** 2)));
}

export const contains = (bounds: Bounds, { latitude, longitude }: Position): boolean =>
  latitude >= bounds.south && latitude <= bounds.north
  && longitude >= bounds.west && longitude <= bounds.east;

export const cornersOf = ({ south, west, north, east }: Bounds): Position[] =>
  [{ latitude: south, longitude: west }, { latitude: north, longitude: east }];

/** Returns "350 m", "2.4 km" or "120 km". */
export function formatDistance(meters: number, language: Language): string {
  const rounded = Math.round(meters / 10) * 10;
  if (rounded < 1000) {
    return `${rounded}\u00a0m`;
  }
  const maximumFractionDigits = meters < 10_000 ? 1 : 0;
  return `${(meters / 1000).toLocaleString(language, { maximumFractionDigits })}\u00a0km`;
}

/** Returns "-12.97140,-38.50140", which `plan` accepts in place of a place id. */
export const formatCoordinates = ({ latitude, longitude }: Position): string =>
  `${latitude.toFixed(5)},${longitude.toFixed(5)}`;

const decimal = String.raw`\d{1,3}(?:[.,]\d+)?`;
const signedPair = new RegExp(String.raw`^([-+]?${decimal})\s*[,;\s]\s*([-+]?${decimal})$`);
const angle = String.raw`(${decimal})\s*[°º]?\s*(?:(${decimal})'\s*)?(?:(${decimal})"\s*)?`;
/** L and O are east and west in Portuguese. */
const compassPair = new RegExp(String.raw`^${angle}([NS])[,;\s]*${angle}([EWLO])$`, 'i');

const numberOf = (text = '0') => Number(text.replace(',', '.'));

function degreesOf([degrees, minutes, seconds, side = '']: (string | undefined)[]): number {
  if (numberOf(minutes) >= 60 || numberOf(seconds) >= 60) {
    return NaN;
  }
  const value = numberOf(degrees) + numberOf(minutes) / 60 + numberOf(seconds) / 3600;
  return /[SWO]/i.test(side) ? -value : value;
}

/**
 * Reads "-12.97, -38.5", "-12,97 -38,5", "geo:-12.97,-38.5" or `12°58'S 38°30'W`.
 * Returns null for any other text, and for a position that does not exist.
 */
export function parseCoordinates(text: string): Position | null {
  const plain = text.trim()
    .replace(/^geo:|^\(|\)$/gi, '')
    .replaceAll('−', '-').replace(/[′’]/g, "'").replace(/[″”]/g, '"');
  const signed = signedPair.exec(plain);
  const compass = compassPair.exec(plain);
  const at = compass
    ? { latitude: degreesOf(compass.slice(1, 5)), longitude: degreesOf(compass.slice(5, 9)) }
    : signed && { latitude: numberOf(signed[1]), longitude: numberOf(signed[2]) };
  return at && Math.abs(at.latitude) <= 90 && Math.abs(at.longitude) <= 180 ? at : null;
}

/** Returns a link that opens directions in the device's own navigation app. */
export function navigateUrl(at: Position, name: string, agent = navigator.userAgent): string {
  const to = formatCoordinates(at);
  if (agent.includes('Android')) {
    // Parentheses delimit the label.
    return `geo:${to}?q=${to}(${encodeURIComponent(name.replace(/[()]/g, ' ').trim())})`;
  }
  if (/iPhone|iPad|Macintosh/.test(agent)) {
    return `https://maps.apple.com/?daddr=${to}&dirflg=d`;
  }
  return `https://www.google.com/maps/dir/?api=1&destination=${to}`;
}

/** The device gave no position. `locateErrorText` in map.texts.ts translates it. */
export class LocateError extends Error {
  constructor(readonly reason: 'denied' | 'unavailable') {
    super(`Could not get the device's position: ${reason}.`);
  }
}

/** Returns the device's position, after asking for permission. Throws LocateError. */
export function locate(): Promise<Position> {
  return new Promise((resolve, reject) => {
    // Browsers offer the position only over HTTPS and on localhost.
    if (!isSecureContext || !('geolocation' in navigator)) {
      reject(new LocateError('unavailable'));
      return;
    }
    navigator.geolocation.getCurrentPosition(
      ({ coords }) => resolve({ latitude: coords.latitude, longitude: coords.longitude }),
      ({ code, PERMISSION_DENIED }) =>
        reject(new LocateError(code === PERMISSION_DENIED ? 'denied' : 'unavailable')),
      { timeout: locateTimeoutMs, maximumAge: positionAgeMaxMs },
    );
  });
}

/** Decodes an encoded polyline with five decimals, such as the `path` of a plan's drive. */
export function decodePath(text: string): Position[] {
  let index = 0;
  const next = () => {
    let value = 0;
    for (let shift = 0, more = true; more && index < text.length; shift += 5) {
      const chunk = text.charCodeAt(index++) - 63;
      value |= (chunk & 31) << shift;
      more = chunk >= 32;
    }
    return value & 1 ? ~(value >> 1) : value >> 1;
  };
  const path: Position[] = [];
  let [latitude, longitude] = [0, 0];
  while (index < text.length) {
    latitude += next();
    longitude += next();
    path.push({ latitude: latitude / 1e5, longitude: longitude / 1e5 });
  }
  return path;
}
