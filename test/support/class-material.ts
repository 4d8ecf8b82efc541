/** Saves and loads a class on a real server, with the page's own code. */
import { onTestFinished } from 'vitest';
import { inLocalTime, shiftDatesTo } from '#client/class/base/dates.ts';
import { fetchMaterial, fillClass } from '#client/class/material/transfer.ts';
import { newToken } from '#server/system/random-ids.ts';
import { readClassFile, writeClassFile } from '#shared/class/material/class-file.ts';
import { picturesIn } from '#shared/files/picture.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { LiveInstructor } from './live-class.ts';
import { accepted } from './term-class.ts';

export async function uploadTo(origin: string, { code, token }, data: string) {
  const headers = { 'Content-Type': 'application/json' };
  const body = JSON.stringify({ code, token, data });
  return (await fetch(`${origin}/pictures`, { method: 'POST', headers, body })).json();
}

export async function saveClass(origin: string, owner: LiveInstructor): Promise<string> {
  const { material } = accepted(await fetchMaterial(owner.request.bind(owner)));
  const pictures = {};
  for (const id of picturesIn(material))
    pictures[id] = Buffer.from(await (await fetch(`${origin}/pictures/${id}`)).arrayBuffer()).toString('base64');
  return writeClassFile({ material: inLocalTime(material), pictures });
}

/** `alter` may replace the server's answer to a request. */
export async function loadClass(origin: string, text: string, alter = (_name, answer) => answer) {
  const { material, pictures } = accepted(readClassFile(ALL_PROTOCOLS, Buffer.from(text)));
  const owner = new LiveInstructor(origin, newToken().slice(0, 8));
  onTestFinished(() => owner.close());
  const credential = { code: await owner.openClass(), token: owner.token };
  const request = async (name, payload) => alter(name, await owner.request(name, payload));
  const upload = (data) => uploadTo(origin, credential, data);
  return {
    owner,
    refusal: await fillClass({ credential, request, upload }, shiftDatesTo(material, null), pictures, () => undefined),
  };
}
