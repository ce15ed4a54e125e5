// The position of the device. It is not stored, and searches send it only rounded.
import { locate, type Position } from '../../shared/map/geo';

class DevicePosition {
  at = $state.raw<Position>();

  /** Asks for the position, and for permission if necessary. Throws LocateError. */
  async locate(): Promise<Position> {
    this.at = await locate();
    return this.at;
  }

  /** Returns the position only if the driver has already allowed it. */
  async locateQuietly(): Promise<Position | undefined> {
    try {
      const { state } = await navigator.permissions.query({ name: 'geolocation' });
      return state === 'granted' ? await this.locate() : undefined;
    } catch {
      return undefined;
    }
  }
}

export const position = new DevicePosition();
