<script lang="ts">
  // When a site is open, as a form.
  import { visible } from '../../../shared/format';
  import type { PutLocation } from '../answers';
  import { days, linesOf, readLine, readLines } from '../hours';
  import { control, language, may, t } from '../world';
  import Action from './Action.svelte';

  interface Props { location: PutLocation }
  const { location }: Props = $props();

  const published = $derived(linesOf(location.hours));
  /** What was typed; null while nothing is. */
  let edited = $state<string[] | null>(null);
  const lines = $derived(edited ?? published);
  const hours = $derived(readLines(lines, location.hours));
  const isChanged = $derived(lines.some((line, i) => line.trim() !== published[i]));

  const name = $derived(new Intl.DateTimeFormat($language, { weekday: 'long', timeZone: 'UTC' }));
  // The first day of 2024 was a Monday.
  const dayName = $derived((i: number) => name.format(Date.UTC(2024, 0, 1 + i)));

  async function publish() {
    const { hours: _, ...rest } = location;
    await control.submit('PutLocation', hours ? { ...rest, hours } : rest);
    edited = null;
  }
</script>

<section class="card">
  <h2>{$t('hours.title')}</h2>
  <p class="soft small">{$t('hours.how', { zone: visible(location.timeZone) })}</p>
  <div class="week">
    {#each days as day, i (day)}
      <label
        ><span>{dayName(i)}</span><input
          value={lines[i]}
          readonly={!$may('operate')}
          placeholder={$t('hours.closed')}
          aria-invalid={readLine(day, lines[i] ?? '') === null}
          oninput={(event) => (edited = lines.with(i, event.currentTarget.value))}
        /></label
      >
    {/each}
  </div>
  {#if hours === null}<p class="note bad" role="status">{$t('hours.wrong')}</p>{/if}
  {#if isChanged}
    <div class="deeds">
      <Action
        label={$t('hours.publish')}
        meaning={$t('hours.means')}
        needs="operate"
        ready={hours !== null}
        act={publish}
        primary
      />
      <button type="button" class="button" onclick={() => (edited = null)}
        >{$t('form.reset')}</button
      >
    </div>
  {/if}
</section>

<style>
  .week {
    display: grid;
    gap: 0.35rem;
    max-width: 30rem;
    margin: 0.6rem 0;
  }

  label {
    display: grid;
    grid-template-columns: 8rem minmax(0, 1fr);
    align-items: center;
  }
</style>
