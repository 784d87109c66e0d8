// Draws the pages of the PDFs in `partials/file-preview`. Only pages near the screen are drawn, since a phone has no memory
// for all.
const {viewer, page: pageWord, opening, failed} = document.querySelector('[data-viewer]').dataset
const mostPixelsAcross = 1600
const near = {rootMargin: '100% 0px'}
const pages = new WeakMap()

async function library() {
  // PDF.js relies on the newest built-ins. core-js adds those that this browser lacks.
  await import(`${viewer}core-js.js`)
  // the decoders of scanned pages are fetched when one needs them
  globalThis[Symbol.for('unpdf.loadImageDecoder')] ??= async (name) =>
    (await import(`${viewer}pdfjs-decoders.mjs`)).loadDecoder(name)
  return import(`${viewer}pdfjs.mjs`)
}

/** Builds the message that replaces a page that cannot be drawn, as a link that downloads the file. */
const buildDownloadLink = (holder) =>
  Object.assign(document.createElement('a'), {href: holder.dataset.pdf, download: '', textContent: failed})

async function open(holder) {
  // If the page count is known, each page already has a placeholder, so that links can point to it.
  const places = holder.querySelectorAll('[data-sheet]')
  const messages = places.length > 0 ? places : [holder.firstElementChild]
  for (const message of messages) message.textContent = opening
  try {
    const [{getDocument}, answer] = await Promise.all([library(), fetch(holder.dataset.pdf)])
    const data = await answer.arrayBuffer()
    // The Content Security Policy does not allow WebAssembly.
    const pdf = await getDocument({data, useWasm: false, useSystemFonts: true, verbosity: 0}).promise
    // Placeholders have numbers where only some pages are drawn.
    const chosen = Array.from(holder.querySelectorAll('[data-number]'), ({dataset}) => Number(dataset.number))
    const sheets = []
    for (const number of chosen.length > 0 ? chosen : Array.from({length: pdf.numPages}, (_, at) => at + 1))
      sheets.push(sheetOf(await pdf.getPage(number)))
    if (places.length !== sheets.length) holder.replaceChildren(...sheets)
    else
      for (const [at, place] of places.entries())
        place.replaceWith(Object.assign(sheets[at], {ariaLabel: place.dataset.sheet}))
    for (const sheet of sheets) drawing.observe(sheet)
  } catch {
    for (const message of messages) message.replaceChildren(buildDownloadLink(holder))
  }
}

function sheetOf(page) {
  const {width, height} = page.getViewport({scale: 1})
  const sheet = Object.assign(document.createElement('div'), {role: 'img', ariaLabel: `${pageWord} ${page.pageNumber}`})
  sheet.style.aspectRatio = `${width} / ${height}`
  pages.set(sheet, {page, width: Math.max(width, height / 3)})
  return sheet
}

async function draw(sheet) {
  const {page, width} = pages.get(sheet)
  // Pages are rendered at twice the screen's resolution, so that they stay sharp when zoomed.
  const scale = Math.min(mostPixelsAcross, 2 * sheet.clientWidth * devicePixelRatio) / width
  const viewport = page.getViewport({scale})
  const canvas = Object.assign(document.createElement('canvas'), {width: viewport.width, height: viewport.height})
  sheet.replaceChildren(canvas)
  try {
    await page.render({canvas, viewport}).promise
    canvas.dataset.drawn = ''
  } catch {
    if (!canvas.isConnected) return
    // The children of an image are hidden from screen readers.
    sheet.role = 'group'
    sheet.replaceChildren(buildDownloadLink(sheet.closest('[data-pdf]')))
  }
}

function erase(sheet) {
  // iOS limits the memory of all canvases together, and frees it late unless the canvas is shrunk.
  for (const canvas of sheet.querySelectorAll('canvas')) canvas.width = 0
  sheet.replaceChildren()
}

const drawing = new IntersectionObserver((entries) => {
  for (const {target, isIntersecting} of entries) {
    if (isIntersecting) draw(target)
    else erase(target)
  }
}, near)

const opener = new IntersectionObserver((entries) => {
  for (const {target, isIntersecting} of entries) {
    if (!isIntersecting) continue
    opener.unobserve(target)
    open(target)
  }
}, near)

for (const holder of document.querySelectorAll('[data-pdf]')) {
  const details = holder.closest('details')
  if (!details || details.open) opener.observe(holder)
  else details.addEventListener('toggle', () => opener.observe(holder), {once: true})
}
