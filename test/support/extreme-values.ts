/** Reads a valibot schema, and makes payloads in which one field at a time is as large or as small as the schema allows. */
import * as v from 'valibot';

/** A schema or an action, with the fields that its `type` has. */
type Schema = Omit<v.GenericSchema, 'kind'> & { readonly kind: string } & Readonly<Record<string, unknown>>;

/** What a schema can't say. */
export interface Knowledge {
  /** Values that exist on the server, by `field`, or by `type.field` for one request or command. The first that fits is used. */
  readonly values: Readonly<Record<string, readonly unknown[]>>;
  /** Values to try on a `v.custom` whose field has no entry. */
  readonly spares: readonly unknown[];
  /** A `v.custom` that accepts the example stands for these schemas. */
  readonly hidden: readonly { readonly example: unknown; readonly schemas: readonly v.GenericSchema[] }[];
  /** Optional fields without which a request would be refused. */
  readonly needed: readonly string[];
}

export interface Case {
  /** The field and its value, as in `.scope(1).meeting = greatest`. */
  readonly label: string;
  readonly payload: unknown;
  /** The same request, with the same kind of command, and ordinary values. */
  readonly ordinary: unknown;
  /** How many fields or items lead to the value. */
  readonly depth: number;
}

/** A position within a payload. */
interface Place {
  readonly label: string;
  readonly depth: number;
  /** The request or the kind of command that has the field. */
  readonly owner: string;
  readonly field: string;
  readonly ordinary?: unknown;
  /** The whole payload, with this value here. */
  readonly put: (value: unknown) => unknown;
  readonly fits: (value: unknown) => boolean;
}

/** An array of the largest safe length is refused at once, while one of this length fills the memory. */
export const LARGE = 100_000_000;
/** From this depth on, an object or a list that occurs at several places in a request is varied only at the first. */
const DEEP = 4;
/** The length of each text in a list of long items, unless its schema allows less. */
const LONG_TEXT = 2000;
const NUMBERS = [0, 1, Number.MIN_VALUE, LARGE, Number.MAX_SAFE_INTEGER, Number.MAX_VALUE];

/** A `v.lazy` looks at its input to choose a schema. These, and the values of what they choose, make it show all its choices. */
const PROBES = [
  undefined,
  [],
  { type: '', protocol: '' },
  { id: 0, title: 0 },
  { questions: 0 },
  new Proxy({}, { has: () => true }),
];

export function extremeCases(
  name: string,
  schema: v.GenericSchema,
  mostBytes: number,
  known: Knowledge,
): readonly Case[] {
  const cases = new Map<string, Case>();
  const labels = new Set<string>();
  const has = (place: Place, what: string): boolean => labels.has(`${place.label} = ${what}`);
  const firstPlaces = new Map<Schema, string>();

  function add(place: Place, what: string, value: unknown): void {
    if (has(place, what) || !place.fits(value)) return;
    const label = `${place.label} = ${what}`;
    labels.add(label);
    const payload = place.put(value);
    const text = JSON.stringify(payload);
    cases.getOrInsert(text, { label, payload, ordinary: place.ordinary ?? payload, depth: place.depth });
  }

  function addEnds(place: Place, ascending: () => readonly unknown[]): void {
    if (has(place, 'greatest')) return;
    const all = ascending();
    for (const one of all) add(place, 'least', one);
    for (const one of all.toReversed()) add(place, 'greatest', one);
  }

  /** `given`: the value that the enclosing one has here, which suits its other fields. */
  function visit(whole: Schema, at: Place, given: readonly unknown[]): void {
    const branches = branchesOf(whole);
    for (const [i, branch] of branches.entries()) {
      const kind = kindOf(branch);
      const place = {
        ...at,
        label: branches.length > 1 ? `${at.label}(${[i, kind ?? []].flat().join(' ')})` : at.label,
        owner: kind ?? at.owner,
        // The whole schema doesn't check a move. A command is checked by itself, at no great cost.
        fits: at.depth <= 2 && kind !== undefined ? (value: unknown) => v.is(branch, value) && at.fits(value) : at.fits,
      };
      const suited = given.filter((value) => v.is(branch, value));
      const values = suited.length > 0 ? [...suited, ...knownValues(branch, place)] : ordinaryValues(branch, place);
      const hasExtremes = ['number', 'boolean', 'picklist'].includes(shapeOf(branch).type);
      for (const [j, value] of [...new Set(values)].entries()) {
        if (!hasExtremes && !given.includes(value) && !place.fits(value)) continue;
        const isCommand = at.depth === 0 || (at.depth === 1 && kind !== undefined);
        const here = isCommand ? { ...place, ordinary: place.put(value) } : place;
        if (!hasExtremes) add(here, `ordinary ${j}`, value);
        const isRepeated = typeof value === 'object' && firstPlaces.getOrInsert(branch, place.label) !== place.label;
        if (!isRepeated || at.depth < DEEP) vary(branch, here, value);
      }
    }
  }

  function vary(branch: Schema, place: Place, value: unknown): void {
    const shape = shapeOf(branch);
    const inside = (step: string, field: string, put: (part: unknown) => unknown): Place => ({
      ...place,
      label: place.label + step,
      depth: place.depth + 1,
      field,
      put: (part) => place.put(put(part)),
      fits: (part) => place.fits(put(part)),
    });
    switch (shape.type) {
      case 'literal':
      case 'null':
      case 'custom':
      case 'unknown':
        return;
      case 'boolean':
        for (const one of [true, false]) add(place, String(one), one);
        return;
      case 'picklist':
        addEnds(place, () => shape.options);
        return;
      case 'number':
        if (v.is(branch, LARGE)) add(place, 'large', LARGE);
        addEnds(place, () => numbersOf(branch));
        return;
      case 'string':
        addEnds(place, () => textsOf(branch, (text) => v.is(branch, text) && place.fits(text)));
        return;
      case 'strict_tuple':
        for (const [i, item] of shape.items.entries())
          visit(
            item,
            inside(`[${i}]`, place.field, (part) => value.with(i, part)),
            [value[i]],
          );
        // One item may be a bound for the next.
        if (shapeOf(shape.items[0]).type === 'number')
          for (const one of endsOf(numbersOf(shape.items[0])))
            add(
              place,
              `all ${one}`,
              value.map(() => one),
            );
        return;
      case 'array': {
        const [first = ordinaryValue(shape.item, place)] = value;
        const makers = {
          equal: () => first,
          different: (i: number) => numbered(shape.item, first, i, false),
          long: (i: number) => numbered(shape.item, first, i, true),
        };
        add(place, 'no items', []);
        for (const [what, make] of Object.entries(makers)) {
          if (has(place, `the most ${what} items`)) continue;
          const items: unknown[] = [];
          const listOf = (length: number) => Array.from({ length }, (_, i) => (items[i] ??= make(i)));
          const most = Math.min(
            limitOf(branch, 'max_length'),
            Math.floor((0.98 * mostBytes) / (JSON.stringify(make(0)).length + 1)),
          );
          add(place, `the most ${what} items`, listOf(longest(most, (length) => place.fits(listOf(length)))));
        }
        visit(
          shape.item,
          inside('[]', place.field, (part) => [part, ...value.slice(1)]),
          [first],
        );
        if (value.length > 1)
          visit(
            shape.item,
            inside('[]', place.field, (part) => [...value, part]),
            [],
          );
        return;
      }
      case 'record': {
        const [key = ordinaryValue(shape.key, place)] = Object.keys(value);
        add(place, 'no entries', {});
        visit(
          shape.value,
          inside('.*', place.field, (part) => ({ ...value, [key]: part })),
          [value[key]],
        );
        return;
      }
      case 'strict_object':
        for (const [field, entry] of Object.entries<Schema>(shape.entries))
          visit(
            entry,
            inside(`.${field}`, field, (part) => ({ ...value, [field]: part })),
            field in value ? [value[field]] : [],
          );
        return;
      default:
        throw new Error(`${place.label} is a ${shape.type} schema. Add its extremes to this switch.`);
    }
  }

  /** The alternatives that a schema allows, none of which is a union again. */
  function branchesOf(whole: Schema): readonly Schema[] {
    const among = (all: readonly Schema[]) => all.flatMap(branchesOf);
    const shape = shapeOf(whole);
    switch (shape.type) {
      case 'optional':
      case 'exact_optional':
        return among([shape.wrapped]);
      case 'nullable':
        return among([shape.wrapped, v.null()]);
      case 'union':
        return among(shape.options);
      case 'variant':
        return among(shape.options).flatMap((option) => {
          const kinds = option.entries[shape.key].options;
          return kinds?.map((kind) => v.strictObject({ ...option.entries, [shape.key]: v.literal(kind) })) ?? option;
        });
      case 'lazy':
        return among(choicesOf(shape).filter(({ type }) => type !== 'loose_object'));
      case 'custom': {
        const meant = known.hidden.find(({ example }) => v.is(whole, example));
        return meant === undefined ? [whole] : among(meant.schemas);
      }
      default:
        return [whole];
    }
  }

  function choicesOf(lazy: Schema): readonly Schema[] {
    const chosen: Schema[] = PROBES.map((probe) => lazy.getter(probe));
    // The fallback for an unknown kind lists the known ones.
    const kinds = chosen
      .filter(({ type }) => type === 'loose_object')
      .flatMap(({ entries }) => Object.entries<Schema>(entries))
      .flatMap(([field, { options = [] }]) => options.map((kind) => ({ [field]: kind })));
    return [...new Set([...chosen, ...kinds.map((probe) => lazy.getter(probe))])];
  }

  function ordinaryValue(whole: Schema, place: Pick<Place, 'owner' | 'field'>): unknown {
    const [real] = knownValues(whole, place);
    if (real !== undefined) return real;
    for (const branch of branchesOf(whole)) {
      const values = ordinaryValues(branch, { ...place, owner: kindOf(branch) ?? place.owner });
      if (values.length > 0) return values[0];
    }
    return undefined;
  }

  /** The known values that fit, or else the simplest one. */
  function ordinaryValues(branch: Schema, place: Pick<Place, 'owner' | 'field'>): readonly unknown[] {
    const real = knownValues(branch, place);
    if (real.length > 0) return real;
    return simpleValues(branch, place)
      .filter((value) => v.is(branch, value))
      .slice(0, 1);
  }

  function knownValues(branch: Schema, { owner, field }: Pick<Place, 'owner' | 'field'>): readonly unknown[] {
    return (known.values[`${owner}.${field}`] ?? known.values[field] ?? []).filter((value) => v.is(branch, value));
  }

  function simpleValues(branch: Schema, place: Pick<Place, 'owner' | 'field'>): readonly unknown[] {
    const shape = shapeOf(branch);
    switch (shape.type) {
      case 'literal':
        return [shape.literal];
      case 'picklist':
        return shape.options;
      case 'number':
        return [1, ...numbersOf(branch)];
      case 'string':
        return ['Text', ...matchesOf(branch), ...known.spares];
      case 'strict_tuple':
        return [shape.items.map((item) => ordinaryValue(item, place))];
      case 'array': {
        const first = ordinaryValue(shape.item, place);
        return [[first], [first, numbered(shape.item, first, 1, false)], []];
      }
      case 'strict_object': {
        const entries = Object.entries<Schema>(shape.entries);
        const isOptional = ([field, { type }]) => type.endsWith('optional') && !known.needed.includes(field);
        const filled = (some) =>
          Object.fromEntries(some.map(([field, one]) => [field, ordinaryValue(one, { ...place, field })]));
        const required = filled(entries.filter((entry) => !isOptional(entry)));
        if (v.is(branch, required)) return [required];
        return [...entries.filter(isOptional).map((entry) => ({ ...required, ...filled([entry]) })), ...known.spares];
      }
      default:
        return [true, null, {}, ...known.spares];
    }
  }

  /** Makes the `i`th of a list of different items. */
  function numbered(whole: Schema, value: unknown, i: number, isLong: boolean): unknown {
    const branch = branchesOf(whole).find((one) => v.is(one, value));
    const shape = branch && shapeOf(branch);
    if (shape?.type === 'picklist') return shape.options[i % shape.options.length];
    if (shape?.type === 'strict_object')
      return Object.fromEntries(
        Object.entries(value).map(([field, part]) => [field, numbered(shape.entries[field], part, i, isLong)]),
      );
    if (typeof value === 'number') return v.is(branch, value + i) ? value + i : value;
    if (typeof value !== 'string' || branch === undefined) return value;
    const text = value.replace(/\d*$/, String(i + 1));
    const most = isLong ? Math.min(limitOf(branch, 'max_length'), LONG_TEXT) : 0;
    return [text.padStart(most, 'x'), text].find((one) => v.is(branch, one)) ?? value;
  }

  /** The texts that fit, shortest first. */
  function textsOf(branch: Schema, fits: Place['fits']): readonly string[] {
    const most = longest(Math.min(limitOf(branch, 'max_length'), mostBytes), (length) => fits('x'.repeat(length)));
    return ['', 'x', 'x'.repeat(most), ...matchesOf(branch)]
      .filter((text) => v.is(branch, text))
      .sort((a, b) => a.length - b.length);
  }

  const fits = (payload: unknown) => Buffer.byteLength(JSON.stringify(payload)) <= mostBytes && v.is(schema, payload);
  visit(schema, { label: '', depth: 0, owner: name, field: '', put: (payload) => payload, fits }, []);
  return [...cases.values()];
}

const stagesOf = (schema: Schema): readonly Schema[] => schema.pipe?.flatMap(stagesOf) ?? [schema];

/** The schema without its checks. Of several in one pipe, a list's last says most about its items. */
function shapeOf(schema: Schema): Schema {
  const schemas = stagesOf(schema).filter(({ kind }) => kind === 'schema');
  return schemas.findLast(({ type }) => type === schemas[0].type);
}

const requirementsOf = (schema: Schema, ...types: readonly string[]) =>
  stagesOf(schema).flatMap(({ type, requirement }) => (types.includes(type) ? requirement : []));

const limitOf = (schema: Schema, type: string): number => Math.min(...requirementsOf(schema, type));

function kindOf(branch: Schema): string | undefined {
  const { type, kind, do: action } = shapeOf(branch).entries ?? {};
  return (type ?? kind ?? action)?.literal;
}

/** In ascending order. */
function numbersOf(schema: Schema): readonly number[] {
  const bounds = requirementsOf(schema, 'min_value', 'max_value');
  const all = [...NUMBERS, ...NUMBERS.filter(Boolean).map((one) => -one), ...bounds];
  return all.filter((one) => v.is(schema, one)).sort((a, b) => a - b);
}

const CHARACTERS = [...'-_:0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'];
/** A character or a class of them in a pattern, and how often it may occur. */
const ATOM = /(\[[^\]]*\]|\\.|[^()|*+?])(?:\{(\d+)(?:,(\d+))?\}|[*+?])?/g;
const INNERMOST_GROUP = /\(([^()]*)\)[*+?]?/;

/** The lowest and the highest text of the schema's pattern, such as `s1` and `s999999999`. */
function matchesOf(schema: Schema): readonly string[] {
  const [pattern] = requirementsOf(schema, 'regex');
  if (pattern === undefined) return [];
  const source = pattern.source.replaceAll(/^\^|\$$|\(\?![^)]*\)|(?<=\()\?:/g, '');
  return [0, -1].map((end) => {
    let text = source.replaceAll(ATOM, (_, atom, least = 1, most = least) => {
      const allowed = new RegExp(atom);
      const character = CHARACTERS.filter((one) => allowed.test(one)).at(end) ?? '';
      return character.repeat([least, most].at(end));
    });
    while (INNERMOST_GROUP.test(text)) text = text.replace(INNERMOST_GROUP, (_, all) => all.split('|').at(end));
    return text;
  });
}

const endsOf = <Item>(all: readonly Item[]): readonly Item[] => [...all.slice(0, 1), ...all.slice(-1)];

/** The greatest length up to `most` that fits, to within 5%, or else 0. */
function longest(most: number, fits: (length: number) => boolean): number {
  if (fits(most)) return most;
  let low = 0;
  let high = most;
  while (high - low > Math.max(1, low / 20)) {
    const middle = Math.max(low + 1, Math.floor(Math.sqrt(low * high)));
    if (fits(middle)) low = middle;
    else high = middle;
  }
  return low;
}
