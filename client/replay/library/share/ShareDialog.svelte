<script lang="ts">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { writeRecord } from '#shared/engine/game/record.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { protocolOfRecord, readRecord } from '#shared/engine/judge/judge.ts';
  import type { ShareOptions, ShareDays, ShareRequests } from '#shared/wire/shares.ts';
  import { HAS_SERVER } from '#client/platform/browser/base.ts';
  import { siteAddress } from '#client/platform/browser/public-url.svelte.ts';
  import { viewerOf } from '#client/platform/browser/lazy.svelte.ts';
  import { saveFile } from '#client/platform/browser/save-file.ts';
  import { m } from '#messages';
  import { terms } from '#client/platform/i18n/terms.svelte.ts';
  import { askShare } from '#client/platform/net/replay-links.ts';
  import { playableProtocols, type ViewerProtocol } from '#client/protocol.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { seatLabel } from '#client/ui/words/seats.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import { library } from '../library.ts';
  import { useShownMoment, type ShownGame } from '../on-screen.ts';
  import CopyField from './CopyField.svelte';
  import { expiringLinkTo } from './expiring-link.ts';
  import { queryAndFragment, lastingLinkTo, escapeLinkMarkup } from './lasting-link.ts';

  interface Props {
    /** The game on screen, or its id in the library. Null for a reader who has only the log of `ownSeat`. */
    whole: ShownGame | string | null;
    ownSeat: Seat | null;
    /** The requester's credential, and the game to share. Null if no server has it. */
    asking: ShareRequests['shares/offer'] | null;
    onclose: () => void;
  }
  let { whole, ownSeat, asking, onclose }: Props = $props();

  type Way = ShareDays | 'lasting' | 'embed';
  /** Only an expiring link can be limited to one `seat`. */
  type Chosen = Readonly<{ way: Way; seat: Seat | null }>;
  /** `text` is null if the game doesn't fit in a link. */
  type Made = Chosen &
    ({ readonly text: string | null; readonly note: readonly string[] } | { readonly fault: string });

  const USUAL: ShareDays = 7;
  /** How long to wait for the server's expiring link before falling back to a permanent one. */
  const PATIENCE_MS = 3000;

  const protocols = playableProtocols();
  // `moment` and `opening` are read once, so the link doesn't change while the replay plays on.
  const moment = useShownMoment()();
  const opening = open();

  let offer = $state.raw<ShareOptions | null>(null);
  let chosen = $state.raw<Chosen | null>(null);
  /** Null while the chosen link is being made. */
  let made = $state.raw<Made | null>(null);
  let making: Promise<Made>;
  let isUnfolded = $state(false);

  const lifetimes = $derived(offer?.everything === true || offer?.seats.length ? offer.days : []);
  const ways = $derived([
    ...lifetimes.map((days) => [days, m.share_expiring({ days })] as const),
    ...(whole === null ? [] : [['lasting', m.share_lasting()] as const, ['embed', m.share_embed()] as const]),
  ]);

  async function open() {
    if (whole === null) return null;
    const game = typeof whole === 'string' ? await stored(whole) : whole;
    return { ...game, protocol: await viewerOf<ViewerProtocol>(protocolIn(protocols, game.played.header)).load() };
  }

  async function stored(id: string) {
    const body = (await library.find(id))?.body;
    const text = body?.kind === 'record' ? body.text : '';
    const named = protocolOfRecord(protocols, text);
    const read = readRecord(named ? [await viewerOf<ViewerProtocol>(named).load()] : [], text);
    if (!read.ok) throw new Error(read.flaw.code);
    return { played: read.record, record: read.record, lines: [], line: null };
  }

  /** The link that shows what is on screen: the expiring one if the server gives it, and otherwise the permanent one. */
  async function usual(): Promise<Made> {
    const game = await opening;
    if (game === null) return fromServer();
    const late = new Promise<null>((resolve) => void setTimeout(resolve, PATIENCE_MS, null));
    const link = await Promise.race([fromServer(), late]);
    return link === null || 'fault' in link ? make('lasting', null) : link;
  }

  async function fromServer(): Promise<Made> {
    const reply = asking && (await askShare('shares/offer', asking));
    const failed = (fault: string): Made => ({ way: USUAL, seat: ownSeat, fault });
    if (reply?.ok !== true) return failed(reply ? refusalWords(reply) : m.share_nothing());
    offer = reply;
    const days = reply.days.findLast((one) => one <= USUAL);
    if (days === undefined) return failed(m.share_off());
    const seat = whole === null ? (reply.seats.find((one) => one === ownSeat) ?? reply.seats[0] ?? null) : null;
    return seat === null && !reply.everything ? failed(m.share_nothing()) : make(days, seat);
  }

  async function make(way: Way, seat: Seat | null): Promise<Made> {
    const game = await opening;
    if (typeof way === 'number' && asking !== null) {
      const reply = await askShare('shares', { ...asking, seat, days: way });
      if (!reply.ok) return { way, seat, fault: refusalWords(reply) };
      const end = game
        ? expiringLinkTo(game.protocol, game, reply.link, seat)
        : queryAndFragment(seat === ownSeat ? moment : {}, [reply.link]);
      const shows = seat ? m.share_shows_seat({ who: seatLabel(seat) }) : m.share_shows({ count: game?.line ? 1 : 0 });
      const note = [shows, m.share_until({ time: deadlineWords(reply.until) })];
      return { way, seat, note, text: end && addressOf('/replay/shared', escapeLinkMarkup(end)) };
    }
    if (game === null) return { way, seat, fault: m.share_nothing() };
    const { lines, ...alone } = game;
    const withAll = lastingLinkTo(game.protocol, game);
    const end = withAll ?? lastingLinkTo(game.protocol, alone);
    const shows = withAll === null ? m.share_one_line() : m.share_shows({ count: lines.length });
    const text = end && (way === 'embed' ? frameOf(end) : addressOf('/board', escapeLinkMarkup(end)));
    return { way, seat: null, note: [shows, m.share_for_good()], text };
  }

  /** Shows the link once it is ready, unless the reader has chosen another in the meantime. */
  async function show(link: Promise<Made>): Promise<void> {
    making = link;
    const result = await link.catch((): Made => ({ way: 'lasting', seat: null, fault: m.replay_failed() }));
    if (making === link) {
      made = result;
      chosen = result;
    }
  }

  function choose(way: Way, wanted: Seat | null): void {
    const seat = wanted ?? (offer?.everything === false ? (offer.seats[0] ?? null) : null);
    made = null;
    chosen = { way, seat };
    void show(make(way, seat));
  }

  function again(): void {
    if (isUnfolded && chosen !== null) return choose(chosen.way, chosen.seat);
    made = null;
    void show(usual());
  }
  again();

  /** On a static site each page is a folder, so its URL needs a final slash. Not every host redirects to add it. */
  function addressOf(page: string, end: string): string {
    const url = new URL(siteAddress() + (HAS_SERVER ? page : `${page}/`) + end);
    if (terms.textbook) url.searchParams.set('terms', 'textbook');
    return url.href;
  }

  function frameOf(end: string): string {
    const attributes = { title: m.embed_title(), width: '100%', height: '620', src: addressOf('/embed', end) };
    return Object.assign(document.createElement('iframe'), attributes).outerHTML;
  }

  async function save(): Promise<void> {
    const { record } = (await opening) ?? {};
    if (record) saveFile(`${record.header.id}.jsonl`, writeRecord(record), 'application/jsonl');
  }
</script>

<Dialog title={m.share_title()} {onclose}>
  <div class="result stack-2">
    {#if made === null}
      <p role="status">{m.share_asking()}</p>
    {:else if 'fault' in made}
      <p role="alert">{made.fault}</p>
      <p><button class="button" onclick={again}>{m.share_again()}</button></p>
    {:else if made.text === null}
      <p role="status">{m.share_too_long()}</p>
      <p>
        <button class="button primary" onclick={save}><Icon name="save" />{m.library_save()}</button>
      </p>
    {:else}
      <CopyField text={made.text} note={sentences(made.note)} isCode={made.way === 'embed'} takesFocus={!isUnfolded} />
    {/if}
  </div>
  {#if chosen !== null && ways.length > 0}
    {const { way, seat } = $derived(chosen)}
    <details bind:open={isUnfolded}>
      <summary>{m.share_more()}</summary>
      <div class="stack-3">
        <Choice legend={m.share_way()} options={ways} value={way} onchange={(one: Way) => choose(one, seat)} />
        {#if typeof way === 'number' && offer !== null}
          <label class="spread">
            {m.share_what()}
            <select
              class="select"
              value={seat ?? ''}
              onchange={({ currentTarget }) => choose(way, (currentTarget.value || null) as Seat | null)}
            >
              {#if offer.everything}<option value="">{m.share_everything()}</option>{/if}
              {#each offer.seats as one (one)}
                <option value={one}>
                  {m.share_view({ who: seatLabel(one) })}
                </option>
              {/each}
            </select>
          </label>
        {/if}
      </div>
    </details>
  {/if}
</Dialog>

<style>
  /* The choices below stay in place while a link is made. */
  .result {
    align-content: start;
    min-height: 8rem;
  }
  summary {
    padding-block: var(--s-3);
  }
</style>
