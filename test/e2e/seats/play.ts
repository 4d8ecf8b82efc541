/** Runs in the browser: seeded games on the real engine, in simulated time, with one seat's screen measured at each turn. */
import '#client/ui/styles/fonts.css';
import '#client/ui/styles/tokens.css';
import '#client/ui/styles/base.css';
import '#client/ui/styles/parts.css';
import '#client/platform/i18n/preloaded.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { LivePlayerGame } from '#client/game/model/live-player-game.svelte.ts';
import { RedArmyGame } from '#client/game/model/red-army-game.svelte.ts';
import RedTable from '#client/game/red-army/RedTable.svelte';
import { language } from '#client/platform/i18n/language.svelte.ts';
import MarchSeat from '#client/protocols/paxos/march/seat/Seat.svelte';
import { SVG_SYMBOLS } from '#client/ui/parts/symbols.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { newRedactor } from '#shared/engine/game/evolve.ts';
import { nextMarchMove, DEFAULT_STRATEGY } from '#shared/protocols/paxos/march/bots.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import { protocol } from '#shared/protocols/paxos/protocol.ts';
import { nextMove as commitMove } from '#shared/protocols/two-phase-commit/help.ts';
import { settled } from '../../client/support/desk.ts';
import { cleanup, march, render } from '../../client/support/render.ts';
import { roomView } from '../../client/support/rooms.ts';
import { accept, paxos, prepare, twoPhaseCommit } from '../../client/support/seated-game.ts';
import { Night } from '../../support/march.ts';

const TURNS = 40;

// The clock expects Node's function, which nothing here calls.
Object.assign(globalThis, { setImmediate: queueMicrotask });
const clock = fakeClock();
const stop = (cancel) => cancel?.();
function every(ring, milliseconds = 4) {
  let cancel;
  const next = () => (cancel = clock.after(milliseconds, () => (next(), ring())));
  next();
  return () => cancel();
}
Object.assign(globalThis, {
  setTimeout: (ring, milliseconds = 0) => clock.after(milliseconds, ring),
  setInterval: every,
  clearTimeout: stop,
  clearInterval: stop,
});

const paxosMove = (view, now) => (view.seat.startsWith('A') ? generalBot(view) : adviceForOfficer(view, now));
const levelOf = (dice) => dice.pick(['exam', 'coached', 'guided']);
const timeOf = (army) => `${String(5 + army).padStart(2, '0')}:00`;
const wishesOf = (armies) => Object.fromEntries(Array.from({ length: armies }, (_, i) => [`P${i + 1}`, timeOf(i + 1)]));

function turnOfOthers(game, seat, dice, think) {
  for (const other of Object.keys(game.views).filter((one) => one !== seat && dice.below(2) === 0)) {
    const move = think(game.views[other], game.now);
    if (move !== null && !game.play.view.ended) game.by(other, move);
  }
  game.wait(1000);
}

/** Each shows a seat, and returns one turn of the rest of the world. */
const GAMES = {
  async Paxos(seat, armies, dice) {
    const game = paxos(seat, {
      armies,
      wishes: wishesOf(armies),
      level: levelOf(dice),
      ...dice.pick([{}, { battle: true }]),
    });
    await game.sit(dice.below(2) ? { ondawn() {} } : {});
    return () => {
      if (game.play.view.ended) return;
      // Careless officers put many times into the valley, and each becomes a stamp.
      const army = 2 + dice.below(armies - 1);
      const letter = dice.pick([
        accept(army, timeOf(army), [`A${army}`]),
        { type: 'announce', to: [seat], value: timeOf(army) },
      ]);
      if (game.play.header.level !== 'guided' && dice.below(4) === 0) game.by(`P${army}`, letter);
      if (dice.below(25) === 0 && game.play.view.ends === null) game.by('host', { type: 'dawn', within: 60_000 });
      turnOfOthers(game, seat, dice, paxosMove);
    };
  },
  async 'a game against a friend'(seat, armies, dice) {
    const redLimits = { moves: 6, ends: 145_000 };
    const game = paxos(seat, { armies, wishes: wishesOf(armies), level: levelOf(dice), battle: true });
    Object.assign(game.play.header, { redLimits });
    await game.sit({ room: { view: roomView({ seat, rest: { predictions: [] } }), play: null, arrange() {} } });
    return () => {
      if (game.play.view.ended) return;
      if (dice.below(20) === 0) game.by('host', { type: game.play.view.down ? 'recover' : 'raid', seat });
      turnOfOthers(game, seat, dice, paxosMove);
      game.wait(2000);
    };
  },
  async 'two-phase commit'(seat, armies, dice) {
    const ready = Array.from({ length: armies }, () => dice.below(8) > 0);
    const game = await twoPhaseCommit(seat, { armies, ready, level: levelOf(dice) }).sit({ ondawn() {} });
    return () => turnOfOthers(game, seat, dice, (view, now) => commitMove(view, now, 5000));
  },
  'the march'(seat, armies, dice) {
    const night = new Night(dice.pick(['storm', 'raids', 'first', 'road']), { seed: String(dice.below(1000)), armies });
    const play = new LivePlayerGame(night.views[seat].header, seat, march);
    const follow = () => play.take(night.logs[seat].slice(play.view.count));
    const act = (move) => Promise.resolve(night.act(seat, move)).finally(follow);
    follow();
    render(MarchSeat, { play, act, now: () => night.game.now(), connected: true, paused: false }, march);
    return () => {
      for (const other of night.seats.filter((one) => one !== seat && dice.below(2) === 0)) {
        const move = nextMarchMove(night.views[other], night.game.now(), { ...DEFAULT_STRATEGY, takeOver: 5000 });
        if (move !== null) night.act(other, move);
      }
      night.wait(1000);
      follow();
    };
  },
  'the valley'(_, armies, dice) {
    const game = paxos('P1', { armies });
    const red = new RedArmyGame();
    const seenBy = newRedactor(protocol, game.state.referee);
    const model = { red, act: () => Promise.resolve(null), now: () => game.now, ends: null, lesson: null };
    const view = roomView({ seat: null, role: 'red', game: { header: game.play.header }, rest: { armies } });
    render(RedTable, { model, view });
    let taken = 0;
    return () => {
      turnOfOthers(game, null, dice, paxosMove);
      // The red army stays at the moment before this turn's letters arrive.
      const upTo = game.record.events.findLastIndex(({ type }) => type === 'departed') + 1;
      red.take(game.record.events.slice(taken, upTo).flatMap((event) => seenBy(event, { role: 'red' }) ?? []));
      taken = upTo;
    };
  },
};

const offered = () =>
  [...(document.querySelector('dialog[open]') ?? document).querySelectorAll('button:enabled')].filter((one) =>
    one.checkVisibility({ visibilityProperty: true }),
  );

/** Whether the window, or anything that scrolls or clips, hides part of a control, or a stamp's words outgrow it. */
function isCut(control) {
  // A table that outgrows the valley scrolls by itself.
  if (control.closest('.rounds')) return false;
  const box = control.getBoundingClientRect();
  const isOutside = ({ left, right, top, bottom }) =>
    box.left < left - 1 || box.right > right + 1 || box.top < top - 1 || box.bottom > bottom + 1;
  for (let around = control.parentElement; around && !around.matches('body'); around = around.parentElement) {
    if (getComputedStyle(around).overflow !== 'visible' && isOutside(around.getBoundingClientRect())) return true;
  }
  const spills = control.scrollWidth > control.offsetWidth || control.scrollHeight > control.offsetHeight;
  return isOutside(new DOMRect(0, 0, innerWidth, innerHeight)) || (control.matches('.stamp') && spills);
}

const nameOf = (control) => control.ariaLabel ?? control.textContent.trim();
const placeOf = (control) => JSON.stringify(control.getBoundingClientRect());

/** Makes a change, and throws if a control is then out of sight. Returns the number of stamps. */
async function look(change) {
  await change();
  await settled();
  if (document.querySelector('.messenger')) await laidOut();
  const cut = offered().filter(isCut);
  if (cut.length > 0) throw new Error(`Out of sight: ${cut.map(nameOf).join(' | ')}`);
  return document.querySelectorAll('.stamp').length;
}

const buttonAt = ({ x, y }) => document.elementFromPoint(x, y)?.closest('button:enabled');
const meaningOf = (button) => button.dataset.move ?? nameOf(button);

/** The points at which a finger may be aiming, once every button takes taps. */
async function aims() {
  await new Promise(requestAnimationFrame);
  for (const animation of document.getAnimations()) animation.finish();
  return offered().flatMap((button) => {
    const { left, top, width, height } = button.getBoundingClientRect();
    const points = [0.2, 0.5, 0.8].map((part) => ({ x: left + part * width, y: top + part * height }));
    return points.flatMap((point) => (buttonAt(point) === button ? { point, button, meaning: meaningOf(button) } : []));
  });
}

/** Throws if a tap that was aimed before a change would land on another button half a second after it. */
async function expectNoStrayTap(aimed) {
  await new Promise(requestAnimationFrame);
  for (const animation of document.getAnimations()) animation.currentTime = 500;
  for (const { point, button, meaning } of aimed) {
    const hit = buttonAt(point);
    // A long table scrolls by itself, but its cells send nothing.
    if (hit?.closest('.rounds[tabindex]')) continue;
    if (hit && hit !== button && meaningOf(hit) !== meaning)
      throw new Error(`“${meaningOf(hit)}” replaced “${meaning}”`);
  }
}

/** The same for what the player didn't do, which must also move no stamp, and put no button under a finger. */
async function lookSteadily(change) {
  const before = [...document.querySelectorAll('.stamp[data-move]')].map((stamp) => [stamp, placeOf(stamp)]);
  const aimed = await aims();
  await look(change);
  if (document.querySelector('.seat')) await expectNoStrayTap(aimed);
  const stamps = await look(() => clock.advance(1000));
  // When a battle ends, its drawers go, and its stamps can no longer be pressed.
  const moved = before.find(
    ([stamp, place]) => stamp.isConnected && stamp.matches(':enabled') && placeOf(stamp) !== place,
  );
  // Against a friend, a row grows and shrinks a little with the names on Resend.
  if (moved && !document.querySelector('[data-move=resend]')) throw new Error(`Moved: ${nameOf(moved[0])}`);
  return stamps;
}

/** A board learns its size at the end of a frame. */
async function laidOut() {
  for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
}

function begin(locale) {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
  language.choose(locale);
  document.documentElement.lang = language.tag;
}

/** Taps at random, and returns how many stamps were measured. */
async function playSeat({ game, seat, armies, locale, seed }) {
  begin(locale);
  const dice = new Dice(`${game} ${seat} ${seed}`);
  const world = await GAMES[game](seat, armies, dice);
  await laidOut();
  let measured = 0;
  for (let turn = 0; turn < TURNS; turn += 1) {
    measured += await lookSteadily(world);
    const moves = offered().filter(
      (one) =>
        one.matches('.face, .cell, .controls *, .choice *, .messenger') || (one.dataset.fort && dice.below(12) === 0),
    );
    if (moves.length > 0 && dice.below(2) === 0) await look(() => dice.pick(moves).click());
  }
  return measured;
}

/** An officer holds promises for #2, asks for #5, and waits. Then each of `reports` generals reports another time. */
async function lateReports({ armies, reports, locale }) {
  begin(locale);
  const game = paxos('P2', { armies, wishes: wishesOf(armies), level: 'guided' });
  const generals = Object.keys(game.views).filter((seat) => seat.startsWith('A'));
  const late = generals.slice(2, 2 + reports);
  game.by('P2', prepare(2, generals)).answer(...generals);
  for (const [i, general] of late.entries()) {
    const n = 3 + i;
    const fresh = generals.filter((one) => !late.slice(0, i).includes(one));
    game.by(`P${n}`, prepare(n, fresh)).answer(...fresh);
    game.by(`P${n}`, accept(n, timeOf(n), [general])).answer(general);
  }
  await game.by('P2', prepare(2 + armies, generals)).sit();
  await laidOut();
  await lookSteadily(() => game.answer('A1').wait(300_000));
  if (!document.querySelector('[data-move=again]')) throw new Error('“Ask again” was not offered');
  for (const general of late) await lookSteadily(() => game.answer(general));
  return [...document.querySelectorAll('.stamp')].map(({ dataset }) => dataset.move);
}

/** How far the seal of a move reaches down over the desk's line, in pixels. */
async function sealOverLine({ locale }) {
  begin(locale);
  await paxos('P1', { battle: true }).sit();
  document.querySelector('.seat').style.setProperty('--t-seal', '1s');
  await look(() => document.querySelector('.stamp').click());
  const seal = document.querySelector('.seal');
  const [landing] = seal.getAnimations();
  const depths = [0, 100, 200, 600, 900].map((time) => {
    landing.currentTime = time;
    const { top, height } = seal.getBoundingClientRect();
    // The seal is round, so the corners of its turned box are empty.
    const { a, b } = new DOMMatrix(getComputedStyle(seal).transform);
    const bottom = top + height / 2 + (Math.hypot(a, b) * seal.offsetHeight) / 2;
    return bottom - document.querySelector('.desk h2').getBoundingClientRect().top;
  });
  return Math.max(...depths);
}

document.body.insertAdjacentHTML('beforeend', SVG_SYMBOLS);
Object.assign(globalThis, { playSeat, lateReports, sealOverLine });
