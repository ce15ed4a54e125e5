<script lang="ts">
  // A dialog that replaces the password of an OCPP charging station and shows the new one.
  import { visible } from '../../../shared/format';
  import Dialog from '../../../shared/ui/Dialog.svelte';
  import { keepSecret } from '../parts/secrets';
  import { control } from '../world';
  import type { Schemas } from './api';
  import ChargerAccess from './ChargerAccess.svelte';
  import { t } from './setup.texts';

  interface Props { charger: Schemas['Charger']; close: (isDone: boolean) => void }
  const { charger, close }: Props = $props();

  let access = $state.raw<Schemas['ChargerAccess'] | null>(null);

  async function replace() {
    const numbersOf = (evse: string) =>
      new Set(charger.connectors.filter((each) => each.evse === evse)
        .map((each) => each.connector));
    access = await control.post('/ocpp/chargers', {
      charger: charger.charger,
      newPassword: true,
      evses: charger.evses.map((evse) => `${evse}=${[...numbersOf(evse)].join()}`),
    });
    keepSecret('password', access.name, access.password);
  }
</script>

{#if access === null}
  <Dialog
    title={$t('password')}
    confirm={$t('password')}
    act={replace}
    close={(isDone) => (isDone ? undefined : close(false))}
    danger
  >
    <p>{$t('password.means', { name: visible(charger.charger) })}</p>
  </Dialog>
{:else}
  <Dialog title={$t('access')} close={() => close(true)}>
    <ChargerAccess {access} evse={charger.evses[0] ?? ''} />
  </Dialog>
{/if}
