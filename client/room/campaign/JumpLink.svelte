<script lang="ts">
  /** On a phone, Ready is in sight long before the panel that it belongs to. This leads there. */
  let { to, words }: { to: HTMLElement | undefined; words: string } = $props();

  function jump(): void {
    to?.scrollIntoView();
    to?.focus({ preventScroll: true });
  }
</script>

<button class="bare-button" onclick={jump}>{words}</button>

<style>
  button {
    min-height: 2.75rem;
    margin-top: calc(-1 * var(--s-2));
    font-weight: 600;
    text-align: center;
    text-decoration: underline;
  }
  @media (min-width: 901px), (max-height: 500px) {
    button {
      display: none;
    }
  }
</style>
