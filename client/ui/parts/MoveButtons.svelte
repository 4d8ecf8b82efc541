<script lang="ts" generics="Item">
  import { tick } from 'svelte';
  import { m } from '#messages';
  import Icon from './Icon.svelte';

  /** Moves an item of a list up or down. The buttons are inside its `li`, and the focus follows the item. */
  interface Props {
    name: string;
    items: readonly Item[];
    at: number;
    onmove: (items: readonly Item[]) => void;
  }
  let { name, items, at, onmove }: Props = $props();

  const WAYS = [
    ['up', -1, m.list_move_up],
    ['down', 1, m.list_move_down],
  ] as const;

  async function move(button: HTMLElement, way: string, to: number): Promise<void> {
    if (!(to in items)) return;
    const list = button.closest('ol');
    const first = Math.min(at, to);
    onmove([...items.slice(0, first), ...items.slice(first, first + 2).reverse(), ...items.slice(first + 2)]);
    await tick();
    list?.children[to]?.querySelector<HTMLElement>(`[data-way=${way}]`)?.focus();
  }
</script>

{#each WAYS as [way, by, label] (way)}
  <button
    class="button plain square"
    type="button"
    data-way={way}
    aria-label={label({ name })}
    aria-disabled={!(at + by in items)}
    onclick={({ currentTarget }) => void move(currentTarget, way, at + by)}
  >
    <Icon name={way} />
  </button>
{/each}
