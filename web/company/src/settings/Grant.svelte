<script lang="ts">
  // Asks for the name and the roles of a new user or API token.
  import Plus from '@lucide/svelte/icons/plus';
  import Action from '../parts/Action.svelte';
  import RolePicker from './RolePicker.svelte';
  import { t } from './settings.texts';

  interface Props {
    label: string;
    meaning: string;
    nameLabel: string;
    create: (name: string, roles: string[]) => Promise<void>;
  }
  const { label, meaning, nameLabel, create }: Props = $props();

  let name = $state('');
  let roles = $state<string[]>([]);
  const isValid = $derived(/^[\w.+'@-]{1,100}$/.test(name));

  async function submit() {
    await create(name, roles);
    [name, roles] = ['', []];
  }
</script>

<Action {label} {meaning} needs="admin" icon={Plus} primary ready={isValid} act={submit}>
  <label class="field">
    <span>{nameLabel}</span>
    <input bind:value={name} maxlength="100" autocapitalize="off" aria-invalid={name !== '' && !isValid} />
    <small>{$t('name.hint')}</small>
  </label>
  <RolePicker bind:roles />
</Action>
