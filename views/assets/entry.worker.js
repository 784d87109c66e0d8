// Opens the form for a new matter without a line. What it answers with is put into the cache by `outbox.page.js`.
const [desk, entry] = ['/damrongtham', '/damrongtham/matters/new']
const patience = 4000

addEventListener('install', () => skipWaiting())
addEventListener('activate', (event) => event.waitUntil(clients.claim()))

const kept = (address) => caches.match(address, {cacheName: 'entry', ignoreVary: true})

/** The server's page; `instead` when there is no line, it is too weak, or the server is away. */
async function pageOr(request, instead) {
  const asked = fetch(request)
  if (!(await kept(entry))) return asked
  const late = new Promise((resolve) => setTimeout(resolve, patience))
  const answer = await Promise.race([asked, late]).catch(() => null)
  return answer && answer.status < 500 ? answer : instead()
}

addEventListener('fetch', (event) => {
  const {request} = event
  const {pathname} = new URL(request.url)
  if (request.method !== 'GET') return
  if (pathname.startsWith('/assets/')) event.respondWith(kept(request).then((there) => there ?? fetch(request)))
  else if (request.mode === 'navigate' && [desk, entry].includes(pathname))
    event.respondWith(pageOr(request, () => (pathname === entry ? kept(entry) : Response.redirect(entry))))
})
