<script lang="ts">
  // A choice among points that are too close together to click on the map.
  import X from '@lucide/svelte/icons/x';
  import { visible } from '../format';
  import { t } from './map.texts';
  import type { MapPoint } from './things';

  interface Props {
    points: MapPoint[];
    /** Receives the chosen point's id, if there is one. */
    close: (id?: string) => void;
  }
  const { points, close }: Props = $props();
</script>

<div
  class="card"
  role="dialog"
  tabindex="-1"
  aria-label={$t('samePlace')}
  onkeydown={(event) => event.key === 'Escape' && close()}
  {@attach (element) => element.focus()}
>
  <div class="title">
    <strong>{$t('samePlace')}</strong>
    <button type="button" aria-label={$t('close')} onclick={() => close()}>
      <X aria-hidden="true" />
    </button>
  </div>
  {#each points as { id, name } (id)}
    <button type="button" onclick={() => close(id)}>{visible(name)}</button>
  {/each}
</div>

<style>
  .card {
    position: absolute;
    top: 10px;
    left: 10px;
    display: grid;
    width: min(20rem, calc(100% - 66px));
    max-height: calc(100% - 44px);
    padding: 4px;
    overflow: auto;
  }

  .title {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-left: 0.6rem;
  }

  button {
    padding: 0.5rem 0.6rem;
    border: 0;
    border-radius: 7px;
    background: none;
    text-align: left;
    overflow-wrap: anywhere;
    cursor: pointer;
  }

  button:hover {
    background: var(--accent-wash);
  }
</style>
