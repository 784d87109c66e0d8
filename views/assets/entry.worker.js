// A service worker that serves the form for a new matter while offline. `outbox.page.js` fills its cache.
const [desk, entry] = ['/damrongtham', '/damrongtham/matters/new']
const patience = 4000

addEventListener('install', () => skipWaiting())
addEventListener('activate', (event) => event.waitUntil(clients.claim()))

const kept = (address) => caches.match(address, {cacheName: 'entry', ignoreVary: true})

/**
 * Returns the server's response, or `instead()` if the device is offline, the connection is too slow or the server
 * fails.
 */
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
