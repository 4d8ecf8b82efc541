<script lang="ts">
  import { untrack } from 'svelte';
  import CourseBar from '../learning/course/CourseBar.svelte';
  import { m } from '#messages';
  import CodeAndStatus from '../ui/parts/CodeAndStatus.svelte';
  import Later from '../ui/parts/Later.svelte';
  import { isSoloCode } from '../platform/net/solo-room-code.ts';
  import { balancerKeyOf } from '../platform/net/balancer-key.ts';
  import { connectTo } from '../platform/net/kept-connections.ts';
  import { formatCode, roomCredentials, type Credential } from '../platform/net/credentials.ts';
  import { playableProtocols } from '../protocol.ts';
  import HostControls from '../game/room/HostControls.svelte';
  import { tabTitle } from '../game/room/tab-title.ts';
  import LeaveButton from '../game/seat/LeaveButton.svelte';
  import SoundSwitch from '../game/seat/SoundSwitch.svelte';
  import { refusalWords } from '../ui/words/refusals.ts';
  import Page from '../ui/parts/Page.svelte';
  import DebriefPages from './DebriefPages.svelte';
  import { goToAssignment, goToClass, queryParam, setRoomQuery } from '../platform/browser/navigation.ts';
  import SeatBar, { hasSeatBar } from '../game/seat/SeatBar.svelte';
  import ResumedNotice from '../game/room/notices/ResumedNotice.svelte';
  import { RoomModel, type RoomAccessError } from '../game/model/room-model.svelte.ts';
  import { courseItemIn } from '../game/model/room-view.ts';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import RoomPages from './RoomPages.svelte';
  import { modelOfPage } from './detour.svelte.ts';

  let { credential, onlost, onswitch }: { credential: Credential; onlost: () => void; onswitch: () => void } = $props();

  const protocols = playableProtocols();
  // The model is created only once, because a different credential creates a new component.
  const model = untrack(() =>
    modelOfPage(credential, () => new RoomModel(protocols, connectTo(credential.code), credential)),
  );

  const title = $derived(
    isSoloCode(credential.code) ? m.library_solo() : m.room_title({ code: formatCode(credential.code) }),
  );
  const trouble = $derived(model.trouble);
  const view = $derived(model.view);
  const item = $derived(view === null ? null : courseItemIn(view));
  const acts = $derived(model.pending.some(({ kind }) => kind === 'act'));
  const presented = $derived(view?.you.host === true ? queryParam('debrief') : null);

  function troubleWords(why: RoomAccessError): readonly [heading: string, words: string] {
    if (model.elsewhere) return [m.class_elsewhere(), m.room_elsewhere_words()];
    if (why === 'removed') return [m.room_removed(), m.room_removed_words()];
    return [
      isSoloCode(credential.code) ? m.alone_elsewhere() : m.room_not_here({ code: formatCode(credential.code) }),
      refusalWords(why),
    ];
  }

  /** Nobody joins a class's room by its code, so its student goes to where they can sign in again. */
  function joinAnew(): void {
    const { code } = credential;
    const home = view?.class ?? balancerKeyOf(code);
    const attempt = view?.attempt ?? null;
    if (home === code) return onlost();
    roomCredentials.drop(credential);
    void (attempt === null ? goToClass(home) : goToAssignment(home, String(attempt)));
  }

  /** An attempt belongs to one person, so anybody else starts from the assignment's page. */
  function switchMember(): void {
    if (view === null || view.class === null || view.attempt === null) onswitch();
    else void goToAssignment(view.class, String(view.attempt));
  }
</script>

{#snippet resumed()}
  {#if view !== null && !isSoloCode(credential.code)}
    <ResumedNotice
      credentials={roomCredentials}
      code={credential.code}
      name={view.you.name}
      {acts}
      onswitch={switchMember}
    />
  {/if}
{/snippet}

{#snippet seat()}<SeatBar {model} />{/snippet}

<Page
  title={tabTitle(protocols, model, title)}
  footer={view?.phase !== 'playing'}
  seat={hasSeatBar(model) ? seat : undefined}
>
  {#snippet bar()}
    {#if item !== null}
      <CourseBar item={hasSeatBar(model) ? null : item} />
    {:else if isSoloCode(credential.code)}
      <span class="small quiet">{m.alone_here()}</span>
    {:else}
      <CodeAndStatus code={credential.code} {model} />
    {/if}
    <!-- During play the header bar is a menu, which has room for these controls. -->
    {#if view !== null && hasSeatBar(model)}
      <SoundSwitch {view} />
      {#if view.you.role !== 'partner'}
        {#if view.you.host}
          <HostControls {model} {view} />
        {:else if view.attempt === null}
          <LeaveButton {model} code={credential.code} />
        {/if}
      {/if}
    {/if}
  {/snippet}
  {#if trouble !== null}
    {const [heading, words] = $derived(troubleWords(trouble))}
    <RoomNote {heading} {words}>
      <button class={['button', { primary: !model.elsewhere }]} onclick={joinAnew}>{m.room_join_anew()}</button>
    </RoomNote>
  {:else if presented !== null}
    <Later part={() => import('./LeadDebrief.svelte')}>
      {#snippet children(LeadDebrief)}
        <LeadDebrief
          debrief={model.debrief}
          session={presented}
          name={title}
          onleave={() => void setRoomQuery(credential.code, {}, true)}
        />
      {/snippet}
    </Later>
  {:else if view?.you.host ?? isSoloCode(credential.code)}
    <RoomPages {model} notices={resumed} />
  {:else}
    <DebriefPages
      debrief={model.debrief}
      name={title}
      playing={view === null ? null : view.phase === 'playing'}
      offered={m.debrief_offer_room}
    >
      {#snippet children(offer)}
        <RoomPages {model}>{#snippet notices()}{@render resumed()}{@render offer()}{/snippet}</RoomPages>
      {/snippet}
    </DebriefPages>
  {/if}
</Page>
