<script lang="ts">
  import { t } from '../world';

  interface Props { roles: string[] }
  let { roles = $bindable() }: Props = $props();

  const all = ['operate', 'money', 'govern', 'admin'] as const;
</script>

<fieldset>
  <legend class="small soft">{$t('access.roles')}</legend>
  {#each all as role (role)}
    <label
      ><input type="checkbox" value={role} bind:group={roles} /> <code>{role}</code>
      {$t(`allows.${role}`)}</label
    >
  {/each}
</fieldset>

<style>
  fieldset {
    display: grid;
    gap: 0.35rem;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
</style>
