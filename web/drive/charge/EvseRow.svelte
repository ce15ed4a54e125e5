<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { language } from '../../shared/reader';
  import { link } from '../../shared/router';
  import { evseLabel, keepsName } from '../../shared/station';
  import type { Evse } from '../node';
  import { describeConnectors } from './describe';
  import Status from './Status.svelte';

  const { evse, status, place }: { evse: Evse; status: string; place?: string } = $props();
</script>

<li>
  <a href={link(['charge', evse.id])}>
    <span class="names">
      <strong>{evseLabel(evse)}</strong>
      {#if place}<span class="small">{place}</span>{/if}
      <span class="soft small">{describeConnectors([evse], $language)}</span>
      {#if evse.keeps}<span class="soft small">{keepsName(evse.keeps, $language)}</span>{/if}
    </span>
    <Status statuses={[status]} />
    <ChevronRight aria-hidden="true" />
  </a>
</li>

<style>
  li {
    border-top: 1px solid var(--faint);
    list-style: none;
  }

  li:first-child {
    border: 0;
  }

  a {
    display: flex;
    align-items: center;
    gap: 0.4rem;
    padding: 0.55rem 0;
    color: inherit;
    text-decoration: none;
  }

  a:hover strong {
    color: var(--accent);
  }

  .names {
    display: grid;
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
