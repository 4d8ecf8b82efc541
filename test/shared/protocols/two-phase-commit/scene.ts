/** Turns a scene into a record and the result that it expects. scenes/README.md describes the notation. */
export const headerOf = (id, armies = 3) => ({
  format: 'three-armies.record/2',
  protocol: 'two-phase-commit',
  id,
  armies,
});

export function playScene(text, id = 'scene') {
  const events = [];
  const letters = [];
  const inTransit = new Set();
  const arrived = [];
  const violations = [];
  let armies = 3;
  let verdict = null;

  const log = (event) => events.push({ seq: events.length + 1, at: 1000 * (events.length + 1), ...event });
  const post = (fields) => {
    const letter = { id: `L${letters.length + 1}`, ...fields };
    letters.push(letter);
    inTransit.add(letter);
    return letter;
  };
  const named = (among, from, kind, to) => {
    const found = [...new Set(among)].filter(
      (one) => one.kind === kind && (!from || one.from === from) && (!to || to.split(' ').includes(one.to)),
    );
    if (found.length === 0) throw new Error('no such letter');
    return found;
  };

  const LINES = [
    [/^armies (\d)$/, (count) => (armies = Number(count))],
    [/^verdict (\w+) (\w+)$/, (outcome, quadrant) => (verdict = { outcome, quadrant })],
    [/^dawn$/, () => log({ type: 'ended' })],
    [/^raid (\w+)$/, (seat) => log({ type: 'crashed', seat })],
    [/^recover (\w+)$/, (seat) => log({ type: 'recovered', seat })],
    [/^rain (\w+)$/, (by) => log({ type: 'wrote', by, notebook: { state: 'working' }, world: true })],
    [/^(\w+) writes \[(\w+)\]$/, (by, state) => log({ type: 'wrote', by, notebook: { state } })],
    [
      /^(deliver again|deliver|capture) (?:([AP]\d) )?(\w+)(?: -> (.+))?$/,
      (verb, from, kind, to) => {
        for (const letter of named(verb === 'deliver again' ? letters : inTransit, from, kind, to)) {
          inTransit.delete(letter);
          if (verb !== 'capture') arrived.push(letter);
          log({ type: verb === 'capture' ? 'captured' : 'delivered', letter: letter.id });
        }
      },
    ],
    [
      /^(\w+) (\w+) -> (.+)$/,
      (from, kind, seats) => {
        for (const to of seats.split(' ')) log({ type: 'sent', letter: post({ from, to, kind }) });
      },
    ],
    [
      /^(.+) answers? (?:([AP]\d) )?(\w+) with \[(\w+)\](?: (\w+))?$/,
      (seats, from, kind, state, replyKind) => {
        for (const by of seats.split(' ')) {
          const { id: re, from: to } = named(arrived, from, kind, by).at(-1);
          const reply = replyKind ? post({ from: by, to, kind: replyKind, re }) : null;
          log({ type: 'answered', by, re, notebook: { state }, reply });
        }
      },
    ],
  ];

  for (const [index, line] of text.split('\n').entries()) {
    const [move, note] = line.replace(/#.*/, '').split('!');
    const words = move.trim().replaceAll(/\s+/g, ' ');
    if (words === '') continue;
    const first = events.length;
    try {
      const [pattern, play] = LINES.find(([one]) => one.test(words)) ?? [];
      if (!pattern) throw new Error('unknown notation');
      play(...pattern.exec(words).slice(1));
    } catch (error) {
      throw new Error(`${id}, line ${index + 1}: ${error.message}: ${words}`, { cause: error });
    }
    if (note === undefined) continue;
    const [rule, severity, ...marks] = note.trim().split(/\s+/);
    const { seq, by, letter } = events[first];
    const root = !marks.includes('consequence');
    violations.push({
      seq,
      by: by ?? letter.from,
      rule,
      severity,
      root,
      ...(marks.includes('world') && { world: true }),
    });
  }
  return { record: { header: headerOf(id, armies), events }, expected: { ...verdict, violations } };
}
