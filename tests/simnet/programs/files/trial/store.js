// Keeps texts under their paths, over HTTP. A child process makes the folder's entry durable.
const { execFile } = require('node:child_process');
const files = require('node:fs/promises');
const http = require('node:http');
const { promisify } = require('node:util');

async function answer(request, response) {
  const path = '/data' + request.url;
  if (request.method === 'PUT') {
    const file = await files.open(path, 'w');
    await file.writeFile(request).then(() => file.sync()).finally(() => file.close());
    await promisify(execFile)('sync', ['/data']);
  }
  response.end(await files.readFile(path));
}

http.createServer((request, response) => answer(request, response).catch((error) => {
  response.writeHead(error.code === 'ENOENT' ? 404 : 500).end();
})).listen(8080);
