<script lang="ts">
  // The problems of one connection, or of all.
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { resource } from '../../../shared/resource.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { problemsMax, readProblems } from './api';
  import { groupProblems } from './model';
  import ProblemGroup from './ProblemGroup.svelte';
  import { t } from './problems.texts';

  interface Props {
    connection?: string;
    /** The number of problems that the node reports. The list is loaded again when it changes. */
    count: number;
    changed: () => void;
  }
  const { connection = '', count, changed }: Props = $props();

  const periodMs = 60_000;
  const total = $derived(count);
  const list = resource(
    async (signal) => ({ total, problems: await readProblems(connection, signal) }), periodMs);

  function refresh() {
    list.refresh();
    changed();
  }
</script>

<Loaded from={list}>
  {#snippet children(data)}
    {#each groupProblems(data.problems) as group (group.id)}
      <ProblemGroup {group} namesConnection={connection === ''} changed={refresh} />
    {:else}
      <Empty icon={CircleCheck} title={$t('none')} text={$t('none.text')} />
    {/each}
    {#if data.problems.length >= problemsMax}
      <p class="soft">{$t('limited', { n: data.problems.length, all: data.total })}</p>
    {/if}
  {/snippet}
</Loaded>
