<script lang="ts">
  import { visible } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import { isUnreachable } from '../../../shared/ui/errors';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import Form from '../setup/Form.svelte';
  import { control } from '../world';
  import { createLink, findDrivers } from './api';
  import CardFields from './CardFields.svelte';
  import { t } from './drivers.texts';
  import SignInLink from './SignInLink.svelte';

  let name = $state('');
  let card = $state({ id: '', label: '' });
  /** Kept if the link fails, so that a retry does not add the driver twice. */
  let id = $state<string>();
  let url = $state<string>();

  /** The drivers from before a request whose response was lost. It may have added one. */
  let before: string[] | null = null;

  async function save() {
    const namesakes = (await findDrivers({ text: name })).drivers.filter((each) => each.name === name.trim());
    id ??= namesakes.find((each) => before?.includes(each.id) === false)?.id;
    const first = id === undefined && card.id.trim() !== ''
      ? { card: card.id, cardLabel: card.label } : {};
    try {
      ({ id } = await control.post('/drivers', { name, id, ...first }));
    } catch (cause) {
      before = isUnreachable(cause) ? before ?? namesakes.map((each) => each.id) : null;
      throw cause;
    }
    url = await createLink(id, name.trim());
  }
</script>

<PageHeader title={$t('add')} back={{ href: '#/drivers', label: $t('tab.drivers') }} />
{#if id !== undefined && url !== undefined}
  <p class="note good" role="status">{$t('added', { name: visible(name.trim()) })}</p>
  <section class="card stack">
    <h2>{$t('link')}</h2>
    <SignInLink {url} />
  </section>
  <div class="actions">
    <a class="button primary" href={link(['drivers', id])}>{$t('open')}</a>
    <a class="button" href="#/">{$t('dashboard')}</a>
  </div>
{:else}
  <Form label={$t('add')} {save} back="#/drivers">
    <section class="card stack">
      <label class="field">
        <span>{$t('name')}</span>
        <input required pattern=".*\S.*" maxlength="100" bind:value={name} />
        <small>{$t('name.hint')}</small>
      </label>
    </section>
    <section class="card stack">
      <h2>{$t('card.optional')}</h2>
      <CardFields bind:card required={false} />
    </section>
  </Form>
{/if}
