<script lang="ts">
  // A link into the explorer. If the network restricts its audit, it also signs the user in there.
  import { control, facts } from '../world';

  const { explorer, path = '#/', text }: { explorer: string; path?: string; text: string } = $props();

  async function open(event: MouseEvent) {
    if ($facts?.rules?.rules.restrictedAudit) {
      event.preventDefault();
      // Without a token, the explorer shows its own sign-in page.
      const made = await control.post('/reader-tokens/explorer', {})
        .catch(() => null);
      location.assign(`${explorer}#${made?.token ?? ''}${path.slice(1)}`);
    }
  }
</script>

<a href={explorer + path} onclick={open}>{text}</a>
