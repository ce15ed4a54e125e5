<script lang="ts">
  // A part whose script comes when it is asked for, so that the first load stays small.
  import type { Component } from 'svelte';
  import { t } from '../world';

  interface Props {
    script: () => Promise<{ default: Component }>;
    /** Stands there at once, for the focus to go to. */
    title: string;
  }
  const { script, title }: Props = $props();
</script>

<div class="stack">
  <h1 tabindex="-1">{title}</h1>
  {#await script()}
    <p class="soft" role="status">{$t('loading')}</p>
  {:then { default: View }}
    <View />
  {:catch}
    <!-- A browser does not ask twice for a script that it did not get. -->
    <p class="row" role="alert">
      <strong>{$t('problem.unreachable')}</strong>
      <button type="button" class="button" onclick={() => location.reload()}
        >{$t('problem.again')}</button
      >
    </p>
  {/await}
</div>
