// The offline outbox for new matters. A matter is stored on the device, then sent, and deleted once the server returns
// its number. All attempts use one idempotency key, so the server registers the matter once. The form itself is in
// `entry.page.js`. A stored matter is encrypted, and only the server can supply its key (`outbox.ts`).
const box = document.querySelector('#outbox')
const entry = box?.dataset.entry
const [again, longest] = [20_000, 300_000]

/**
 * The outcome of sending each queued matter to the server, by the matter's key. It is `sent`, with the receipt, or
 * `signed-out`. This map is kept in memory only.
 */
const news = new Map()
const onItsWay = new Map()
/** The readable form of each matter that this page has taken or decrypted, by its key. It is in memory only. */
const readable = new Map()
let latest = null

const asked = (request) =>
  new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => reject(request.error))
  })

async function inStore(act, mode = 'readwrite') {
  const opening = indexedDB.open('outbox')
  opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('matters', {keyPath: 'key'}))
  const db = await asked(opening)
  const work = db.transaction('matters', mode, {durability: 'strict'})
  const request = act(work.objectStore('matters'))
  db.close()
  return new Promise((resolve, reject) => {
    work.addEventListener('complete', () => resolve(request.result))
    work.addEventListener('abort', () => reject(work.error))
  })
}

/** Lists the stored matters, with the content of those that this page can read. */
const stored = async () =>
  (await inStore((store) => store.getAll(), 'readonly').catch(() => [])).map((it) => ({...it, ...readable.get(it.key)}))

const curve = {name: 'ECDH', namedCurve: 'P-256'}
const fromBase64 = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0))
const importAesKey = (bytes) => crypto.subtle.importKey('raw', bytes, 'AES-GCM', false, ['encrypt', 'decrypt'])

/**
 * Stores a matter, encrypted with a key that the device then forgets. Fails without HTTPS, where browsers offer no
 * encryption.
 */
async function save({key, takenAt, fields, title, code, officer, errors}) {
  const {subtle} = crypto
  const server = await subtle.importKey('raw', fromBase64(box.dataset.publicKey), curve, false, [])
  const own = await subtle.generateKey(curve, false, ['deriveBits'])
  const secret = await subtle.deriveBits({name: 'ECDH', public: server}, own.privateKey, 256)
  const aesKey = await importAesKey(await subtle.digest('SHA-256', secret))
  const form = new FormData()
  form.append('details', JSON.stringify({title, code, officer, errors}))
  for (const [name, value] of fields) form.append(name, value)
  const packed = new Response(form)
  const type = packed.headers.get('content-type')
  const iv = crypto.getRandomValues(new Uint8Array(12))
  const data = await subtle.encrypt({name: 'AES-GCM', iv}, aesKey, await packed.arrayBuffer())
  const publicKey = btoa(String.fromCharCode(...new Uint8Array(await subtle.exportKey('raw', own.publicKey))))
  return inStore((store) => store.put({key, takenAt, encrypted: {publicKey, iv, type, data}}))
}

const postForm = (address, body) =>
  fetch(address, {method: 'POST', body, headers: {accept: 'application/json'}, signal: AbortSignal.timeout(longest)})
const isSignedOut = ({status}) => [401, 403, 404].includes(status)

/** Decrypts a stored matter with the key that the server supplies. Returns null if no officer is signed in. */
async function decrypt({key, takenAt, encrypted: {publicKey, iv, type, data}}) {
  const answer = await postForm(box.dataset.keyAddress, new URLSearchParams({publicKey}))
  if (isSignedOut(answer)) return null
  const aesKey = await importAesKey(fromBase64((await answer.json()).key))
  const packed = await crypto.subtle.decrypt({name: 'AES-GCM', iv}, aesKey, data)
  const [[, details], ...fields] = await new Response(packed, {headers: {'content-type': type}}).formData()
  readable.set(key, {key, takenAt, fields, ...JSON.parse(details)})
  return readable.get(key)
}

/**
 * Posts a petition that is queued in the browser. Returns `{receipt}` on success, `{errors}` keyed by field, or
 * `{signedOut}`. Returns `{}` if it is unknown whether the server received it.
 */
async function post({key, code, takenAt, fields, officer}) {
  const body = new FormData()
  for (const [name, value] of fields) body.append(name, value)
  body.set('submission', key)
  body.set('code', code)
  body.set('officer', officer ?? '')
  body.set('waited', Math.max(0, Math.round((Date.now() - takenAt) / 1000)))
  const answer = await postForm(entry, body)
  // A reverse proxy rejected the files as too large.
  if (answer.status === 413 && !answer.headers.get('content-type')?.includes('json'))
    return {errors: {files: box.dataset.tooLarge}}
  const said = await answer.json()
  if (answer.ok && said.number) return {receipt: said}
  if (isSignedOut(answer)) return {signedOut: true}
  const {fields: wrong, message, questions, confirmed} = said.error
  if (questions) return {errors: {receivedOn: questions.join(' · ')}, confirmed}
  return [409, 413, 422].includes(answer.status) ? {errors: Object.keys(wrong).length > 0 ? wrong : {'': message}} : {}
}

async function deliver(matter) {
  const {key, code, title, takenAt} = matter
  const answer = await post(matter).catch(() => ({}))
  news.delete(key)
  if (answer.receipt) news.set(key, {key, code, title, takenAt, state: 'sent', receipt: answer.receipt})
  if (answer.signedOut) news.set(key, {key, state: 'signed-out'})
  if (answer.receipt) await inStore((store) => store.delete(key)).catch(() => null)
  if (answer.errors) {
    readable.set(key, {...matter, errors: answer.errors})
    await save(readable.get(key)).catch(() => null)
  }
  onItsWay.delete(key)
  return answer
}

function send(matter) {
  if (!onItsWay.has(matter.key)) onItsWay.set(matter.key, deliver(matter))
  return onItsWay.get(matter.key)
}

/** Sends the stored matters in the order of their entry, so that they are numbered in that order. */
async function sendAll() {
  for (const each of (await stored()).sort((a, b) => a.takenAt - b.takenAt)) {
    const matter = each.fields ? each : await decrypt(each).catch((error) => error)
    // A matter that was encrypted for another installation's key must not hold up the others.
    if (matter?.name === 'OperationError') continue
    if (matter === null) news.set(each.key, {key: each.key, state: 'signed-out'})
    await draw()
    if (!matter?.fields) return
    if (matter.errors || news.get(matter.key)?.receipt) continue
    const {receipt, errors} = await send(matter)
    await draw()
    if (!receipt && !errors) return
  }
}

function showReceipt({back, code}, fields = [], target = '_self') {
  const form = Object.assign(document.createElement('form'), {method: 'post', action: `${back}/receipt`, target})
  for (const [name, value] of [['code', code], ...fields.filter(([name]) => name === 'mobile')])
    form.append(Object.assign(document.createElement('input'), {type: 'hidden', name, value}))
  document.body.append(form)
  form.submit()
  form.remove()
}

function lineOf(matter) {
  const {key, title, code, takenAt, errors, receipt} = matter
  const state = errors ? 'refused' : (news.get(key)?.state ?? 'waiting')
  const line = box.querySelector('template').content.firstElementChild.cloneNode(true)
  const part = (name) => line.querySelector(`[data-${name}]`)
  if (title) part('title').textContent = title
  line.querySelector('details').hidden = !code
  part('code').textContent = code
  part('why').textContent = Object.values(errors ?? {}).join(' · ')
  const when = {dateStyle: 'medium', timeStyle: 'short', timeZone: 'Asia/Bangkok'}
  line.querySelector('time').textContent = new Date(takenAt).toLocaleString(
    document.documentElement.lang === 'th' ? 'th-TH' : 'en-GB',
    when,
  )
  if (receipt) Object.assign(part('number'), {href: receipt.back, textContent: receipt.number})
  part('receipt').addEventListener('click', () => showReceipt(receipt, [], '_blank'))
  part('mend').addEventListener('click', () => mend(matter))
  part('discard').addEventListener('click', async ({target}) => {
    if (confirm(target.dataset.discard)) await inStore((store) => store.delete(key)).then(draw)
  })
  for (const each of line.querySelectorAll(`[data-when]:not([data-when="${state}"])`)) each.remove()
  line.dataset.state = state
  // Only the latest entry is expanded, so that a petitioner cannot read earlier petitioners' receipt codes.
  line.querySelector('details').open = key === latest
  return line
}

let drawn = ''

async function draw() {
  const waiting = (await stored()).filter(({key}) => !news.get(key)?.receipt)
  const all = [...waiting, ...[...news.values()].filter(({receipt}) => receipt)].sort((a, b) => b.takenAt - a.takenAt)
  // An unchanged list is not redrawn, because that would lose the focus and make screen readers announce it again.
  const look = JSON.stringify(all.map(({key, title, errors}) => [key, title, errors, news.get(key)?.state]))
  if (look !== drawn) box.querySelector('ul').replaceChildren(...all.map(lineOf))
  drawn = look
  box.hidden = all.length === 0
}

function mend(matter) {
  const form = document.querySelector('#entry')
  if (form) form.dispatchEvent(new CustomEvent('refused', {detail: matter}))
  else location.assign(`${entry}#${matter.key}`)
}

/**
 * Stores and sends a matter from the form. Calls `done` with the server's errors, or with `isLost` if the matter could
 * be neither stored nor sent.
 */
async function take({detail: {matter: typed, done}}) {
  const matter = {...typed, officer: readable.get(typed.key)?.officer ?? box.dataset.officer}
  readable.set(matter.key, matter)
  const isKept = await save(matter).then(Boolean, () => false)
  latest = matter.key
  const sending = send(matter)
  const late = new Promise((resolve) => isKept && setTimeout(resolve, 6000, {}))
  const {receipt, errors, confirmed} = await Promise.race([sending, late])
  done(receipt || errors ? {errors, confirmed} : {isLost: !isKept})
  if (receipt) return showReceipt(receipt, matter.fields)
  await draw()
  if (!errors && isKept) {
    box.focus()
    navigator.storage?.persist()
  }
  sending.then(draw)
}

/**
 * Caches the empty form and its assets for offline use. The form is cached last, so that a cached form always has its
 * assets.
 */
async function prepare() {
  await navigator.serviceWorker.register(box.dataset.worker, {scope: '/damrongtham'})
  const named = [...document.head.querySelectorAll('link[href], script[src]')].map(({href, src}) => href ?? src)
  const needed = [...named, box.dataset.font].map((address) => new URL(address, location).href)
  const [cache, page] = [await caches.open('entry'), await fetch(entry)]
  const text = await page.clone().text()
  // This page may itself be a cached copy from an earlier release, with outdated script and style URLs. If the freshly
  // fetched form does not use the same assets as this page, the cache is not updated.
  if (!page.ok || page.redirected || !named.every((address) => text.includes(new URL(address).pathname))) return
  const there = (await cache.keys()).map(({url}) => url)
  await cache.addAll(needed.filter((address) => !there.includes(address)))
  await cache.put(entry, page)
  for (const address of there) if (!needed.includes(address) && address !== page.url) await cache.delete(address)
  await navigator.serviceWorker.ready
  document.querySelector('#offline-ready')?.removeAttribute('hidden')
}

async function begin() {
  box.addEventListener('taken', take)
  addEventListener('online', sendAll)
  document.addEventListener('visibilitychange', () => document.hidden || sendAll())
  setInterval(sendAll, again)
  // Service workers are available only over HTTPS.
  if (navigator.serviceWorker) prepare().catch(() => null)
  await draw()
  await sendAll()
  const wanted = (await stored()).find(({key, errors}) => errors && location.hash === `#${key}`)
  if (wanted && document.querySelector('#entry')) mend(wanted)
}

if (box) begin()
