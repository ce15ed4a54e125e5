<script lang="ts">
  import Form from '../setup/Form.svelte';
  import { control } from '../world';
  import type { Handshake, Ocpi } from './api';
  import Choice from './Choice.svelte';
  import { t } from './forms.texts';
  import Listener from './Listener.svelte';
  import { changesOf, listOf } from './model';
  import SettingField from './SettingField.svelte';
  import StartFields from './StartFields.svelte';

  interface Props {
    ocpi: Ocpi;
    company: string;
    added: (handshake: Handshake) => void;
    changed: () => void;
  }
  const { ocpi, company, added, changed }: Props = $props();

  const form = $state({
    name: '', parties: '', role: '', starter: 'backend', url: '', token: '', version: 'any',
    networkParty: '', hub: false, origins: '',
    settings: {
      publish: 'false', vat: 'unknown', 'allow-http': 'false', 'send-nulls': 'false',
      'http-errors': 'false',
    },
  });

  const isProvider = $derived(form.role === 'PROVIDER');
  const partner = $derived(/^PARTNER_(.+)/.exec(form.role)?.[1]);
  const isOwn = $derived(!isProvider && !partner);
  const mayBeCpo = $derived(form.role === '' || form.role === 'CPO');

  async function add() {
    const { name, role, version, hub, url, token } = form;
    added(await control.post('/ocpi/connections', {
      name, version,
      ...(isOwn ? { hub, role: role || undefined } : { paymentProvider: isProvider, partner }),
      parties: listOf(form.parties),
      origins: listOf(form.origins),
      networkParty: form.networkParty.trim() || undefined,
      settings: changesOf({ vat: 'unknown' }, form.settings),
      ...(form.starter === 'node' && { url, token: token.trim() }),
    }));
  }
</script>

<Listener {ocpi} {changed} />
<Form label={$t('add')} save={add} back="#/ocpi">
  <div class="card stack">
    <div class="grid" style:--column="14rem">
      <label class="field">
        <span>{$t('name')}</span>
        <input required pattern="[a-z0-9][a-z0-9\-]*" maxlength="32" autocapitalize="none" bind:value={form.name} />
        <small>{$t('name.hint')}</small>
      </label>
      <label class="field">
        <span>{$t(partner ? 'partnerParty' : 'parties')}</span>
        <input required spellcheck="false" bind:value={form.parties} />
        <small>{$t(partner ? 'partnerParty.hint' : 'parties.hint', { example: company.toUpperCase() })}</small>
      </label>
      <label class="field">
        <span>{$t('role')}</span>
        <select bind:value={form.role}>
          <option value="">{$t('role.any')}</option>
          <option value="CPO">{$t('role.cpo')}</option>
          <option value="EMSP">{$t('role.emsp')}</option>
          <option value="PROVIDER">{$t('role.provider')}</option>
          <option value="PARTNER_HUB">{$t('role.hub')}</option>
          <option value="PARTNER_EMSP">{$t('role.partner')}</option>
        </select>
        {#if isProvider}<small>{$t('role.provider.hint')}</small>{/if}
        {#if partner}<small>{$t('role.partner.hint')}</small>{/if}
      </label>
    </div>
    {#if mayBeCpo}<SettingField name="publish" bind:value={form.settings.publish} />{/if}
  </div>
  <div class="card stack" role="group" aria-labelledby="starter">
    <h2 id="starter">{$t('starter')}</h2>
    {#each ['backend', 'node'] as const as each (each)}
      <Choice text={$t(`starter.${each}`)} hint={$t(`starter.${each}.hint`)}>
        <input type="radio" name="starter" value={each} bind:group={form.starter} />
      </Choice>
    {/each}
    {#if form.starter === 'node'}<StartFields bind:url={form.url} bind:token={form.token} />{/if}
  </div>
  <details class="card">
    <summary>{$t('advanced')}</summary>
    <div class="stack">
      <div class="grid" style:--column="14rem">
        <label class="field">
          <span>{$t('version')}</span>
          <select bind:value={form.version}>
            <option value="any">{$t('version.any')}</option>
            {#each ['2.3.0', '2.2.1', '2.1.1'] as each (each)}<option>{each}</option>{/each}
          </select>
          <small>{$t('version.hint')}</small>
        </label>
        {#if mayBeCpo}<SettingField name="vat" bind:value={form.settings.vat} />{/if}
        <label class="field">
          <span>{$t(partner ? 'ownParty' : 'networkParty')}</span>
          <input
            placeholder={(partner ? company : `${company.slice(0, 2)}-TOM`).toUpperCase()}
            bind:value={form.networkParty}
          />
          <small>{$t(partner ? 'ownParty.hint' : 'networkParty.hint')}</small>
        </label>
        <label class="field">
          <span>{$t('origins')}</span>
          <input spellcheck="false" bind:value={form.origins} />
          <small>{$t('origins.hint')}</small>
        </label>
      </div>
      {#if isOwn}
        <Choice text={$t('hub')} hint={$t('hub.hint')}>
          <input type="checkbox" bind:checked={form.hub} />
        </Choice>
      {/if}
      {#each ['allow-http', 'send-nulls', 'http-errors'] as const as name (name)}
        <SettingField {name} bind:value={form.settings[name]} />
      {/each}
    </div>
  </details>
</Form>

<style>
  summary {
    font-weight: 550;
    cursor: pointer;
  }

  details[open] > summary {
    margin-bottom: 1rem;
  }
</style>
