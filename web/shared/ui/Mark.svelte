<!-- The face of a Brazilian socket (NBR 14136): three holes, the middle one lower. -->
<script lang="ts"></script>

<svg viewBox="0 0 32 32" width="28" height="28" aria-hidden="true">
  <path class="face" d="M9.5 5h13L31 16l-8.5 11h-13L1 16z" />
  <circle cx="9.5" cy="15" r="2.4" />
  <circle cx="16" cy="18" r="2.4" />
  <circle cx="22.5" cy="15" r="2.4" />
</svg>

<style>
  svg {
    display: block;
  }

  .face {
    fill: var(--accent);
  }

  circle {
    fill: var(--paper);
  }
</style>
