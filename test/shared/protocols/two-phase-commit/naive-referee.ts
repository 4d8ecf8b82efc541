/**
 * A second referee, written from docs/reference/two-phase-commit.md. It keeps no state and imports nothing: every question is
 * answered by reading the history again.
 */
const SEVERITY = { T9: 'belief', T10: 'slow', T11: 'odd' };
const SHOWN = { committed: 'commit', aborted: 'abort' };
const SAID = { commit: 'commit', abort: 'abort', no: 'abort' };

const letterIn = (event) => (event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null);
const moverOf = (event) => (event.type === 'sent' ? event.letter.from : event.by);

export function naiveVerdict({ header, events }) {
  const generals = Array.from({ length: header.armies }, (_, i) => `A${i + 1}`);
  const end = events.length + 1;
  const before = (seq) => events.slice(0, seq - 1);
  const movesOf = (seat, seq) => before(seq).filter((event) => moverOf(event) === seat);
  const notebook = (seat, seq) => movesOf(seat, seq).findLast((move) => move.notebook)?.notebook.state ?? 'working';
  const promised = (seat, seq) => movesOf(seat, seq).some((move) => letterIn(move)?.kind === 'yes');

  function decides(move) {
    const was = notebook(moverOf(move), move.seq);
    const written = move.notebook && move.notebook.state !== was ? SHOWN[move.notebook.state] : undefined;
    return [written, SAID[letterIn(move)?.kind]].filter(Boolean);
  }
  const decisions = (seat, seq) =>
    movesOf(seat, seq).flatMap((move) => decides(move).map((value) => ({ value, seq: move.seq })));

  function letters(seat, seq, withBurnt) {
    const raid = before(seq).findLast((event) => event.type === 'crashed' && event.seat === seat);
    return before(seq)
      .filter((event) => event.type === 'delivered' && (withBurnt || event.seq > (raid?.seq ?? 0)))
      .map((event) => events.map(letterIn).find((letter) => letter?.id === event.letter))
      .filter(({ to }) => to === seat);
  }

  function ids(move, hasPromised, decision) {
    const seat = moverOf(move);
    const kind = letterIn(move)?.kind;
    const was = notebook(seat, move.seq);
    const now = notebook(seat, move.seq + 1);
    const made = decides(move);
    const unproven = (withBurnt) => {
      const got = letters(seat, move.seq, withBurnt);
      const has = (wanted, from?) => got.some((one) => one.kind === wanted && (!from || one.from === from));
      if (decision) return [];
      if (seat === 'P1') return made.includes('commit') && !generals.every((one) => has('yes', one)) ? ['T1'] : [];
      return [
        ...(made.includes('commit') && !has('commit') ? ['T2'] : []),
        ...(hasPromised && made.includes('abort') && !has('abort') ? ['T3'] : []),
      ];
    };
    const found = unproven(true);
    const decidedByNow = Boolean(decision) || made.length > 0;
    if (decision && made.includes(decision === 'commit' ? 'abort' : 'commit')) found.push('T4');
    if (kind === 'yes' && !hasPromised && decision === 'abort') found.push('T5');
    if (kind === 'yes' && !hasPromised && ['working', 'aborted'].includes(now)) found.push('T6');
    if (!decision && SAID[kind] && SHOWN[now] !== SAID[kind]) found.push('T7');
    if (was !== now && now === 'working' && (hasPromised || kind === 'yes' || decidedByNow)) found.push('T8');
    if (was !== now && now === 'prepared' && decidedByNow) found.push('T8');
    if (unproven(false).length > 0) found.push('T9');
    if (kind === 'unsure' && (decidedByNow || (seat !== 'P1' && !hasPromised))) found.push('T10');
    if (decision && ['prepare', 'ask'].includes(kind)) found.push('T11');
    return found;
  }

  const violations = [];
  for (const move of events.filter(moverOf)) {
    const by = moverOf(move);
    const seq = move.seq;
    const page = notebook(by, seq);
    const broken = ids(move, promised(by, seq), decisions(by, seq)[0]?.value);
    const believed = ids(move, { working: false, prepared: true }[page] ?? promised(by, seq), SHOWN[page]);
    const roots = broken.filter((id) => believed.includes(id));
    const rule = roots[0] ?? broken[0];
    if (rule && !violations.some((one) => one.by === by && one.rule === rule)) {
      violations.push({ seq, by, rule, severity: SEVERITY[rule] ?? 'unsafe', root: roots.length > 0 });
    }
  }

  const all = generals.flatMap((seat) => decisions(seat, end)).sort((a, b) => a.seq - b.seq);
  const atomicity = all.find(({ value }) => value !== all[0].value)?.seq ?? null;
  const early = ({ value, seq }) => value === 'commit' && !generals.every((seat) => promised(seat, seq + 1));
  const validity = all.find(early)?.seq ?? null;
  const decided = Object.fromEntries(['P1', ...generals].map((seat) => [seat, decisions(seat, end)[0] ?? null]));
  const inDoubt = generals.filter((seat) => promised(seat, end) && !decided[seat]);
  const isDown = (seat) => events.findLast((event) => event.seat === seat)?.type === 'crashed';
  const up = generals.filter((seat) => !isDown(seat));
  const isStuck = (seat) =>
    inDoubt.includes(seat) && !letters(seat, end, false).some(({ kind }) => kind === 'commit' || kind === 'abort');

  let outcome = 'undecided';
  if (atomicity || validity) outcome = 'broken';
  else if (generals.every((seat) => decided[seat]?.value === 'commit')) outcome = 'committed';
  else if (generals.every((seat) => decided[seat]?.value === 'abort')) outcome = 'aborted';
  else if (isDown('P1') && up.length > 0 && up.every(isStuck)) outcome = 'blocked';

  let quadrant = ['committed', 'aborted'].includes(outcome) ? 'sound' : 'stuck';
  if (violations.some(({ severity }) => severity === 'unsafe')) quadrant = outcome === 'broken' ? 'fatal' : 'lucky';

  const broken = { atomicity, validity };
  return { record: header.id, protocol: 'two-phase-commit', outcome, quadrant, broken, decided, inDoubt, violations };
}
