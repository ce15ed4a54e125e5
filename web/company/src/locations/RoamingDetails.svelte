<script lang="ts">
  // A location's postcode and owner, or the official ID of one of its charge points.
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Dialog from '../../../shared/ui/Dialog.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import { control, may } from '../world';
  import { t } from './roaming.texts';

  const { location, evse }: { location: string; evse?: string } = $props();

  // The page refreshes its props. The details are read again only for another location.
  const id = $derived(location);
  const details = resource((signal) => control.get('/location-details', signal, { location: id }));
  const ids = $derived(details.data?.evses.find((each) => each.evse === evse));
  const action = $derived($t(evse ? 'set.evse' : 'set.location'));

  let isOpen = $state(false);
  let postcode = $state('');
  let owner = $state('');
  let officialId = $state('');

  function open() {
    postcode = details.data?.postcode ?? '';
    owner = details.data?.owner ?? '';
    officialId = ids?.officialId ?? '';
    isOpen = true;
  }

  const act = () => control.post(
    '/location-details', { location, ...(evse ? { evse, officialId } : { postcode, owner }) });

  function close() {
    isOpen = false;
    details.refresh();
  }
</script>

<section class="card stack" aria-label={$t('title')}>
  <div><h2>{$t('title')}</h2></div>
  <Loaded from={details}>
    {#snippet children(data)}
      <dl class="facts">
        {#if evse}
          <dt>{$t('officialId')}</dt>
          <dd>{ids?.officialId ?? ids?.defaultId ?? '—'}</dd>
        {:else}
          <dt>{$t('postcode')}</dt>
          <dd>{data.postcode ?? $t('postcode.none')}</dd>
          <dt>{$t('owner')}</dt>
          <dd>{visible(data.owner ?? $t('owner.none'))}</dd>
        {/if}
      </dl>
      {#if $may('operate')}
        <div class="actions"><button type="button" class="button" onclick={open}>{action}</button></div>
      {/if}
    {/snippet}
  </Loaded>
</section>
{#if isOpen}
  <Dialog title={action} confirm={$t('save')} {act} {close}>
    {#if evse}
      <label class="field">
        <span>{$t('officialId')}</span>
        <input bind:value={officialId} />
        <small>{$t('officialId.hint', { id: ids?.defaultId ?? '' })}</small>
      </label>
    {:else}
      <label class="field"><span>{$t('postcode')}</span><input maxlength="10" bind:value={postcode} /></label>
      <label class="field">
        <span>{$t('owner')}</span>
        <input maxlength="100" placeholder={$t('owner.none')} bind:value={owner} />
      </label>
    {/if}
  </Dialog>
{/if}
