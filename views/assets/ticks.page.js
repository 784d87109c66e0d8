// Keeps a list's ticks while the user searches or turns its pages, and ticks a whole page or a range of rows.
const storageKey = 'ticks'
/** The IDs travel in an address, which a proxy limits to about 8 kB. */
const maxTicks = 200
const bar = document.querySelector('#ticks')
const boxes = [...document.querySelectorAll('[form="ticks"]')]

function setUpBar() {
  const key = `${document.querySelector('[data-person]')?.dataset.person} ${bar.dataset.key}`
  const stored = JSON.parse(sessionStorage.getItem(storageKey))
  const ticked = new Set(stored?.key === key ? stored.ids : [])
  const count = bar.querySelector('.tick-count')
  const others = Object.assign(document.createElement('input'), {type: 'hidden', name: 'ids'})
  others.setAttribute('form', 'ticks')
  // The ticks of other pages were made first, and are sent first.
  document.querySelector('.has-ticks').prepend(others)

  const pageBox = Object.assign(document.createElement('input'), {type: 'checkbox', className: 'form-check-input'})
  pageBox.setAttribute('aria-label', bar.dataset.tickPage)
  const pageLabel = Object.assign(document.createElement('label'), {className: 'tick'})
  pageLabel.append(pageBox)
  document.querySelector('.has-ticks thead th').append(pageLabel)

  function show() {
    const {all} = bar.elements
    if (all && ticked.size === 0) all.checked = false
    for (const box of boxes) box.checked = all?.checked || ticked.has(box.value)
    pageBox.checked = boxes.every((box) => box.checked)
    const elsewhere = [...ticked].filter((id) => !boxes.some((box) => box.value === id))
    others.value = elsewhere.join()
    others.disabled = elsewhere.length === 0
    const notes = [
      elsewhere.length > 0 && `${count.dataset.elsewhere} ${elsewhere.length}`,
      ticked.size >= maxTicks && count.dataset.limit,
    ]
    const note = notes.map((text) => (text ? ` · ${text}` : '')).join('')
    count.textContent = ticked.size > 0 && !all?.checked ? `${count.dataset.count} ${ticked.size}${note}` : ''
  }

  function tick(some, isTicked) {
    // Unticking one of all rows leaves the other rows of this page.
    if (bar.elements.all?.checked) {
      bar.elements.all.checked = false
      ticked.clear()
      for (const {value} of boxes) ticked.add(value)
    }
    for (const {value} of some) {
      if (!isTicked) ticked.delete(value)
      else if (ticked.size < maxTicks) ticked.add(value)
    }
    sessionStorage.setItem(storageKey, JSON.stringify({key, ids: [...ticked]}))
    show()
  }

  let last = null
  for (const [at, box] of boxes.entries())
    box.addEventListener('click', ({shiftKey}) => {
      const from = shiftKey ? (last ?? at) : at
      last = at
      tick(boxes.slice(Math.min(from, at), Math.max(from, at) + 1), box.checked)
    })
  pageBox.addEventListener('click', () => tick(boxes, pageBox.checked))
  bar.addEventListener('change', show)
  bar.addEventListener('reset', (event) => {
    event.preventDefault()
    ticked.clear()
    sessionStorage.removeItem(storageKey)
    show()
  })
  addEventListener('pageshow', ({persisted}) => {
    if (persisted && sessionStorage.getItem(storageKey) === null) ticked.clear()
    show()
  })
  show()
}

if (bar) setUpBar()
document.querySelector('[data-ticks-used]')?.addEventListener('click', () => sessionStorage.removeItem(storageKey))
