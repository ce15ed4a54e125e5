<script lang="ts">
  import { visible } from '../../../shared/format';
  import type { Device, Facts } from '../answers';
  import type { Key } from '../i18n/en';
  import Action from '../parts/Action.svelte';
  import Secret from '../parts/Secret.svelte';
  import When from '../parts/When.svelte';
  import { control, t } from '../world';

  interface Props { facts: Facts }
  const { facts }: Props = $props();

  const kinds: Record<string, Key> = { car: 'devices.car', station: 'devices.station' };
  const credentials: Record<string, Key> = {
    SECRET: 'devices.SECRET', CERTIFICATE: 'devices.CERTIFICATE', TOKEN: 'devices.TOKEN',
  };
  const word = $derived((words: Record<string, Key>, value: string) => {
    const key = words[value];
    return key ? $t(key) : visible(value);
  });
  const devices = $derived(facts.devices ?? []);
  const online = $derived((each: Device) =>
    each.kind !== 'station' ? null
    : facts.stations.find((station) => station.id === each.id)?.online ?? null);

  let kind = $state('station');
  let id = $state('');
  let admitted = $state<{ name: string; secret: string } | null>(null);

  async function admit() {
    admitted = { name: `${kind}/${id}`, secret: await control.admit(kind, id) };
    id = '';
  }
</script>

<h1 tabindex="-1">{$t('nav.devices')}</h1>

<section class="card">
  <h2>{$t('devices.admit')}</h2>
  {#if admitted}
    <h3>{admitted.name}</h3>
    <Secret secret={admitted.secret} />
    <div class="deeds">
      <button type="button" class="button" onclick={() => (admitted = null)}
        >{$t('devices.noted')}</button
      >
    </div>
  {:else}
    <p class="soft">{$t('devices.how')}</p>
    <div class="deeds">
      <Action
        label={$t('devices.token')}
        meaning={$t('devices.tokenMeans')}
        needs="operate"
        ready={/^[a-z0-9-]{1,40}$/.test(id)}
        act={admit}
      >
        <div class="fields">
          <label class="field"
            ><span>{$t('devices.kind')}</span><select bind:value={kind}>
              <option value="station">{$t('devices.station')}</option>
              <option value="car">{$t('devices.car')}</option>
            </select></label
          >
          <label class="field"
            ><span>{$t('devices.id')}</span><input
              bind:value={id}
              maxlength="40"
              autocapitalize="off"
              aria-invalid={id !== '' && !/^[a-z0-9-]{1,40}$/.test(id)}
            /></label
          >
        </div>
      </Action>
    </div>
  {/if}
</section>

<section class="card">
  <h2>{$t('devices.all')}</h2>
  {#if devices.length === 0}<p>{$t('devices.none')}</p>{/if}
  <ul class="rows">
    {#each devices as each (`${each.kind}/${each.id} ${each.credential}`)}
      <li>
        <div class="row spread">
          <span><strong>{visible(each.id)}</strong> <span class="soft">{word(kinds, each.kind)}</span></span>
          <span class="small end"
            >{word(credentials, each.credential)}{#if each.until}{' '}{$t('devices.until')}
              <When at={each.until} />{/if}{#if online(each) !== null}{' · '}{$t(
                online(each) ? 'devices.online' : 'devices.offline')}{/if}</span
          >
          <Action
            label={$t('devices.revoke')}
            meaning={$t('devices.revokeMeans', { device: visible(each.id) })}
            needs="operate"
            act={() => control.revoke(each.kind, each.id)}
            quiet
          />
        </div>
      </li>
    {/each}
  </ul>
</section>

<style>
  .end {
    flex: 1 1 auto;
    text-align: right;
  }

  @media (max-width: 560px) {
    .end {
      flex-basis: 100%;
      text-align: left;
    }
  }
</style>
