/** A value that is already JSON text. An event is serialized once per viewer, however often it is sent. */
export class RawJson {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export function jsonOf(value: unknown): string {
  return value instanceof RawJson ? value.text : JSON.stringify(value);
}

/** Serializes an object, some of whose members are JSON text already. */
export function jsonObject(members: Readonly<Record<string, unknown>>): RawJson {
  const parts = Object.entries(members).map(([name, value]) => `${JSON.stringify(name)}:${jsonOf(value)}`);
  return new RawJson(`{${parts.join(',')}}`);
}
