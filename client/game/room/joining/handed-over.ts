/** What was done on a join form that has passed the visitor on to another page's, such as a room's form for a class's code. */
interface Entry {
  readonly name: string;
  readonly isPressed: boolean;
}

let handedOver: Entry | null = null;

export function handOver(entry: Entry): void {
  handedOver = entry;
}

export function takeEntry(): Entry | null {
  const entry = handedOver;
  handedOver = null;
  return entry;
}
