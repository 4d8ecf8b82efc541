/** Queues heavy work that anybody may request. Each task starts when the previous one has ended. */
export function oneAtATime(): <Done>(work: () => Promise<Done>) => Promise<Done> {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const done = last.then(work);
    last = done.catch(() => undefined);
    return done;
  };
}
