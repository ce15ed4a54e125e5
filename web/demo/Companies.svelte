<script lang="ts">
  import Company from '../explorer/src/parts/Company.svelte';
  import { integer } from '../shared/format';
  import { language } from '../shared/reader';
  import Badge from '../shared/ui/Badge.svelte';
  import { t } from './demo.texts';
  import Outcome from './Outcome.svelte';
  import { appAddress, type Activity, type Member } from './state';

  interface Props {
    companies: Member[];
    activity: Activity | null;
    /** Whether the demo has stopped responding, so that the nodes' states are unknown. */
    isStale: boolean;
    isLocked: boolean;
    act: (name: string) => Promise<void>;
  }
  const { companies, activity, isStale, isLocked, act }: Props = $props();

  const tones = { up: 'calm', starting: 'wait', down: 'bad', unknown: 'wait' } as const;
</script>

<ul class={['grid', { many: companies.length > 3 }]} aria-label={$t('companies')}>
  {#each companies as company (company.id)}
    {const { id, name, height, stateRoot } = $derived(company)}
    {const node = $derived(isStale ? 'unknown' : company.node)}
    {const isLeader = $derived(company.isLeader && !isStale)}
    {const verb = $derived(company.node === 'up' ? 'stop' : 'start')}
    <li class={['card', { leader: isLeader, down: node === 'down' }]} aria-label={name}>
      <div>
        <p class="row">
          <strong><Company {id} /></strong>
          <Badge text={$t(isLeader ? 'leader' : `node.${node}`)} tone={isLeader ? 'good' : tones[node]} />
        </p>
        <p class="row soft details">
          {#if node === 'up'}
            <a href={appAddress(`staff/${id}`, $language)} target="_blank">{$t('open.staff')}</a>
          {/if}
          {#if !isStale && height !== null && stateRoot !== null}
            {$t('head', { height: integer(height, $language), root: stateRoot.slice(0, 6) })}
          {/if}
        </p>
      </div>
      <button
        type="button"
        class={['button', { primary: verb === 'start' }]}
        aria-label="{$t(`action.${verb}`)} {name}"
        disabled={isLocked}
        onclick={() => act(`${verb}/${id}`)}>{$t(`action.${verb}`)}</button
      >
      <Outcome activity={activity?.action.endsWith(`/${id}`) ? activity : null} />
    </li>
  {/each}
</ul>

<style>
  ul {
    --column: 20rem;
    margin: 0;
    padding: 0;
  }

  .many {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, var(--column)), 1fr));
    gap: 0.5rem;
    font-size: 0.86rem;
  }

  .many li {
    padding: 0.4rem 0.6rem;
  }

  .many .row {
    gap: 0 0.5rem;
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-content: start;
    align-items: center;
    column-gap: 0.5rem;
    padding-block: 0.65rem;
  }

  .leader {
    border-color: var(--accent);
  }

  .down {
    border-color: var(--bad);
    border-style: dashed;
  }

  .details {
    min-height: 1.5em;
    font-size: 0.84rem;
    font-variant-numeric: tabular-nums;
  }
</style>
