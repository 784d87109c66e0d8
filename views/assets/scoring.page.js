// The grid of risk scores. Typing a digit fills a cell and moves to the next, and a complete row is saved when it loses
// focus. `grid.page.js` moves the focus and pastes.
// Needs notice.js
// Needs sought.js
const grid = document.querySelector('form[data-scoring]')
const cells = [...document.querySelectorAll('.scoring-score')]
let saving = Promise.resolve()
let waiting = 0
let leaving = false

/**
 * Sets a row's status and message. `state` is 'unsaved', 'saved' or 'refused'; a refused row is sent again only by the
 * submit button.
 */
function tell(row, state, words) {
  row.dataset.state = state
  row.querySelector('.scoring-said').textContent = words
  if (state === 'saved') sessionStorage.removeItem(draftKeyOf(row))
  else storeDraft(row)
}

/** An unsaved row is stored as a draft, because iOS gives no warning when the user leaves the page. */
const draftKeyOf = (row) => `${draftPrefix}scores ${row.dataset.thing}`
const storeDraft = (row) => sessionStorage.setItem(draftKeyOf(row), fieldsOf(row))

/** The row's hidden field is restored too, so that saving reports a conflict if the scores have changed since. */
function restoreDraft(row) {
  if (row.dataset.state === 'refused') return storeDraft(row)
  const draft = new URLSearchParams(sessionStorage.getItem(draftKeyOf(row)) ?? '')
  const fields = [...row.querySelectorAll('[name]')].filter(({name}) => draft.has(name))
  const isSaved = fields.every(({type, name, value}) => type === 'hidden' || value === draft.get(name))
  if (isSaved) return sessionStorage.removeItem(draftKeyOf(row))
  for (const field of fields) field.value = draft.get(field.name)
  changed(row)
}

const changed = (row) =>
  row.dataset.state === 'refused' ? storeDraft(row) : tell(row, 'unsaved', grid.dataset.unsaved)

const move = (cell, by) => cell.dispatchEvent(new CustomEvent('grid-move', {bubbles: true, detail: by}))

function score(cell, digit) {
  const row = cell.closest('tbody')
  if (!(digit >= 1 && digit <= Number(grid.dataset.scale))) {
    row.querySelector('.scoring-said').textContent = grid.dataset.offScale
    return
  }
  cell.value = String(digit)
  cell.removeAttribute('aria-invalid')
  changed(row)
  move(cell, 1)
}

function keyed(event) {
  const {target: cell, key, code} = event
  if (!cells.includes(cell) || event.ctrlKey || event.metaKey || event.altKey) return
  // The physical key also counts, because the Thai layout has letters on the digit keys.
  const digit = key.length === 1 && (/^(\d)$/.exec(searchKey(key)) ?? /^Digit(\d)$/.exec(code))?.[1]
  if (key === 'Backspace' && cell.value === '') move(cell, -1)
  else if (key === ' ' && cell.dataset.suggested) score(cell, Number(cell.dataset.suggested))
  else if (key === ' ') move(cell, 1)
  else if (digit) score(cell, Number(digit))
  else return
  event.preventDefault()
}

/** Handles `input` events, because phone keyboards do not report the key in `keydown`. */
function typed({target, data}) {
  const row = target.closest('tbody')
  if (!cells.includes(target) || target.value === '') return changed(row)
  const digit = Number(searchKey(data ?? target.value))
  target.value = ''
  changed(row)
  return score(target, digit)
}

const fieldsOf = (row) => new URLSearchParams([...row.querySelectorAll('[name]')].map(({name, value}) => [name, value]))
const isWhole = (row) => [...row.querySelectorAll('.scoring-score')].every(({value}) => value !== '')

/** Saves a complete row. The server responds with a page that contains only this row. */
async function save(row) {
  if (row.dataset.state !== 'unsaved' || !isWhole(row)) return
  const sent = fieldsOf(row)
  const {value: year} = grid.elements.year
  const address = `${location.pathname}?${new URLSearchParams({year, thing: row.dataset.thing})}`
  const answer = await fetch(address, {method: 'POST', body: new URLSearchParams([...sent, ['year', year]])})
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html')
  const theirs = page.getElementById(row.id)
  const isSame = String(fieldsOf(row)) === String(sent)
  row.querySelector('[type="hidden"]').value = theirs.querySelector('[type="hidden"]').value
  if (!answer.ok) {
    const said = page.getElementById('scoring-closed') ?? theirs.querySelector('.scoring-said')
    return tell(row, 'refused', said.textContent)
  }
  renew(row, theirs)
  if (isSame) tell(row, 'saved', grid.dataset.saved)
}

/** Updates the page from the server's response, except for the input fields, in which the user may be typing. */
function renew(row, theirs) {
  const page = theirs.ownerDocument
  for (const part of page.querySelectorAll('[data-live]')) document.getElementById(part.id)?.replaceWith(part)
  for (const [at, tab] of page.querySelectorAll('.tab').entries())
    document.querySelectorAll('.tab')[at].textContent = tab.textContent
  for (const line of row.querySelectorAll('.scoring-line')) line.remove()
  row.append(...theirs.querySelectorAll('.scoring-line'))
  for (const cell of row.querySelectorAll('[rowspan]')) cell.rowSpan = row.rows.length
}

function saveInTurn(row) {
  waiting += 1
  saving = saving
    .then(() => save(row))
    .catch(() => tell(row, 'unsaved', grid.dataset.failed))
    .finally(() => {
      waiting -= 1
    })
}

/**
 * Delays submitting the whole grid until pending row saves finish, so that the submission is based on the server's
 * latest state.
 */
function submitted(event) {
  leaving = waiting === 0
  if (leaving) {
    // The submitted form has its own draft, which drafts.js keeps until the server has saved it.
    for (const row of grid.querySelectorAll('[data-thing]')) sessionStorage.removeItem(draftKeyOf(row))
    return
  }
  event.preventDefault()
  event.stopPropagation()
  saving.then(() => setTimeout(() => grid.requestSubmit(event.submitter)))
}

if (cells.length > 0) {
  for (const row of grid.querySelectorAll('[data-thing]')) restoreDraft(row)
  grid.addEventListener('keydown', keyed)
  grid.addEventListener('input', typed)
  grid.addEventListener('submit', submitted)
  grid.addEventListener('focusin', ({target}) => cells.includes(target) && target.select())
  grid.addEventListener('focusout', ({target, relatedTarget}) => {
    const row = target.closest('tbody')
    if (row?.dataset.state === 'unsaved' && !row.contains(relatedTarget)) saveInTurn(row)
  })
  warnBeforeLeaving(() => !leaving && grid.querySelector('[data-state="unsaved"], [data-state="refused"]'))
  const isAtDesk = matchMedia('(pointer: fine)').matches
  if (isAtDesk && !document.getElementById('errors'))
    cells.find(({value}) => value === '')?.focus({preventScroll: document.querySelector('.flash') !== null})
}
