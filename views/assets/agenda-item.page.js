// An agenda item's page brings the item into sight among the others.
const strip = document.querySelector('.item-strip')
strip.scrollLeft = strip.querySelector('[aria-current]').offsetLeft - strip.offsetLeft - strip.clientWidth / 3

// Pages take their true heights as they load. The one that he went to stays in view until he moves on by himself.
function holdPage() {
  const page = document.getElementById(location.hash.slice(1))
  if (!page?.closest('.enclosure-pages')) return
  page.closest('details').open = true
  const holding = new ResizeObserver(() => page.scrollIntoView({behavior: 'instant'}))
  for (const each of document.querySelectorAll('main, .enclosure')) holding.observe(each)
  for (const type of ['wheel', 'pointerdown', 'keydown'])
    addEventListener(type, () => holding.disconnect(), {once: true})
}

// coming back, he finds the place where he left off
if (performance.getEntriesByType('navigation')[0]?.type === 'navigate') holdPage()
addEventListener('hashchange', holdPage)
