<script lang="ts">
  import { visible } from '../../../shared/format';
  import type { AuditPage } from '../answers';
  import { control, t, when } from '../world';

  interface Props { newest: AuditPage }
  const { newest }: Props = $props();

  let older = $state<AuditPage | null>(null);
  let problem = $state('');
  const page = $derived(older ?? newest);

  async function turn(before: number) {
    try {
      older = await control.auditLog(before);
      problem = '';
    } catch (cause) {
      problem = visible(cause instanceof Error ? cause.message : String(cause));
    }
  }

  const shorten = (subject: string) => subject.replace(/\b([0-9a-f]{8})[0-9a-f]{56}\b/, '$1');
</script>

<table class="folds">
  <thead>
    <tr>
      <th>{$t('audit.time')}</th>
      <th>{$t('audit.actor')}</th>
      <th>{$t('audit.action')}</th>
      <th>{$t('audit.result')}</th>
    </tr>
  </thead>
  <tbody>
    {#each page.items as each (each.number)}
      <tr>
        <td data-name={$t('audit.time')}>{$when(each.time, 'minute')}</td>
        <td data-name={$t('audit.actor')}
          ><span>{each.actor} <span class="small soft">{each.address}</span></span></td
        >
        <td data-name={$t('audit.action')}
          ><span><code>{each.action}</code> {visible(shorten(each.subject ?? ''))}</span></td
        >
        <td data-name={$t('audit.result')}
          >{each.status === null ? $t('audit.unknown')
            : each.status < 300 ? $t('audit.done') : $t('audit.failed', { n: each.status })}</td
        >
      </tr>
    {/each}
  </tbody>
</table>
{#if problem !== ''}<p class="note bad" role="alert">{problem}</p>{/if}
<div class="deeds">
  {#if older}
    <button type="button" class="button" onclick={() => (older = null)}>{$t('audit.newest')}</button>
  {/if}
  {#if page.before !== null}
    {@const before = page.before}
    <button type="button" class="button" onclick={() => turn(before)}>{$t('audit.older')}</button>
  {/if}
</div>

<style>
  td > span {
    overflow-wrap: anywhere;
  }
</style>
