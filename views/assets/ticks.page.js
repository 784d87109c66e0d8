// Keeps a list's ticks while the user searches or turns its pages, and ticks a whole page or a range of rows.
// A search replaces the list without loading the page, so no element is held between events.
const storageKey = 'ticks'
/** The IDs travel in an address, which a proxy limits to about 8 kB. */
const maxTicks = 200

const findBar = () => document.querySelector('#ticks')
const listBoxes = () => [...document.querySelectorAll('tbody [form="ticks"]')]
const keyOf = (bar) => `${document.querySelector('[data-person]')?.dataset.person} ${bar.dataset.key}`

function readTicks(bar) {
  const stored = JSON.parse(sessionStorage.getItem(storageKey))
  return new Set(stored?.key === keyOf(bar) ? stored.ids : [])
}

function findPageBox(bar) {
  const heading = document.querySelector('.has-ticks thead th')
  if (!heading.querySelector('.tick')) {
    const box = Object.assign(document.createElement('input'), {type: 'checkbox', className: 'form-check-input'})
    box.setAttribute('aria-label', bar.dataset.tickPage)
    heading.appendChild(Object.assign(document.createElement('label'), {className: 'tick'})).append(box)
  }
  return heading.querySelector('.tick > input')
}

function show() {
  const bar = findBar()
  if (!bar) return
  const ticked = readTicks(bar)
  const boxes = listBoxes()
  const {all} = bar.elements
  if (all && ticked.size === 0) all.checked = false
  for (const box of boxes) box.checked = all?.checked || ticked.has(box.value)
  findPageBox(bar).checked = boxes.every((box) => box.checked)
  const count = bar.querySelector('.tick-count')
  const elsewhere = [...ticked].filter((id) => !boxes.some((box) => box.value === id)).length
  const parts = [
    `${count.dataset.count} ${ticked.size}`,
    elsewhere > 0 && `${count.dataset.elsewhere} ${elsewhere}`,
    ticked.size >= maxTicks && count.dataset.limit,
  ]
  count.textContent = ticked.size > 0 && !all?.checked ? parts.filter(Boolean).join(' · ') : ''
}

function tick(some, isTicked) {
  const bar = findBar()
  const {all} = bar.elements
  // Unticking one of all rows leaves the other rows of this page.
  const ticked = all?.checked ? new Set(listBoxes().map(({value}) => value)) : readTicks(bar)
  if (all) all.checked = false
  for (const {value} of some) {
    if (!isTicked) ticked.delete(value)
    else if (ticked.size < maxTicks) ticked.add(value)
  }
  sessionStorage.setItem(storageKey, JSON.stringify({key: keyOf(bar), ids: [...ticked]}))
  show()
}

let lastId = null

document.addEventListener('click', ({target, shiftKey}) => {
  if (target.closest('[data-ticks-used]')) sessionStorage.removeItem(storageKey)
  if (!findBar() || !target.matches('.tick > input')) return
  const boxes = listBoxes()
  const at = boxes.indexOf(target)
  if (at < 0) return tick(boxes, target.checked)
  const last = shiftKey ? boxes.findIndex(({value}) => value === lastId) : -1
  const from = last < 0 ? at : last
  lastId = target.value
  tick(boxes.slice(Math.min(from, at), Math.max(from, at) + 1), target.checked)
})

document.addEventListener('change', ({target}) => target.closest('#ticks') && show())

document.addEventListener('reset', (event) => {
  if (event.target !== findBar()) return
  event.preventDefault()
  sessionStorage.removeItem(storageKey)
  show()
})

// The form sends the ticks of all pages, in the order in which they were made.
document.addEventListener('formdata', ({target, formData}) => {
  if (target === findBar()) formData.set('ids', [...readTicks(target)].join())
})

document.addEventListener('htmx:after:swap', ({target}) => {
  // The choice of all rows was made for another search.
  const all = findBar()?.elements.all
  if (all && target.closest?.('#content')) all.checked = false
  show()
})
addEventListener('pageshow', show)
show()
