<script lang="ts">
  // A link into the explorer. It also signs the user in there, so that nothing is withheld.
  import { control } from '../world';

  const { explorer, path = '#/', text }: { explorer: string; path?: string; text: string } = $props();

  async function open(event: MouseEvent) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) {
      return;
    }
    event.preventDefault();
    // Without a token, the explorer offers its own sign-in page.
    const made = await control.post('/reader-tokens/explorer', {}).catch(() => null);
    location.assign(`${explorer}#${made?.token ?? ''}${path.slice(1)}`);
  }
</script>

<a href={explorer + path} onclick={open}>{text}</a>
