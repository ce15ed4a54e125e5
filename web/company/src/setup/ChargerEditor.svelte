<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { untrack } from 'svelte';
  import { visible } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import { language } from '../../../shared/reader';
  import { plugName } from '../../../shared/station';
  import { errorText } from '../../../shared/ui/errors';
  import type { PutEvse, PutLocation } from '../answers';
  import Action from '../parts/Action.svelte';
  import { maxBytes } from '../parts/maxBytes';
  import { keepSecret } from '../parts/secrets';
  import { control } from '../world';
  import { deviceIdOf, nameOf, type Schemas } from './api';
  import { hasDuplicates, nextPoint, toEvses } from './chargePoints';
  import ChargerAccess from './ChargerAccess.svelte';
  import ConnectorFields from './ConnectorFields.svelte';
  import Form from './Form.svelte';
  import GatewayFields from './GatewayFields.svelte';
  import { t } from './setup.texts';

  interface Props {
    locations: PutLocation[];
    evses: PutEvse[];
    withdrawn: PutEvse[];
    tariffs: string[];
    chargers: Schemas['Charger'][];
    gateway: Schemas['Gateway'];
    back: string;
    /** A published EVSE that the station is for. */
    evse: string | null;
  }
  const {
    locations, evses, withdrawn, tariffs, chargers, gateway: loaded, back, evse: wanted,
  }: Props = $props();

  let gateway = $derived(loaded);
  const form = $state(untrack(() => ({
    identity: '',
    location: locations.length === 1 ? locations[0]?.location ?? '' : '',
    points: [{
      ...nextPoint([], tariffs[0] ?? ''),
      existing: evses.find((each) => each.evse === wanted)?.evse ?? '',
    }],
    listen: loaded.listen ?? '127.0.0.1:9000',
    opens: true,
  })));
  let added = $state.raw<{ access: Schemas['ChargerAccess']; evse: string } | null>(null);
  let offerFailure = $state.raw<unknown>(null);

  const device = $derived(deviceIdOf(form.identity));
  const isTaken = $derived(chargers.some((each) => deviceIdOf(each.charger) === device));
  const assigned = $derived(new Set(chargers.flatMap((each) => each.evses)));
  const unassigned = $derived(
    evses.filter((each) => each.location === form.location && !assigned.has(each.evse)));
  const isDuplicated = $derived(hasDuplicates(form.points));

  async function startGateway() {
    gateway = await control.post('/ocpp/gateway', { listen: form.listen });
  }

  async function save() {
    const identity = form.identity.trim();
    if (gateway.mode === 'OFF') {
      await startGateway();
    }
    const { text: key } = await control.post('/ocpp/keys', { charger: identity });
    const all = toEvses(form.points, { identity, key, location: form.location }, evses, withdrawn);
    await Promise.all(all.filter((each) => !evses.includes(each))
      .map((each) => control.submit('PutEvse', each)));
    const access = await control.post('/ocpp/chargers', {
      charger: identity,
      evses: all.map(({ evse }, i) =>
          `${evse}=${form.points[i]?.numbers.replaceAll(' ', '') ?? ''}`),
    });
    keepSecret('password', access.name, access.password);
    // The password is returned only once, so it is shown even if this step fails.
    await Promise.all((form.opens ? all : []).map(({ evse }) =>
      control.post('/evses/{name}/mode', { mode: 'RESERVABLE' }, { name: nameOf(evse) })))
      .catch((cause: unknown) => (offerFailure = cause));
    added = { access, evse: all[0]?.evse ?? '' };
    scrollTo(0, 0);
  }
</script>

{#if added}
  <p class="note good" role="status">{$t('charger.added', { name: visible(added.access.name) })}</p>
  {#if offerFailure !== null}
    <p class="note bad" role="alert">{$t('charger.notOpen')} {$errorText(offerFailure)}</p>
  {/if}
  <section class="card stack">
    <h2>{$t('access')}</h2>
    <ChargerAccess access={added.access} evse={added.evse} />
  </section>
  <div class="actions">
    <a class="button primary" href={link(['chargers', added.evse])}>{$t('charger.open')}</a>
    <a class="button" href="#/">{$t('dashboard')}</a>
  </div>
{:else}
  <Form label={$t('charger.add')} {save} {back} ready={!isTaken && !isDuplicated}>
    <section class="card stack">
      <h2>{$t('charger')}</h2>
      <div class="grid" style:--column="14rem">
        <label class="field">
          <span>{$t('charger.identity')}</span>
          <input
            required
            maxlength="48"
            pattern=".*[A-Za-z0-9].*"
            autocapitalize="off"
            spellcheck="false"
            aria-invalid={isTaken}
            bind:value={form.identity}
          />
          <small>{$t('charger.identity.hint')}</small>
        </label>
        <label class="field">
          <span>{$t('location')}</span>
          <select
            required
            bind:value={form.location}
            onchange={() => form.points.forEach((point) => (point.existing = ''))}
          >
            {#each locations.toSorted((a, b) =>
              a.name.localeCompare(b.name)) as each (each.location)}
              <option value={each.location}>{visible(`${each.name} · ${each.city}`)}</option>
            {/each}
          </select>
        </label>
      </div>
      {#if isTaken}<p class="note bad" role="status">{$t('charger.taken')}</p>{/if}
    </section>

    <section class="card stack">
      <div>
        <h2>{$t('points')}</h2>
        <p class="soft small">{$t('points.hint')}</p>
      </div>
      {#each form.points as point, i (point)}
        <div class="point stack" role="group" aria-label={$t('point', { n: i + 1 })}>
          <div class="row spread">
            <h3>{$t('point', { n: i + 1 })}</h3>
            {#if form.points.length > 1}
              <button type="button" class="link" onclick={() => form.points.splice(i, 1)}>
                {$t('remove')}
              </button>
            {/if}
          </div>
          {#if unassigned.length > 0}
            <label class="field">
              <span>{$t('point.which')}</span>
              <select bind:value={point.existing}>
                <option value="">{$t('point.new')}</option>
                {#each unassigned as { evse, label, connectors } (evse)}
                  <option value={evse}>
                    {visible(label ?? nameOf(evse))} ·
                    {connectors.map((each) => plugName(each.standard, $language)).join(', ')}
                  </option>
                {/each}
              </select>
              <small>{$t('point.which.hint')}</small>
            </label>
          {/if}
          <div class="grid" style:--column="8.5rem">
            <label class="field">
              <span>{$t('point.numbers')}</span>
              <input required pattern="[1-9]\d?(, ?[1-9]\d?)*" bind:value={point.numbers} />
            </label>
            {#if point.existing === ''}
              <ConnectorFields bind:connector={point.connector} />
              <label class="field">
                <span>{$t('tariff')}</span>
                <select bind:value={point.tariff}>
                  {#each tariffs as id (id)}<option value={id}>{nameOf(id)}</option>{/each}
                </select>
              </label>
              <label class="field">
                <span>{$t('point.label')}</span>
                <input maxlength="32" {@attach maxBytes(64)} placeholder={$t('optional')} bind:value={point.label} />
              </label>
            {/if}
          </div>
        </div>
      {/each}
      {#if isDuplicated}<p class="note bad" role="status">{$t('points.duplicate')}</p>{/if}
      <div class="actions">
        <button
          type="button"
          class="button"
          onclick={() => form.points.push(nextPoint(form.points, ''))}
        >
          <Plus aria-hidden="true" />{$t('point.add')}
        </button>
      </div>
      <label><input type="checkbox" bind:checked={form.opens} /> {$t('charger.opens')}</label>
    </section>

    {#if gateway.mode === 'OFF'}
      <section class="card stack">
        <div>
          <h2>{$t('gateway')}</h2>
          <p class="soft small">{$t('gateway.off')}</p>
        </div>
        <GatewayFields bind:listen={form.listen} />
      </section>
    {/if}
  </Form>
  {#if gateway.mode !== 'OFF'}
    <div class="row soft small">
      {$t(gateway.isListening || gateway.mode !== 'SEPARATE' ? 'gateway.on' : 'gateway.separate', {
        listen: gateway.listen ?? '',
      })}
      {#if gateway.mode === 'NODE' || (gateway.mode === 'SEPARATE' && !gateway.isListening)}
        <Action
          label={$t(gateway.mode === 'NODE' ? 'gateway.move' : 'gateway.start')}
          meaning={$t('gateway.move.means')}
          needs="operate"
          act={startGateway}
          quiet
        >
          <GatewayFields bind:listen={form.listen} />
        </Action>
      {/if}
    </div>
  {/if}
{/if}

<style>
  .point {
    gap: 0.6rem;
    padding-top: 0.8rem;
    border-top: 1px solid var(--line);
  }
</style>
