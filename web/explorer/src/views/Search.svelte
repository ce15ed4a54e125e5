<script lang="ts">
  import { get } from 'svelte/store';
  import { zone } from '../../../shared/reader';
  import { visible } from '../../../shared/format';
  import { Limits } from '../limits';
  import { load } from '../load.svelte';
  import Result from '../parts/Result.svelte';
  import SearchField from '../parts/SearchField.svelte';
  import { search } from '../search';
  import { api, language, ledgerMs, t } from '../world';

  interface Props {
    text: string;
  }
  const { text }: Props = $props();

  const found = load(
    () => `search ${$language} ${String($zone)} ${text}`,
    () => search(
      text, api, { language: $language, zone: $zone }, new Date(get(ledgerMs)).getFullYear()),
  );

  // One hit is what was meant; going back leads to where the search began, not into it again.
  $effect(() => {
    const [only, ...more] = found.data ?? [];
    if (!found.loading && only !== undefined && only.date === undefined && more.length === 0) {
      location.replace(only.href);
    }
  });
</script>

<div class="stack">
  <SearchField />
  <Result from={found}>
    {#snippet children(hits)}
      {#if hits.length > 0}
        <section class="card">
          <ul class="rows">
            {#each hits as hit (`${hit.href} ${String(hit.date)}`)}
              <li>
                <a href={hit.href}>{visible(hit.title)}</a>
                <div class="soft small">
                  {$t(hit.kind)}{#if hit.date}{' · '}{$t('search.readAs', { date: hit.date })}{/if}
                </div>
              </li>
            {/each}
          </ul>
        </section>
      {:else}
        <div class="card" role="status">
          {#if text !== ''}<p><strong>{$t('search.none')}</strong></p>{/if}
          <p>{$t('search.try')}</p>
          <ul>
            <li>{$t('search.tryName')}</li>
            <li>{$t('search.tryNumber')}</li>
            <li>{$t('search.tryDate')}</li>
            <li>{$t('search.tryReference')}</li>
            <li>{$t('search.tryId')}</li>
            <li>{$t('search.tryHash', { n: Limits.searchPagesMax * Limits.listPageSize })}</li>
          </ul>
        </div>
      {/if}
    {/snippet}
  </Result>
</div>
