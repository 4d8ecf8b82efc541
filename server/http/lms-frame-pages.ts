/** The pages that an LMS shows in its frame. They are plain HTML without the app, so a frame holds no token and can press nothing. */
import { TOOL_PATH } from '../lms/names.ts';

const escaped = (text: string): string => text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/** The style sheet shows the language that `early.js` picks. */
const say = (english: string, chinese: string): string =>
  `<span lang="en">${english}</span><span lang="zh-CN">${chinese}</span>`;

const page = (body: string): string => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>Three Armies</title>
    <link rel="stylesheet" href="./plain.css" />
    <script src="./early.js"></script>
  </head>
  <body>
    <main class="one-language">
      <img src="./icon.svg" alt="" width="64" height="64" />
      <h1>${say('Three Armies', '三军')}</h1>
      ${body}
    </main>
  </body>
</html>`;

/** Tells the LMS that a registration is over. */
export const CLOSE_SCRIPT = `(opener ?? parent).postMessage({ subject: 'org.imsglobal.lti.close' }, '*');`;

export const FRAME_PAGES = {
  open: (address: string): string =>
    page(
      `<p><a class="button" href="${escaped(address)}" target="_blank">${say('Open in a new tab', '在新标签页中打开')}</a></p>`,
    ),

  invited: (): string =>
    page(
      `<p>${say(
        'Paste this address where your LMS adds an LTI 1.3 tool by dynamic registration. In Moodle, that is Manage tools.',
        '请在学习管理系统中用动态注册添加 LTI 1.3 工具，并填入本页的地址。在 Moodle 里，入口是“管理工具”。',
      )}</p>`,
    ),

  uninvited: (): string =>
    page(
      `<p>${say(
        'This registration address is incomplete, has expired or has been used. Ask the server’s operator for a new one.',
        '这个注册地址不完整、已过期或已经用过了。请向服务器管理员要一个新的。',
      )}</p>`,
    ),

  registered: (): string =>
    page(`<p>${say('It is registered. Now activate it in your LMS.', '注册成功。请回到学习管理系统启用它。')}</p>
      <script src=".${TOOL_PATH.register}/close.js"></script>`),

  failed: (reason: string): string =>
    page(`<p>${say(
      'The registration failed. Give this reason to the server’s operator, and then try the same address again.',
      '注册失败。请把下面的原因告诉服务器管理员，解决后可以用同一个地址重试。',
    )}</p>
      <p><code>${escaped(reason)}</code></p>`),
};
