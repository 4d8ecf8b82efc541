<script lang="ts">
  import { m } from '#messages';
  import type { ConnectionStatus } from '../../platform/net/connection.svelte.ts';
  import { formatCode } from '../../platform/net/credentials.ts';
  import Icon from './Icon.svelte';

  /** Shows the code and the connection status in the header bar. `crowded`: hides the code on a narrow screen. */
  interface Props {
    code: string;
    model: { readonly status: ConnectionStatus; readonly isSlow: boolean };
    crowded?: boolean;
    /** A good connection shows only as an icon. */
    terse?: boolean;
  }
  let { code, model, crowded = false, terse = false }: Props = $props();

  const SIGNS = {
    online: { icon: 'online', words: m.room_online },
    slow: { icon: 'wait', words: m.room_slow },
    connecting: { icon: 'offline', words: m.room_connecting },
    offline: { icon: 'offline', words: m.room_offline },
    outdated: { icon: 'offline', words: m.room_offline },
  } as const;
  const { icon, words } = $derived(SIGNS[model.isSlow ? 'slow' : model.status.state]);
</script>

<b class={['code', { crowded }]} translate="no">{formatCode(code)}</b>
<span class={['state small bold', { online: icon === 'online' }]}>
  <Icon name={icon} /><span class={['words', { hidden: terse && icon === 'online' }]}>{words()}</span>
</span>

<style>
  .code {
    font: 600 var(--text-4) / 1 var(--font-display);
    letter-spacing: 0.04em;
    white-space: nowrap;
  }
  .state {
    display: inline-flex;
    align-items: center;
    gap: 0.35rem;
    color: var(--away);
    white-space: nowrap;
  }
  .online {
    color: var(--army-3);
  }
  @media not all and (min-width: 62rem) {
    .words {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  @media (max-width: 36rem) {
    .code {
      font-size: var(--text-3);
      letter-spacing: 0;
    }
    /* The content below also shows the code. */
    .crowded {
      display: none;
    }
  }
</style>
