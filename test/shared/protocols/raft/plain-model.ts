/** Raft written a second time, plainly: letters are objects on one road, and no two positions are merged. */
const NAMES = ['A', 'B', 'C'];

export const opening = () => ({
  ...Object.fromEntries(
    NAMES.map((name) => [name, { term: 0, role: 'follower', vote: null, log: [], route: [], votes: [], acks: {} }]),
  ),
  road: [],
  places: 0,
});

export function movesIn(world, { terms, entries }) {
  return NAMES.flatMap((name) => {
    const { role, term, log } = world[name];
    return [
      `r${name}`,
      ...(role !== 'leader' && term < terms ? [`t${name}`] : []),
      ...(role === 'leader' && log.length < entries ? [`o${name}`] : []),
      ...world.road.filter(({ from }) => from !== name).map((letter) => nameOf(letter, name)),
    ];
  });
}

const nameOf = ({ kind, from, term, step }, to) => `${kind}${from}${to}${term}${step ? `-${step}` : ''}`;

export const hasParted = (world) =>
  NAMES.some((a) => NAMES.some((b) => world[a].route.some((place, i) => (world[b].route[i] ?? place) !== place)));

export function after(design, before, move) {
  const world = JSON.parse(JSON.stringify(before));
  const [kind, name, to] = move;
  const me = world[name];
  if (kind === 't') {
    Object.assign(me, { term: me.term + 1, role: 'candidate', vote: name, votes: [name] });
    send(world, { kind: 'v', from: name, term: me.term, length: me.log.length, last: me.log.at(-1)?.term ?? 0 });
  } else if (kind === 'o') me.log.push({ term: me.term, place: world.places++ });
  else if (kind === 'r') {
    me.role = 'follower';
    if (design.store === 'lose-vote') me.vote = null;
    if (design.store === 'lose-log') me.log = [];
  } else
    receive(
      design,
      world,
      to,
      world.road.find((letter) => nameOf(letter, to) === move),
    );
  for (const one of NAMES) settle(design, world, one);
  return world;
}

function send(world, letter) {
  if (!world.road.some((one) => nameOf(one, '') === nameOf(letter, ''))) world.road.push(letter);
  world.road.sort((a, b) => (nameOf(a, '') < nameOf(b, '') ? -1 : 1));
}

function receive(design, world, name, letter) {
  const me = world[name];
  const sender = world[letter.from];
  if (letter.term < me.term && (letter.kind === 'v' || design.stale === 'refuse')) return;
  const raised = letter.term > me.term;
  if (raised) Object.assign(me, { term: letter.term, vote: null, role: 'follower' });
  if (letter.kind === 'v') {
    const last = me.log.at(-1)?.term ?? 0;
    const free = { once: me.vote === null || me.vote === letter.from, many: true, newer: raised };
    const fit = {
      'up-to-date': letter.last > last || (letter.last === last && letter.length >= me.log.length),
      longest: letter.length >= me.log.length,
      'last-term': letter.last >= last,
      anyone: true,
    };
    if (!free[design.votes] || !fit[design.whom]) return;
    me.vote = letter.from;
    sender.votes = [...new Set([...sender.votes, name])];
    return;
  }
  me.role = 'follower';
  const { step, entry } = letter;
  if (letter.kind === 'm') {
    if (design.follow === 'blind' || me.log[step - 1]?.term === letter.stated) march(me, step);
    return;
  }
  const previous = me.log[step - 2];
  if (step > 1 && (previous === undefined || (design.check === 'term' && previous.term !== letter.stated))) return;
  if (design.write === 'cut' || me.log[step - 1]?.term !== entry.term) me.log.splice(step - 1, Infinity, entry);
  if (sender.role === 'leader' && sender.term === letter.term)
    sender.acks[name] = Math.max(sender.acks[name] ?? 0, step);
}

function march(me, step) {
  while (me.route.length < Math.min(step, me.log.length)) me.route.push(me.log[me.route.length].place);
}

function settle(design, world, from) {
  const me = world[from];
  const { term, log } = me;
  if (me.role === 'candidate' && me.votes.length >= Number(design.need)) me.role = 'leader';
  if (me.role !== 'candidate') me.votes = [];
  world.road = world.road.filter(
    (one) => one.kind !== 'v' || one.from !== from || (me.role === 'candidate' && one.term === term),
  );
  if (me.role !== 'leader') {
    me.acks = {};
    return;
  }
  for (const [i, entry] of log.entries())
    send(world, { kind: 'a', from, term, step: i + 1, entry, stated: log[i - 1]?.term });
  for (let step = log.length; step > me.route.length; step -= 1) {
    const holders = 1 + Object.values(me.acks).filter((ack) => ack >= step).length;
    const own = log[step - 1].term === term;
    if (
      holders >= Number(design.quorum) &&
      { 'own-term': own, any: true, 'or-all': own || holders === 3 }[design.commit]
    ) {
      march(me, step);
      send(world, { kind: 'm', from, term, step, stated: log[step - 1].term });
    }
  }
}

/** The fewest moves that part the armies, or null if none do. */
export function fewestMoves(design, bound, start) {
  const seen = new Set();
  let worlds = [start];
  for (let moves = 0; worlds.length > 0; moves += 1) {
    if (worlds.some(hasParted)) return moves;
    worlds = worlds.flatMap((world) =>
      movesIn(world, bound)
        .map((move) => after(design, world, move))
        .filter((next) => seen.size < seen.add(JSON.stringify(next)).size),
    );
  }
  return null;
}
