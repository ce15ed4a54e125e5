<script lang="ts">
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { link } from '../../../shared/router';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { t as ui } from '../../../shared/ui/texts';
  import type { Facts } from '../answers';
  import { t as driverText } from '../drivers/drivers.texts';
  import { sessionLink } from '../sessions/history';
  import { nameOf, type Schemas } from '../setup/api';
  import { cash, control, dated, named } from '../world';
  import { t } from './search.texts';
  import { withoutKind } from './typed';

  const { facts }: { facts: Facts } = $props();

  const typingMs = 200;
  const kinds = ['drivers', 'cards', 'evses', 'sessions', 'documents', 'payments'] as const;

  /** It may be a card's ID, so it stays out of the address and the browser's history. */
  let typed = $state('');
  const result = resource(async (signal) => {
    const text = withoutKind(typed);
    await new Promise((resume) => setTimeout(resume, typingMs));
    return { found: text === '' || signal.aborted ? null : await control.post('/search', { text }) };
  });

  const isOpen = (reference: string) => facts.accounts?.open.some((each) => each.reference === reference);

  const pageOf = ({ kind, period }: Schemas['FoundDocument']) => ({
    PARTNER_INVOICE: link(['finance', 'partners', 'invoices'], { month: String(period) }),
    PARTNER_PAYMENT: link(['finance', 'partners', 'payments']),
  })[kind] ?? link(['finance', 'periods', period]);

  const describe = $derived(({ drivers, cards, evses, sessions, documents, payments }: Schemas['StaffSearch']) => ({
    drivers: drivers.map(({ id, name }) => ({ href: link(['drivers', id]), name: name ?? id, detail: id })),
    cards: cards.map(({ number, id, label, status }) => ({
      href: link(['cards', number]),
      name: label ?? $driverText('card.number', { n: id }),
      detail: `${id} · ${$driverText(`status.${status as 'VALID' | 'BLOCKED' | 'EXPIRED'}`)}`,
    })),
    evses: evses.map(({ id, label, station, location }) => ({
      href: link(['chargers', id]),
      name: label ?? nameOf(id),
      detail: station === null ? location : `${$t('station', { name: station })} · ${location}`,
    })),
    sessions: (sessions ?? []).map(({ id, startedAt, evse, location }) => ({
      href: sessionLink(id),
      name: $dated(startedAt),
      detail: `${id.slice(0, 8)} · ${location ?? nameOf(evse)}`,
    })),
    documents: (documents ?? []).map((each) => ({
      href: pageOf(each),
      name: each.number,
      detail: `${$named(each.partner)} · ${$cash(each.total)}`,
    })),
    payments: payments.map(({ period, reference, payment: { amount, from, to } }) => ({
      href: link(isOpen(reference) ? ['finance', 'payments'] : ['finance', 'periods', period]),
      name: reference,
      detail: $t('payment', { amount: $cash(amount), from: $named(from), to: $named(to) }),
    })),
  }));

  /** Waits until the frame has focused the heading of a new page. */
  function focus(input: HTMLInputElement) {
    const timer = setTimeout(() => input.focus());
    return () => clearTimeout(timer);
  }
</script>

<PageHeader title={$t('title')} />
<div class="card" role="search">
  <label class="field">
    <span>{$t('field')}</span>
    <input type="search" autocomplete="off" maxlength="200" bind:value={typed} {@attach focus} />
    <small>{$t('hint')}</small>
  </label>
</div>
<Loaded from={result}>
  {#snippet children({ found })}
    {#if found}
      {const all = $derived(describe(found))}
      {const n = $derived(kinds.reduce((sum, kind) => sum + all[kind].length, 0))}
      <p class="soft" role="status">
        {#if found.hasMore}{$t('more')}{:else if n > 0}{$ui('results', { n })}{:else}{$ui('results.none')}{/if}
      </p>
      {#each kinds.filter((kind) => all[kind].length > 0) as kind (kind)}
        <section class="card stack" aria-label={$t(kind)}>
          <h2>{$t(kind)}</h2>
          <ul class="rows">
            {#each all[kind] as { href, name, detail }, i (i)}
              <li>
                <div><a {href}>{visible(name)}</a></div>
                <div class="soft small">{visible(detail)}</div>
              </li>
            {/each}
          </ul>
        </section>
      {/each}
    {/if}
  {/snippet}
</Loaded>
