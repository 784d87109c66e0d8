// Keyboard movement and pasting in a form whose rows have `data-grid-row`. Fields within `data-grid-skip` are no cells.
// A grid with a `template[data-grid-max]` always ends in an empty row. A script moves the focus with the event `grid-move`.
// Needs notice.js
const rowSelector = '[data-grid-row]'
const cellSelector = 'input:is([type="text"], :not([type])), textarea, select'
const template = document.querySelector('template[data-grid-max]')

const cellsIn = (part) =>
  [...part.querySelectorAll(cellSelector)].filter((cell) => cell.matches(`${rowSelector} :not([data-grid-skip] *)`))
const listRows = () => [...document.querySelectorAll(rowSelector)].filter((row) => row.querySelector(cellSelector))
const isEmpty = (row) => cellsIn(row).every(({value}) => value === '')

/** Returns the row of a cell, or null for any other element. */
function rowOf(cell) {
  const row = cell.closest(rowSelector)
  return row && cellsIn(row).includes(cell) ? row : null
}

/** Returns the row at an index. A grid that can grow adds rows up to it. */
function rowAt(index) {
  const end = Math.min(index + 1, Number(template?.dataset.gridMax ?? 0))
  for (let count = listRows().length; count < end; count += 1)
    template.insertAdjacentHTML('beforebegin', template.innerHTML.replaceAll('__row__', count + 1))
  return listRows()[index]
}

const columnOf = ({name}) => name.replace(/-[^-]*$/, '')

/** Finds the cell of another row in the same column. Rows may differ in the columns that they have. */
function findInColumn(cell, row) {
  const [own, theirs] = [cellsIn(rowOf(cell)), cellsIn(row)]
  const named = theirs.find((each) => columnOf(each) === columnOf(cell))
  return named ?? (own.length === theirs.length ? theirs[own.indexOf(cell)] : undefined)
}

function focusCell(cell) {
  cell?.focus()
  cell?.select?.()
  cell?.closest(rowSelector)?.scrollIntoView({block: 'nearest'})
}

const saveButtonOf = ({form}) => form.querySelector('.form-actions [type="submit"]')

function moveAcross(cell, by) {
  const cells = cellsIn(cell.form)
  const at = cells.indexOf(cell) + by
  focusCell(at < cells.length ? cells[at] : saveButtonOf(cell))
}

/** Moves to the row above or below. Past the last row comes the save button. */
function moveDown(cell, by, pick) {
  const rows = listRows()
  const row = rows[rows.indexOf(rowOf(cell)) + by]
  if (row) focusCell(pick(row) ?? cellsIn(row)[0])
  else if (by > 0) saveButtonOf(cell).focus()
}

/** Whether an arrow key has a meaning in the cell itself: it moves the caret, or goes through choices. */
function usesArrow({type, value, selectionStart, selectionEnd, list}, key) {
  const isVertical = key === 'ArrowUp' || key === 'ArrowDown'
  if (type === 'select-one') return isVertical
  if (key === 'ArrowLeft') return selectionStart > 0 || selectionEnd > 1
  if (key === 'ArrowRight') return selectionEnd < value.length || selectionStart < value.length - 1
  if (type === 'textarea') return value !== ''
  return list?.options.length > 0 && ![...list.options].some((option) => option.value === value)
}

document.addEventListener('keydown', (event) => {
  const {target: cell, key = '', shiftKey} = event
  const row = rowOf(cell)
  if (!row || event.defaultPrevented || event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return
  if (key === 'Enter' && cell.type !== 'textarea') {
    const rest = listRows().slice(listRows().indexOf(row))
    if (template && !shiftKey && rest.every(isEmpty)) saveButtonOf(cell).focus()
    else moveDown(cell, shiftKey ? -1 : 1, () => null)
  } else if (!key.startsWith('Arrow') || shiftKey || usesArrow(cell, key)) return
  else if (key === 'ArrowLeft' || key === 'ArrowRight') moveAcross(cell, key === 'ArrowLeft' ? -1 : 1)
  else moveDown(cell, key === 'ArrowUp' ? -1 : 1, (other) => findInColumn(cell, other))
  event.preventDefault()
})

document.addEventListener('grid-move', ({target, detail}) => moveAcross(target, detail))

/** Splits text from a spreadsheet into rows of values. A value with a line end or a tab comes in quotation marks. */
function parseBlock(text) {
  const rows = [[]]
  const lines = `${text.replace(/\r\n?/g, '\n').replace(/\n+$/, '')}\n`
  for (const [, quoted, plain, end] of lines.matchAll(/(?:"((?:[^"]|"")*)"|([^\t\n]*))([\t\n])/g)) {
    rows.at(-1).push((quoted?.replaceAll('""', '"') ?? plain).trim())
    if (end === '\n') rows.push([])
  }
  return rows.slice(0, -1)
}

/** Puts a pasted value into a cell. Returns false if there is no such cell, or it does not take the value. */
function fill(cell, text) {
  const option = cell?.options && [...cell.options].find((each) => [each.value, each.text].includes(text))
  if (!cell || (cell.options && !option)) return text === ''
  const value = option?.value ?? (cell.type === 'textarea' ? text : text.replace(/\s+/g, ' '))
  cell.value = value
  cell.dispatchEvent(new Event('input', {bubbles: true}))
  return value === '' || cell.value !== ''
}

document.addEventListener('paste', (event) => {
  const {target: cell} = event
  const row = rowOf(cell)
  const block = row && cell.type !== 'textarea' ? parseBlock(event.clipboardData.getData('text/plain')) : []
  if (block.flat().length < 2) return
  event.preventDefault()
  const first = listRows().indexOf(row)
  const columns = cellsIn(row).slice(cellsIn(row).indexOf(cell))
  const filled = block.flatMap((values, down) => {
    const target = rowAt(first + down)
    return values.map((text, across) => fill(target && columns[across] && findInColumn(columns[across], target), text))
  })
  const next = rowAt(first + block.length)
  focusCell(next ? cellsIn(next)[0] : saveButtonOf(cell))
  document.getElementById('not-pasted')?.remove()
  if (filled.every(Boolean)) return
  const notice = noticeOf('tone-attention status-float', document.querySelector('[data-not-pasted]').dataset.notPasted)
  cell.form.append(Object.assign(notice, {id: 'not-pasted'}))
})

if (template) {
  document.addEventListener('input', ({target}) => {
    const row = rowOf(target)
    if (row) rowAt(listRows().indexOf(row) + 1)
  })
  // A draft may have more rows than the page, and fields that only the server adds to a row.
  document.addEventListener('restoring', ({target: form, detail: names}) => {
    for (const each of names) {
      const [, name, number, choice] = /^(\w+-(\d+))(?:=(.*))?$/.exec(each) ?? []
      const row = name && rowAt(number - 1)
      if (!row || row.querySelector(`[name="${name}"]${choice === undefined ? '' : `[value="${CSS.escape(choice)}"]`}`))
        continue
      const type = choice === undefined ? {type: 'text'} : {type: 'radio', value: choice}
      const input = Object.assign(document.createElement('input'), {name, hidden: true, ...type})
      if (form.contains(row)) row.querySelector('[data-grid-skip] details > div').append(input)
    }
  })
}
