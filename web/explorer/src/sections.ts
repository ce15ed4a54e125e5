// The two levels of the navigation.
import Activity from '@lucide/svelte/icons/activity';
import Blocks from '@lucide/svelte/icons/blocks';
import House from '@lucide/svelte/icons/house';
import MapPin from '@lucide/svelte/icons/map-pin';
import Network from '@lucide/svelte/icons/network';
import Receipt from '@lucide/svelte/icons/receipt-text';
import type { Icon } from '../../shared/ui/types';
import type { Key } from './i18n/translate';
import type { Route } from './route';

export interface Tab {
  name: Key;
  href: string;
  views: Route['view'][];
}

const tab = (name: Key, path: string, ...views: Route['view'][]): Tab =>
  ({ name, href: `#/${path}`, views });

export const sections: { name: Key; icon: Icon; tabs: [Tab, ...Tab[]] }[] = [
  { name: 'nav.overview', icon: House, tabs: [tab('nav.overview', '', 'overview')] },
  {
    name: 'nav.chargers',
    icon: MapPin,
    tabs: [
      tab('nav.stations', 'stations', 'stations', 'site'),
      tab('nav.prices', 'prices', 'prices'),
    ],
  },
  {
    name: 'nav.activity',
    icon: Activity,
    tabs: [
      tab('nav.numbers', 'numbers', 'numbers'),
      tab('nav.trips', 'trips', 'trips', 'trip'),
      tab('nav.waiting', 'waiting', 'waiting'),
    ],
  },
  {
    name: 'nav.billing',
    icon: Receipt,
    tabs: [
      tab('nav.cdrs', 'bills', 'bills', 'bill'),
      tab('nav.settlements', 'settlements', 'settlements', 'settlement'),
      tab('nav.disputes', 'disputes', 'disputes'),
    ],
  },
  {
    name: 'nav.network',
    icon: Network,
    tabs: [
      tab('nav.companies', 'companies', 'companies'),
      tab('nav.consensus', 'consensus', 'consensus'),
      tab('nav.governance', 'governance', 'governance'),
    ],
  },
  {
    name: 'nav.ledger',
    icon: Blocks,
    tabs: [
      tab('nav.summary', 'ledger', 'ledger'),
      tab('nav.blocks', 'blocks', 'blocks', 'block', 'genesis'),
      tab('nav.transactions', 'transactions', 'transactions', 'transaction'),
      tab('nav.evidence', 'evidence', 'evidences', 'evidence'),
    ],
  },
];
