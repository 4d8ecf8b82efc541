<script lang="ts">
  import { m } from '#messages';
  import { isBattle } from '#shared/engine/game/mode.ts';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { HAS_SERVER } from '../../platform/browser/base.ts';
  import { isSoloCode } from '../../platform/net/solo-room-code.ts';
  import InviteOthers from './InviteOthers.svelte';
  import PersonName from './PersonName.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';

  let { model, view }: RoomProps = $props();

  const cast = useCast();

  const uid = $props.id();

  const running = $derived(view.game?.running === true);
  const within = $derived(view.settings?.dawn ?? 60_000);
  /** The seats that the host can give to a bot, or give back. In a battle, that includes every guest's. */
  const seats = $derived(
    view.seats.filter(
      ({ member, bot, here }) => member !== null && (bot || !here || (isBattle(view) && member !== view.host)),
    ),
  );
</script>

<div class="stack-2">
  <h2 class="heading-4 row-2"><Icon name="host" />{m.host_heading()}</h2>
  <div class="wrap-2">
    <button
      class="button"
      aria-disabled={view.frozen}
      onclick={() => {
        if (!view.frozen) void model.rule({ type: running ? 'pause' : 'resume' });
      }}
    >
      <Icon name={running ? 'pause' : 'play'} />{running ? m.host_pause() : m.host_resume()}
    </button>
    {#if model.ends === null}
      <button class="button" onclick={() => void model.rule({ type: 'dawn', within })}>
        <Icon name="dawn" />{m.host_dawn()}
      </button>
    {/if}
    <SureButton sure={m.host_end_sure()} describedby="{uid}-end" onsure={() => void model.rule({ type: 'end' })}>
      {m.host_end()}
    </SureButton>
  </div>
  {#if view.frozen}<p class="small quiet">{m.class_frozen_here()}</p>{/if}
  {#if model.ends === null}<p class="small quiet">{m.host_dawn_hint({ seconds: within / 1000 })}</p>{/if}
  <p class="small quiet" id="{uid}-end">{m.host_end_hint()}</p>
  {#if isSoloCode(view.code) && HAS_SERVER}<InviteOthers {model} {view} />{/if}
  {#if seats.length > 0}
    <ul>
      {#each seats as { seat, name, bot, here } (seat)}
        <li class="spread wrap-2 ruled">
          <p class="line-1-2">
            <Icon name={bot ? 'bot' : here ? 'person' : 'away'} /><b>{cast.seat(seat)}</b>
            {#if name !== null}<PersonName {name} />{/if}
          </p>
          <button class="button" onclick={() => void model.arrange({ type: 'bot', seat, on: !bot })}>
            {bot ? m.host_bot_off() : m.host_bot_on()}
          </button>
        </li>
      {/each}
    </ul>
  {/if}
</div>
