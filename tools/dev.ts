/**
 * npm run dev: serves the page with instant reload. The judge works without our server. Rooms need the server, so run
 * npm start as well. Set SERVER_PORT if the server does not listen on 3000.
 */
import path from 'node:path';
import { createServer } from 'vite';
import { ROOT } from './command.ts';

const rooms = `http://127.0.0.1:${process.env['SERVER_PORT'] || 3000}`;
const server = await createServer({
  configFile: path.join(ROOT, 'vite.config.ts'),
  server: {
    port: Number(process.env['PORT'] || 5173),
    // The proxy passes on the page's origin, because the server requires it.
    proxy: {
      '/socket.io': { target: rooms, ws: true },
      '/forks': { target: rooms },
      '/pictures': { target: rooms },
      '/shared': { target: rooms },
    },
  },
});
await server.listen();
server.printUrls();
