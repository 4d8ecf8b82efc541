<script lang="ts">
  import type { RoomCommand } from '#shared/engine/room/commands.ts';
  import type { CampaignView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { isSoloCode } from '#client/platform/net/solo-room-code.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import { firstNightOf } from '../../model/room-view.ts';
  import { playableProtocols } from '#client/protocol.ts';
  import { roomSettingsEditor } from '../settings/settings-editor.svelte.ts';
  import TableFields from '../settings/TableFields.svelte';
  import { mayTakeSeat } from '../lobby/free-seats.ts';
  import { listed } from '#client/ui/words/text.ts';
  import { roomMembersOf } from '../../model/people.ts';

  /** The button that moves the room on, the players who aren't ready, and the host's pace controls. */
  interface Props extends RoomProps {
    campaign: CampaignView;
    /** Seconds until the next night starts anyway. */
    seconds: number | null;
    /** The next night, while the player has yet to see its picture. */
    unseen?: { readonly number: number; readonly show: () => void } | undefined;
  }
  let { model, view, campaign, seconds, unseen }: Props = $props();

  const cast = useCast();
  const editor = roomSettingsEditor(playableProtocols(), () => model);

  const people = $derived(roomMembersOf(view));
  const isSolo = $derived(isSoloCode(view.code) || people.length === 1);
  const plays = $derived(people.some(({ member, place }) => member === view.you.member && place !== null));
  const isReady = $derived(campaign.ready.includes(view.you.member));
  const players = $derived(people.filter(({ place, here }) => place !== null && here));
  const awaited = $derived(players.filter(({ member }) => !campaign.ready.includes(member)));
  const others = $derived(awaited.filter(({ member }) => member !== view.you.member));
  const names = $derived([
    ...(others.length < awaited.length ? [m.valley_you()] : []),
    ...others.map(({ name }) => name ?? m.room_nameless()),
  ]);
  const preview = $derived(isReady ? undefined : unseen);
  const isRepeat = $derived(campaign.again === 'chosen');
  const label = $derived.by(() => {
    if (preview) return m.campaign_see_night(preview);
    if (isRepeat) return m.campaign_ready();
    if (campaign.night === campaign.length)
      return firstNightOf(campaign) > 1 || campaign.again ? m.campaign_from_start() : m.host_start_again();
    return isSolo ? m.campaign_next_night() : m.campaign_ready();
  });
  const leads = $derived(view.you.host && view.class === null);

  /** The second half of a double tap would take Ready back, or land on Start now, which has just appeared. */
  function send({ detail }: MouseEvent, command: RoomCommand): void {
    if (detail <= 1) void model.arrange(command);
  }
</script>

<div class="stack-1">
  {#if campaign.again}
    <p class="small no-gap" aria-live="polite">
      {#if isRepeat}{m.campaign_repeat_chosen()}{:else if !leads}{m.campaign_repeat_offer()}{/if}
    </p>
    {#if leads}
      <button
        class="button"
        aria-pressed={isSolo ? null : isRepeat}
        onclick={(event) => send(event, { type: 'ready', on: !isRepeat, again: true })}
      >
        <Icon name={isRepeat ? 'check' : 'first'} />{m.campaign_repeat()}
      </button>
    {/if}
  {/if}
  <div class={['wrap-2', { playing: plays }]}>
    {#if plays}
      <button
        class={['button main-button', { primary: !isReady }]}
        aria-pressed={isSolo || preview ? null : isReady}
        onclick={(event) => (preview ? preview.show() : send(event, { type: 'ready', on: !isReady }))}
      >
        <Icon name={isReady ? 'check' : preview ? 'down' : 'play'} />{label}
      </button>
    {:else if mayTakeSeat(cast.outline, view)}
      <button class="button primary main-button" onclick={() => void model.arrange({ type: 'sit', seat: 'needed' })}>
        {m.lobby_any_seat()}
      </button>
    {/if}
    {#if leads && !isReady && editor.campaign !== null}
      <TableFields
        outline={cast.outline}
        settings={editor.campaign}
        shows={(row) => row.inCampaign === true && Array.isArray(row.is)}
        onchange={(part: object) => editor.changeCampaign(part)}
        compact
      />
    {/if}
    {#if leads && (isReady || !plays)}
      <button class="button" onclick={(event) => send(event, { type: 'start' })}>{m.night_start()}</button>
    {/if}
  </div>
  {#if !isSolo || seconds !== null}
    <div class={['waiting row-2', { many: people.length > 3 }]}>
      <p class="muted breaks" role="status">
        {#if campaign.ready.length === 0 && seconds === null}
          {m.campaign_when_ready()}
        {:else if others.length > 0}
          {m.campaign_waiting({ names: listed(names) })}
        {:else if awaited.length > 0}
          {m.campaign_waiting_you()}
        {/if}
      </p>
      {#if seconds !== null}<b class="heading-4" role="timer">{m.night_next_in({ seconds })}</b>{/if}
    </div>
  {/if}
</div>

<style>
  .playing {
    flex-wrap: nowrap;
  }
  .waiting {
    justify-content: space-between;
    min-height: 1.75rem;
  }
  /* Two lines, so that the button stays in place as the list of names shrinks. */
  .many {
    min-height: 2.5em;
    line-height: 1.25;
  }
  .many p {
    line-height: inherit;
  }
  .main-button {
    flex: 1;
  }
  b {
    flex: none;
  }
</style>
