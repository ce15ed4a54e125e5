<script lang="ts">
  // Reads QR codes with the back camera. The picture never leaves the device.
  import Flashlight from '@lucide/svelte/icons/flashlight';
  import QrScanner from 'qr-scanner';
  import { onMount } from 'svelte';
  import { t } from './find.texts';

  const { scanned }: { scanned: (text: string) => void } = $props();

  let video = $state<HTMLVideoElement>();
  let scanner: QrScanner | undefined;
  let hasFailed = $state(false);
  let hasFlash = $state(false);
  let isFlashOn = $state(false);

  async function start(element: HTMLVideoElement) {
    // Browsers offer the camera only over HTTPS and on localhost.
    hasFailed = !isSecureContext;
    if (!hasFailed) {
      scanner = new QrScanner(element, ({ data }) => scanned(data), { maxScansPerSecond: 8 });
      await scanner.start();
      hasFlash = await scanner.hasFlash();
    }
  }

  async function toggleFlash() {
    await scanner?.toggleFlash().catch(() => (hasFlash = false));
    isFlashOn = scanner?.isFlashOn() ?? false;
  }

  onMount(() => {
    if (video) {
      start(video).catch(() => (hasFailed = true));
    }
    return () => scanner?.destroy();
  });
</script>

{#if hasFailed}
  <p class="note" role="status">{$t('noCamera')}</p>
{:else}
  <div class="camera">
    <video bind:this={video} muted playsinline aria-hidden="true"></video>
    <span class="frame"></span>
    {#if hasFlash}
      <button type="button" class="button" aria-pressed={isFlashOn} onclick={toggleFlash}>
        <Flashlight aria-hidden="true" />{$t('flashlight')}
      </button>
    {/if}
  </div>
  <p class="soft">{$t('scanHint')}</p>
{/if}

<style>
  .camera {
    position: relative;
    height: min(40vh, 20rem);
    overflow: hidden;
    border-radius: var(--radius);
    background: #000;
  }

  video {
    width: 100%;
    height: 100%;
    object-fit: cover;
  }

  .frame {
    position: absolute;
    top: 15%;
    left: 50%;
    height: 70%;
    aspect-ratio: 1;
    border: 3px solid #fff;
    border-radius: 16px;
    box-shadow: 0 0 0 100vmax rgb(0 0 0 / 35%);
    transform: translateX(-50%);
  }

  button {
    position: absolute;
    right: 0.5rem;
    bottom: 0.5rem;
  }
</style>
