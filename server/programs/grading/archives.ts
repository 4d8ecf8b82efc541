/** Unpacks an archive within a budget, and only into the given folder. */
import { appendFileSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { MEGABYTE } from '#shared/files/text-file.ts';
import { ArchiveError, archiveErrorOf, readMembers, type Member, type Sink } from './archive-members.ts';
import { pathWithin, unusedName } from './file-names.ts';

/** Shared by nested archives, so that nesting doesn't multiply the limits. */
export class Budget {
  readonly #limits: { readonly megabytes: number; readonly files: number };
  #bytes = 0;
  #files = 0;

  constructor(limits: { readonly megabytes: number; readonly files: number }) {
    this.#limits = limits;
  }

  /** Lists an archive without writing anything. Throws as soon as its members exceed what is left. */
  async list(archive: string, stop: AbortSignal): Promise<readonly Member[]> {
    const { megabytes, files } = this.#limits;
    const members: Member[] = [];
    let bytes = this.#bytes;
    const count = (member: Member): null => {
      members.push(member);
      bytes += member.bytes;
      if (bytes > megabytes * MEGABYTE) throw new ArchiveError(`unpacks to more than ${megabytes} MB`);
      if (this.#files + members.length > files) throw new ArchiveError(`has more than ${files} files`);
      return null;
    };
    await readMembers(archive, count, stop);
    return members;
  }

  spend(members: readonly Member[]): void {
    for (const { bytes } of members) this.#bytes += bytes;
    this.#files += members.length;
  }
}

/** A member that is missing or incomplete on the disk. */
export interface FailedMember {
  readonly name: string;
  readonly file: string;
  readonly error: ArchiveError;
}

export interface Unpacked {
  readonly members: readonly Member[];
  /** The links that were left out because they lead to nothing in the archive. */
  readonly links: readonly string[];
  /** The files that got a number because their name was taken, each with that name. */
  readonly numbered: ReadonlyMap<string, string>;
  readonly failed: readonly FailedMember[];
}

/** A member that fails doesn't stop the others. Throws if the archive can't be listed, is too large, or has no sound file. */
export async function unpack(archive: string, folder: string, budget: Budget, stop: AbortSignal): Promise<Unpacked> {
  const members = await budget.list(archive, stop);
  budget.spend(members);
  const target = new Target(folder);
  await readMembers(archive, (member) => target.add(member), stop);
  const links = target.createLinks();
  const failed = [...target.failed.values()];
  const hasSoundFile = members.filter(({ kind }) => kind !== 'folder').length > failed.length;
  if (failed[0] !== undefined && !hasSoundFile) throw failed[0].error;
  return { members, links, numbered: target.numbered, failed };
}

/** The folder that an archive is unpacked into. Links are created last, so nothing is ever written through one. */
class Target {
  readonly numbered = new Map<string, string>();
  readonly failed = new Map<Member, FailedMember>();
  readonly #root: string;
  readonly #lastNumbers = new Map<string, number>();
  /** Each link's destination, in pieces. */
  readonly #links = new Map<Member, Uint8Array[]>();

  constructor(root: string) {
    this.#root = root;
    mkdirSync(root, { recursive: true });
  }

  add(member: Member): Sink | null {
    const wanted = pathWithin(this.#root, member.name);
    const fail = (error: unknown): void => this.#fail(member, error);
    try {
      mkdirSync(member.kind === 'folder' ? wanted : path.dirname(wanted), { recursive: true });
      if (member.kind === 'folder') return null;
      return { write: member.kind === 'link' ? this.#addLink(member) : this.#addFile(member, wanted), fail };
    } catch (error) {
      fail(error);
      return null;
    }
  }

  /** A second member with the same name doesn't replace the first. */
  #addFile(member: Member, wanted: string): Sink['write'] {
    const file = unusedName(wanted, existsSync, this.#lastNumbers);
    if (file !== wanted) this.numbered.set(file, wanted);
    writeFileSync(file, '', { mode: 0o755 });
    return (chunk) => this.#attempt(member, () => appendFileSync(file, chunk));
  }

  #addLink(member: Member): Sink['write'] {
    const pieces: Uint8Array[] = [];
    this.#links.set(member, pieces);
    return (chunk) => pieces.push(chunk);
  }

  #attempt(member: Member, write: () => void): void {
    try {
      write();
    } catch (error) {
      this.#fail(member, error);
    }
  }

  #fail(member: Member, error: unknown): void {
    const { name } = member;
    this.failed.set(member, { name, file: pathWithin(this.#root, name), error: archiveErrorOf(error) });
  }

  /** Returns the links that were left out. */
  createLinks(): string[] {
    const links = [...this.#links].map(([member, pieces]) => {
      const file = pathWithin(this.#root, member.name);
      const destination = path.resolve(path.dirname(file), Buffer.concat(pieces).toString());
      const isSound = destination.startsWith(this.#root + path.sep) && existsSync(destination);
      return { member, file, destination, isSound };
    });
    for (const { member, file, destination, isSound } of links) {
      if (isSound) this.#attempt(member, () => symlinkSync(path.relative(path.dirname(file), destination), file));
    }
    return links.filter(({ isSound }) => !isSound).map(({ file }) => file);
  }
}
