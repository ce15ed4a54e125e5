<script lang="ts">
  // Creates an invitation or an API token, and shows it once.
  import { t } from '../world';
  import Action from './Action.svelte';
  import RolePicker from './RolePicker.svelte';

  interface Props {
    label: string;
    meaning: string;
    nameLabel: string;
    /** The text above the secret. */
    note: (name: string) => string;
    create: (name: string, roles: string[]) => Promise<string>;
  }
  const { label, meaning, nameLabel, note, create }: Props = $props();

  let name = $state('');
  let roles = $state<string[]>([]);
  let created = $state<{ name: string; secret: string } | null>(null);
  const isValid = $derived(/^[\w.+'@-]{1,100}$/.test(name));

  /** Shows a secret that was created elsewhere. */
  export function show(owner: string, secret: string) {
    created = { name: owner, secret };
  }

  async function submit() {
    show(name, await create(name, roles));
    name = '';
    roles = [];
  }
</script>

{#if created}
  <div class="note stack" role="status">
    <p>{note(created.name)}</p>
    <p><code>{created.secret}</code></p>
    <p>
      <button type="button" class="button" onclick={() => (created = null)}
        >{$t('access.close')}</button
      >
    </p>
  </div>
{:else}
  <div class="deeds">
    <Action {label} {meaning} needs="admin" ready={isValid} act={submit}>
      <label class="field"
        ><span>{nameLabel}</span><input
          bind:value={name}
          maxlength="100"
          autocapitalize="off"
          aria-invalid={name !== '' && !isValid}
        /></label
      >
      <RolePicker bind:roles />
    </Action>
  </div>
{/if}

<style>
  code {
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>
