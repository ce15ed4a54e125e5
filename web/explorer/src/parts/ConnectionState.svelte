<script lang="ts">
  import type { Connection } from '../live';
  import { t } from '../world';

  interface Props {
    connection: Connection;
    /** Whether the network has no quorum. Its node still responds, but no block can come. */
    isStopped: boolean;
  }
  const { connection, isStopped }: Props = $props();

  const state = $derived(connection.state === 'live' && isStopped ? 'stopped' : connection.state);
</script>

<span class="connection {state}" role="status"
  ><span class="dot" aria-hidden="true"></span
  ><span class="text">{$t(`connection.${state}`)}</span></span
>

<style>
  .connection {
    display: inline-flex;
    align-items: center;
    gap: 0.45em;
    padding: 0.12rem 0.65rem;
    border: 1px solid var(--line);
    border-radius: 99px;
    background: var(--card);
    font-size: 0.86rem;
    white-space: nowrap;
  }

  .dot {
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--wait);
  }

  .live .dot {
    background: var(--accent);
    animation: beat 2.4s ease-in-out infinite;
  }

  .offline,
  .stopped {
    border-color: var(--bad);
    color: var(--bad);
  }

  .stopped .dot {
    background: var(--bad);
  }

  .offline .dot {
    background: none;
    border: 2px solid var(--bad);
  }

  .reconnecting .dot,
  .connecting .dot {
    animation: beat 0.9s ease-in-out infinite;
  }

  @media (max-width: 560px) {
    .connection {
      padding: 0;
      border: 0;
    }

    .text {
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }

  @keyframes beat {
    50% {
      opacity: 0.35;
    }
  }
</style>
