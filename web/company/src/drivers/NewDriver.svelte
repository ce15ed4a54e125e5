<script lang="ts">
  import { visible } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import Form from '../setup/Form.svelte';
  import { control } from '../world';
  import { createLink } from './api';
  import CardFields from './CardFields.svelte';
  import { t } from './drivers.texts';
  import SignInLink from './SignInLink.svelte';

  let name = $state('');
  let card = $state({ id: '', label: '' });
  /** Kept if the link fails, so that a retry does not add the driver twice. */
  let id = $state<string>();
  let url = $state<string>();

  async function save() {
    const first = id === undefined && card.id.trim() !== ''
      ? { card: card.id, cardLabel: card.label } : {};
    ({ id } = await control.post('/drivers', { name, id, ...first }));
    url = await createLink(id);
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
