// The network's locations, tariffs and companies. They are kept on the device for offline use.
import { get, set } from 'idb-keyval';
import { visible } from '../shared/format';
import { energyPrice } from '../shared/prices';
import { evseLabel } from '../shared/station';
import { ChargeLimits } from './charge/limits';
import { readCatalog, readTariffs, type Catalog, type Evse, type Location } from './node';

/** Change the name when `Catalog` changes. */
const storageKey = 'tomada.drive.catalog.1';

const byId = <T extends { id: string }>(items: T[] = []) =>
  new Map(items.map((each) => [each.id, each]));

class Network {
  private catalog = $state.raw<Catalog>();
  private readAtMs = 0;
  private reading: Promise<void> | undefined;
  /** Why the latest download failed; null after a success. */
  error = $state.raw<unknown>(null);
  isReading = $state(false);

  readonly isLoaded = $derived(this.catalog !== undefined);
  readonly isRestricted = $derived(this.catalog?.isRestricted ?? false);
  readonly locations = $derived(this.catalog?.locations ?? []);
  readonly tariffs = $derived(byId(this.catalog?.tariffs));
  readonly energyPrices = $derived(
    new Map(this.catalog?.tariffs.map((each) => [each.id, energyPrice(each)])));
  readonly companies = $derived(new Map(this.catalog?.companies.map(({ id, name }) => [id, name])));
  private readonly locationsById = $derived(byId(this.locations));
  private readonly evses = $derived(new Map(this.locations.flatMap((location) =>
    location.evses.map((evse) => [evse.id, { evse, location }] as const))));

  /** Shows the stored copy at once, and keeps it up to date. Call it once. */
  start(): void {
    const refresh = () => document.hidden || void this.read(ChargeLimits.catalogAgeMaxMs);
    // Private browsing may have no IndexedDB. The app then needs a connection.
    void this.restore().catch(() => undefined);
    void this.read();
    addEventListener('online', refresh);
    document.addEventListener('visibilitychange', refresh);
    setInterval(refresh, ChargeLimits.catalogRetryMs);
  }

  /** Downloads everything, unless the copy is younger than `ageMaxMs`. A failure keeps the copy. */
  read(ageMaxMs = 0): Promise<void> {
    if (Date.now() - this.readAtMs >= ageMaxMs) {
      this.reading ??= this.download();
    }
    return this.reading ?? Promise.resolve();
  }

  /** Downloads only the tariffs. Throws HttpError. */
  async readTariffs(): Promise<void> {
    const tariffs = await readTariffs();
    this.catalog &&= { ...this.catalog, tariffs };
  }

  location(id: string): Location | undefined {
    return this.locationsById.get(id);
  }

  evse(id: string): { evse: Evse; location: Location } | undefined {
    return this.evses.get(id);
  }

  /** Returns the tariff of a connector; default: of the first one. */
  tariffOf(evse: string, connector?: number) {
    const connectors = this.evse(evse)?.evse.connectors ?? [];
    const chosen = connectors.find((each) => each.number === connector) ?? connectors[0];
    return chosen && this.tariffs.get(chosen.tariff);
  }

  /** Returns the name of an EVSE's location, or else the EVSE's id. */
  nameOf(evse: string, location = ''): string {
    return visible((this.location(location) ?? this.evse(evse)?.location)?.name ?? evse);
  }

  /** Returns the number printed on an EVSE. */
  labelOf(evse: string): string {
    return evseLabel(this.evse(evse)?.evse ?? { id: evse });
  }

  /** Returns the name of the operator of an EVSE or a location. */
  ownerOf(id: string): string {
    const company = id.split('/')[0] ?? '';
    return visible(this.companies.get(company) ?? company);
  }

  private async restore(): Promise<void> {
    const stored = await get<Catalog>(storageKey);
    this.catalog ??= stored;
  }

  private async download(): Promise<void> {
    try {
      // The caller may be an effect, which must not depend on what is read here.
      await Promise.resolve();
      this.isReading = true;
      const catalog = await readCatalog();
      [this.catalog, this.error, this.readAtMs] = [catalog, null, Date.now()];
      await set(storageKey, catalog).catch(() => undefined);
    } catch (cause) {
      this.error = cause;
    } finally {
      [this.reading, this.isReading] = [undefined, false];
    }
  }
}

export const network = new Network();
