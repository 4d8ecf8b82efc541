/** Answers Raft's questions by replaying their moves in the plain model, and trying what could happen next. */
import { RAFT } from '#shared/protocols/raft/design.ts';
import { moveId } from '#shared/protocols/raft/position.ts';
import { after, opening } from '../../protocols/raft/plain-model.ts';

const NAMES = ['A', 'B', 'C'];
const play = (world, moves) => moves.reduce((now, move) => after(RAFT, now, move), world);

/** Tries every election: each general restarts, stands in a term that nobody has seen, and asks each other one. */
function electable(world) {
  const term = Math.max(...NAMES.map((name) => world[name].term)) + 1;
  return NAMES.filter((name) => {
    const standing = play(world, [`r${name}`, ...Array(term - world[name].term).fill(`t${name}`)]);
    return NAMES.some((to) => to !== name && play(standing, [`v${name}${to}${term}`])[name].role === 'leader');
  });
}

function isRight(world, { letter, leader }, option) {
  const from = NAMES[letter?.from];
  const to = NAMES[letter?.to];
  const receiver = (changes) => after({ ...RAFT, ...changes }, world, moveId(letter))[to];
  const grants = (changes) => receiver(changes).vote === from && receiver(changes).term === letter.term;
  switch (option.kind) {
    case 'reply':
      // A ground for refusing holds if it is enough without the other rules.
      if (!grants({ votes: 'many', whom: 'anyone' })) return option.reply === 'stale';
      return { granted: grants(), voted: !grants({ whom: 'anyone' }), behind: !grants({ votes: 'many' }) }[
        option.reply
      ];
    case 'standing':
      return option.role === receiver().role && option.term === receiver().term;
    case 'log':
      return String(option.terms) === String(receiver().log.map(({ term }) => term));
    case 'generals':
      return String(option.ids.map((id) => NAMES[id])) === String(electable(world));
    default: {
      // The leader has marched to exactly these steps, and they are the ones that every possible successor holds.
      const { log, route } = world[NAMES[leader]];
      const heirs = electable(world).map((name) => world[name].log);
      const safe = log.flatMap(({ place }, i) => (heirs.every((one) => one[i]?.place === place) ? i + 1 : []));
      return String(option.steps) === String(safe) && safe.length === route.length;
    }
  }
}

export function rightOptions({ position, prompt, options }) {
  const world = play(opening(), position.moves);
  return options.filter((option) => isRight(world, prompt, option)).map(({ id }) => id);
}
