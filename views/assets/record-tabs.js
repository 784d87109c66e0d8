// CSS selects a record's visible panel. This script highlights that panel's tab, and prevents scrolling when the user
// switches tabs.
const lastTab = 'last tab'
const seenPanel = () => [...document.querySelectorAll('.tab-panel')].find((panel) => panel.offsetParent)

/**
 * Selects the panel by a class once the stylesheet has shown the wrong one, because Safari 15 does not follow
 * `:has(:target)`.
 */
function correctPanel() {
  const panels = document.querySelector('.tab-panels')
  if (!panels) return
  const target = panels.querySelector(':target')
  const wanted = (target ?? panels.querySelector('.form-errors'))?.closest('.tab-panel') ?? panels.firstElementChild
  if (!seenPanel() || seenPanel() === wanted) return
  panels.classList.add('has-chosen')
  for (const panel of panels.children) panel.classList.toggle('is-chosen', panel === wanted)
  if (target !== wanted) target?.scrollIntoView()
}

function markTab() {
  correctPanel()
  const panel = seenPanel()
  for (const tab of document.querySelectorAll('.record-tabs [href^="#"]'))
    tab.ariaCurrent = tab.hash === `#${panel?.id}` ? 'page' : null
  const current = document.querySelector('.record-tabs [aria-current]')
  const bar = current?.closest('ul')
  if (bar) bar.scrollLeft = current.offsetLeft - bar.offsetLeft - (bar.clientWidth - current.offsetWidth) / 2
  if (panel?.previousElementSibling) sessionStorage.setItem(lastTab, `${location.pathname}#${panel.id}`)
  else if (panel) sessionStorage.removeItem(lastTab)
}

function withoutJump(go) {
  const top = scrollY
  go()
  scrollTo({top, behavior: 'instant'})
  markTab()
}

document.addEventListener('click', (event) => {
  const tab = event.target.closest('.record-tabs [href^="#"]')
  if (!tab || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  withoutJump(() => location.assign(tab.hash))
})

// After a form is saved, reopens the tab from which the form was opened.
const [path, id] = sessionStorage.getItem(lastTab)?.split('#') ?? []
if ('saved' in pageData && path === location.pathname && !location.hash) withoutJump(() => location.replace(`#${id}`))

markTab()
// `:target` may match only after the page has loaded.
for (const type of ['load', 'hashchange']) addEventListener(type, markTab)
document.addEventListener('htmx:after:swap', markTab)
