// The driver's own company. It is cached, so that the support contact is there while offline.
import { call, type Company, type Support } from './api';

const storageKey = 'tomada.drive.company';

function cached(): Company | null {
  try {
    return JSON.parse(localStorage.getItem(storageKey) ?? 'null') as Company | null;
  } catch {
    return null;
  }
}

class OwnCompany {
  private known = $state.raw(cached());

  get name(): string {
    return this.known?.name ?? 'Tomada';
  }

  get support(): Support {
    return this.known?.support ?? {};
  }

  get pushKey(): string | undefined {
    return this.known?.pushKey;
  }

  async read(): Promise<void> {
    try {
      this.known = await call('GET company', {}, null);
      localStorage.setItem(storageKey, JSON.stringify(this.known));
    } catch {
      // The cached values stay until the next connection.
    }
  }
}

export const company = new OwnCompany();
