<script lang="ts">
  import QrCode from '@lucide/svelte/icons/qr-code';
  import { visible } from '../../../shared/format';
  import { HttpError } from '../../../shared/http';
  import { resource } from '../../../shared/resource.svelte';
  import { go } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Empty from '../../../shared/ui/Empty.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import Action from '../parts/Action.svelte';
  import SessionList from '../sessions/SessionList.svelte';
  import { t as sessionText } from '../sessions/sessions.texts';
  import { control } from '../world';
  import { accessOf, accessTones, createLink, findDrivers, readPlans } from './api';
  import Cards from './Cards.svelte';
  import { t } from './drivers.texts';
  import PlanChoice from './PlanChoice.svelte';
  import SignInLink from './SignInLink.svelte';

  const { id }: { id: string } = $props();

  const periodMs = 10_000;
  const found = resource(async () => (await findDrivers({ id })).drivers[0] ?? null, periodMs);
  const plans = resource(readPlans);
  const title = $derived(visible(found.data?.name ?? id));
  // A refresh that returns the same name must not reset the field.
  const saved = $derived(found.data?.name ?? '');
  let name = $derived(saved);
  let url = $state<string>();
  let cards = $state<Cards>();

  async function rename() {
    await control.post('/drivers', { id, name });
    found.refresh();
  }

  async function invite() {
    // The dialog has said whose history the link opens.
    url = await createLink(id, found.data?.name ?? id, true);
    found.refresh();
  }

  async function block() {
    // Without a name or a card, a blocked driver would leave the list and could not be erased.
    if (found.data?.name === null) {
      await control.post('/drivers', { id, name: id });
    }
    await control.post('/devices/revoked', { kind: 'car', id }).catch((cause: unknown) => {
      // A driver with no credential and no card has nothing to revoke.
      if (!(cause instanceof HttpError && cause.status === 404)) {
        throw cause;
      }
    });
    url = undefined;
    found.refresh();
    cards?.refresh();
  }

  async function erase() {
    await block();
    await control.post('/devices/erased', { kind: 'car', id });
    go('#/drivers');
  }
</script>

<PageHeader
  {title}
  subtitle={$t('id', { id: visible(id) })}
  back={{ href: '#/drivers', label: $t('tab.drivers') }}
>
  {#if found.data}
    <Action label={$t('rename')} meaning={$t('name.hint')} needs="operate" act={rename}>
      <label class="field">
        <span>{$t('name')}</span>
        <input required pattern=".*\S.*" maxlength="100" bind:value={name} />
      </label>
    </Action>
    <Action
      label={$t('block')}
      meaning={$t('block.means', { name: title })}
      needs="operate"
      act={block}
      danger
    />
    <Action
      label={$t('erase')}
      meaning={$t('erase.means', { name: title })}
      needs="operate"
      act={erase}
      danger
    />
  {/if}
</PageHeader>
<Loaded from={found}>
  {#snippet children(driver)}
    {#if driver === null}
      <Empty title={$t('missing')} />
    {:else}
      <section class="card stack">
        <div class="actions spread">
          <div class="actions">
            <h2>{$t('app')}</h2>
            <Badge tone={accessTones[accessOf(driver)]} text={$t(`access.${accessOf(driver)}`)} />
          </div>
          <Action
            label={$t('link.create')}
            meaning={$t('link.means', { name: title })}
            needs="operate"
            act={invite}
            icon={QrCode}
            primary={driver.access === 'NONE'}
          />
        </div>
        {#if url}<SignInLink {url} />{/if}
      </section>
      {#if plans.data?.length}
        <section class="card actions spread">
          <PlanChoice plans={plans.data} holder={{ driver: id }} changed={plans.refresh} />
        </section>
      {/if}
      <Cards driver={id} bind:this={cards} />
      <h2>{$sessionText('title')}</h2>
      <SessionList driver={id} />
    {/if}
  {/snippet}
</Loaded>
