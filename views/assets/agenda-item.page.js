// Scrolls the strip of agenda items so that the current item is visible.
const strip = document.querySelector('.item-strip')
strip.scrollLeft = strip.querySelector('[aria-current]').offsetLeft - strip.offsetLeft - strip.clientWidth / 3

/** Keeps the linked enclosure page in view until the user interacts, because pages change height as they load. */
function holdPage() {
  const page = document.getElementById(location.hash.slice(1))
  if (!page?.closest('.enclosure-pages')) return
  page.closest('details').open = true
  const holding = new ResizeObserver(() => page.scrollIntoView({behavior: 'instant'}))
  for (const each of document.querySelectorAll('main, .enclosure')) holding.observe(each)
  for (const type of ['wheel', 'pointerdown', 'keydown'])
    addEventListener(type, () => holding.disconnect(), {once: true})
}

// Only on a fresh navigation: after going back or reloading, the browser restores the user's scroll position.
if (performance.getEntriesByType('navigation')[0]?.type === 'navigate') holdPage()
addEventListener('hashchange', holdPage)

/** A shorter scroll, in pixels, is taken for an unsteady finger. */
const minScroll = 12
let lastTop = scrollY

/** Lets the fixed bars leave while the user scrolls down through an enclosure. Scrolling up brings them back. */
function markReading() {
  if (Math.abs(scrollY - lastTop) < minScroll) return
  const isInPaper = [...document.querySelectorAll('details[open] > .enclosure-pages')].some((pages) => {
    const {top, bottom} = pages.getBoundingClientRect()
    return top < innerHeight / 2 && bottom > innerHeight / 2
  })
  document.body.classList.toggle('is-reading', isInPaper && scrollY > lastTop)
  lastTop = scrollY
}

addEventListener('scroll', markReading, {passive: true})
