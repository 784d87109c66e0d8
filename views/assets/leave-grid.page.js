// Has the server check the grid of paper leave forms while it is typed, and shows each row's figures and errors.
const form = document.getElementById('leave-grid')
const pause = 250
const rows = () => [...form.querySelectorAll('[data-grid-row]')]
const cellsOf = (row) => [...row.querySelectorAll('.leave-row-cells input')]
const isEmpty = (row) => cellsOf(row).every(({value}) => value === '')
const serialise = () => String(new URLSearchParams(new FormData(form)))

/** The cells into which the user has typed. Only such a name is completed, because a pasted one may be somebody else's. */
const typedCells = new WeakSet()
/** The server's last page, and the form as it stood after that page was shown. */
let checked = {page: null, body: null}
let timer

/** Shows a field's error, suggestions and proposal as the server's page has them, and leaves its text alone. */
function renewField(input, theirs, showsError = true) {
  const field = input.closest('.field')
  const error = showsError && theirs.closest('.field').querySelector('.field-error')
  field.querySelector('.field-error')?.remove()
  if (error) field.append(error.cloneNode(true))
  field.classList.toggle('has-error', Boolean(error))
  for (const name of ['aria-invalid', 'aria-describedby', 'list', 'placeholder']) {
    const value = theirs.getAttribute(name)
    if (value === null || (name.startsWith('aria') && theirs.hasAttribute('aria-invalid') && !error))
      input.removeAttribute(name)
    else if (value !== input.getAttribute(name)) input.setAttribute(name, value)
  }
  const [own, list] = [field, theirs.closest('.field')].map((each) => each.querySelector('datalist'))
  if (own?.innerHTML === list?.innerHTML) return
  own?.remove()
  if (list) field.append(list.cloneNode(true))
}

/** Replaces a row's further fields, which depend on its type of leave, unless the user is working in them. */
function renewDetails(own, theirs) {
  own.hidden = theirs.hidden
  own.open ||= theirs.open
  const [fields, renewed] = [own.lastElementChild, theirs.lastElementChild]
  if (fields.contains(document.activeElement) || fields.innerHTML === renewed.innerHTML) return
  fields.replaceWith(renewed.cloneNode(true))
}

function renewRow(row, theirs) {
  // While a row is still being typed, its empty cells and the half-typed one are not errors yet.
  const isTyping = row.contains(document.activeElement) && !('counted' in theirs.dataset)
  const theirCells = cellsOf(theirs)
  for (const [at, cell] of cellsOf(row).entries())
    renewField(cell, theirCells[at], !isTyping || (cell !== document.activeElement && cell.value !== ''))
  row.querySelector('[type="hidden"]').value = theirs.querySelector('[type="hidden"]').value
  const [result, renewed] = [row, theirs].map((each) => each.querySelector('.leave-row-result'))
  if (result.innerHTML !== renewed.innerHTML) result.replaceChildren(...renewed.cloneNode(true).childNodes)
  renewDetails(row.querySelector('details'), theirs.querySelector('details'))
}

/** Completes each typed part of a name that only one person has. Returns whether any name was completed. */
function completeNames(page) {
  let hasCompleted = false
  for (const [name] of rows().map(cellsOf)) {
    const options = page.querySelectorAll(`#${name.id}-list option`)
    if (options.length !== 1 || name === document.activeElement || !typedCells.delete(name)) continue
    name.value = options[0].value
    name.dispatchEvent(new Event('input', {bubbles: true}))
    hasCompleted = true
  }
  return hasCompleted
}

async function check() {
  const body = serialise()
  let {page} = checked
  if (body !== checked.body) {
    const answer = await fetch(form.action, {method: 'POST', body: new URLSearchParams(`${body}&check=yes`)})
    page = new DOMParser().parseFromString(await answer.text(), 'text/html')
  }
  // If the form has changed meanwhile, another check follows. If the check failed, saving reports the errors.
  if (body !== serialise() || !page.getElementById(form.id) || completeNames(page)) return
  // The server leaves out the empty rows at the end.
  const blank = page.querySelector('template[data-grid-max]')
  for (let count = page.querySelectorAll('[data-grid-row]').length; count < rows().length; count += 1)
    blank.insertAdjacentHTML('beforebegin', blank.innerHTML.replaceAll('__row__', count + 1))
  for (const row of rows()) renewRow(row, page.getElementById(row.id))
  for (const input of form.querySelectorAll('.leave-grid-shared input'))
    renewField(input, page.getElementById(input.id), input !== document.activeElement)
  checked = {page, body: serialise()}
}

function checkSoon() {
  clearTimeout(timer)
  timer = setTimeout(() => check().catch(() => {}), pause)
}

form.addEventListener('input', ({target, inputType}) => {
  if (inputType && !inputType.startsWith('insertFrom')) typedCells.add(target)
  else typedCells.delete(target)
  checkSoon()
})
form.addEventListener('focusout', () => rows().every(isEmpty) || checkSoon())

// Enter in a field for all rows leads to the first empty row, instead of submitting the form.
form.querySelector('.leave-grid-shared').addEventListener('keydown', (event) => {
  if (event.key !== 'Enter' || !event.target.matches('.form-control[name]')) return
  event.preventDefault()
  cellsOf(rows().find(isEmpty) ?? rows()[0])[0].focus()
})

// On a phone a row fills much of the screen, so only one empty row is shown.
if (matchMedia('(max-width: 59.99rem)').matches)
  for (const row of rows().slice(rows().map(isEmpty).lastIndexOf(false) + 2)) row.remove()

if (!rows().every(isEmpty)) checkSoon()
else if (matchMedia('(pointer: fine)').matches && !document.getElementById('errors')) form.elements.decidedOn.focus()
