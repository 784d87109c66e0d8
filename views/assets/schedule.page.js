// Moves, resizes and adds bars on the schedule's chart by mouse or keyboard, and undoes these changes. Each change is sent
// to the address of its form. If the form refuses it, the form's errors and warnings are shown in a panel beside the bar.
const chart = document.querySelector('.gantt')
const status = chart.querySelector('.gantt-status')
const preview = chart.querySelector('.gantt-preview')
const panel = chart.querySelector('.gantt-panel')
const undoButton = chart.querySelector('[data-undo]')
const inPanel = (selector) => panel.querySelector(selector)
const auditorRows = () => [...chart.querySelectorAll('[data-auditor]')]

// Days are handled as numbers: the days since 1970.
const dayLength = 86_400_000
const numberOf = (day) => Date.parse(day) / dayLength
const dateOf = (number) => new Date(number * dayLength)
const firstDay = numberOf(panel.dataset.from)
const lastDay = firstDay + Number(chart.dataset.days) - 1
const holidays = new Set(chart.dataset.closed.split(' ').map(numberOf))
const isWorking = (day) => dateOf(day).getUTCDay() % 6 !== 0 && !holidays.has(day)
const workingDaysOf = ({from, to}) => Array.from({length: to - from + 1}, (_, at) => from + at).filter(isWorking).length
const clamp = (value, min, max) => Math.max(min, Math.min(max, value))
const locale = document.documentElement.lang === 'th' ? 'th' : 'en-GB'
const readable = new Intl.DateTimeFormat(locale, {dateStyle: 'medium', timeZone: 'UTC'})
const numeric = new Intl.DateTimeFormat(locale, {timeZone: 'UTC'})

function addWorkingDays(start, count) {
  let day = start
  for (let left = Math.abs(count); left > 0; left -= isWorking(day) ? 1 : 0) day += Math.sign(count)
  return day
}

const workingDayFrom = (day) => addWorkingDays(day - 1, 1)
const workingDayUntil = (day) => addWorkingDays(day + 1, -1)

/**
 * The unsaved edit to the schedule: `{bar, opener, part, row, from, to}`. `bar` is the chart bar being edited, or null
 * for a new bar. `opener` is the element that regains focus afterwards. `part` is 'bar' when the whole bar moves, or
 * 'from' or 'to' when only its start or end moves.
 */
let change = null
/** Where the mouse button was pressed: `{bar, part, row, x, y}`. `part` is 'new' on empty space. */
let grip = null
let isSaving = false
/** The undo stack: one entry for each schedule change saved on this page, with the most recent last. */
const undoStack = []

const savedPlaceOf = (bar) => ({
  row: bar.closest('.gantt-row'),
  from: numberOf(bar.dataset.from),
  to: numberOf(bar.dataset.to),
})

/**
 * Scales an assignment's person-days when its bar is resized. For example, 5 person-days over 10 working days become 10
 * over 20.
 */
function personDaysOf({bar, from, to}) {
  const working = Math.max(1, workingDaysOf({from, to}))
  if (!bar) return working
  const scaled = Math.round((bar.dataset.days * working) / Math.max(1, workingDaysOf(savedPlaceOf(bar))))
  return clamp(scaled, 1, to - from + 1)
}

function trackOf(row) {
  const {left, top, width} = row.querySelector('.gantt-track').getBoundingClientRect()
  return {left, top, dayWidth: width / chart.dataset.days}
}

const auditorOf = ({row}) => row.getAttribute('aria-label')
/** Uses non-breaking spaces, so that a date range is never split across two lines. */
const daysOf = ({from, to}) => readable.formatRange(dateOf(from), dateOf(to)).replace(/\s/g, '\u00a0')

/** Describes the auditor and the days of a change. What differs from the saved bar is shown as "old → new". */
function describe(current) {
  const places = current.bar ? [savedPlaceOf(current.bar), current] : [current]
  return [auditorOf, daysOf].map((textOf) => [...new Set(places.map(textOf))].join(' → ')).join(' · ')
}

/**
 * Whether changing this bar needs the user's confirmation. This applies to past work on an audit whose report has
 * already been submitted.
 */
const asksFirst = (bar) => Boolean(bar?.hasAttribute('data-asks-first'))

function showChange(next) {
  change = next
  const {bar, part, row, from, to} = change
  const {left, top, dayWidth} = trackOf(row)
  const origin = chart.getBoundingClientRect()
  const start = clamp(from, firstDay, lastDay)
  const isInOwnRow = bar && row.contains(bar)
  preview.style.left = `${left - origin.left - chart.clientLeft + (start - firstDay) * dayWidth}px`
  preview.style.top = `${(isInOwnRow ? bar.getBoundingClientRect().top : top + 4) - origin.top - chart.clientTop}px`
  preview.style.width = `${(clamp(to, start, lastDay) - start + 1) * dayWidth}px`
  preview.hidden = false
  bar?.classList.add('gantt-moving')
  const help = grip ? [] : [status.dataset[part], status.dataset.keys]
  const days = status.dataset.days.replace('[days]', personDaysOf(change))
  status.textContent = [describe(change), days, ...help].filter(Boolean).join(' · ')
}

/**
 * Returns the pending edit with the dragged part (the start, the end or the whole bar) moved to the given date. Moving
 * the whole bar preserves its number of working days.
 */
function movedTo(current, day) {
  const {part, from, to} = current
  if (part === 'from') return {...current, from: Math.min(day, to)}
  if (part === 'to') return {...current, to: Math.max(day, from)}
  if (day === from) return current
  return {...current, from: day, to: addWorkingDays(day - 1, Math.max(1, workingDaysOf(current)))}
}

function cancel() {
  if (!panel.hidden) change?.opener?.focus()
  change?.bar?.classList.remove('gantt-moving')
  chart.classList.remove('gantt-asking', 'gantt-refused')
  preview.hidden = true
  panel.hidden = true
  inPanel('.gantt-warnings').replaceChildren()
  status.textContent = ''
  change = null
  grip = null
}

const element = (name, properties) => Object.assign(document.createElement(name), properties)

/**
 * Opens the panel under the preview. `warnings` are the form fields with which the user accepts the server's warnings.
 */
function openPanel({problems = [], warnings = []} = {}) {
  const isNew = !change.bar
  // If a change to an existing bar has validation errors, hide the save button. The user could not fix them here,
  // because the panel cannot edit that bar's dates.
  const canSave = isNew || problems.length === 0
  inPanel('#gantt-title').textContent = describe(change)
  inPanel('.gantt-reported').hidden = !canSave || !asksFirst(change.bar)
  inPanel('.gantt-problems').replaceChildren(...problems.map((textContent) => element('p', {textContent})))
  inPanel('.gantt-warnings').replaceChildren(...(canSave ? warnings : []))
  Object.assign(inPanel('.gantt-new'), {hidden: !isNew, disabled: !isNew})
  inPanel('[type="submit"]').hidden = !canSave
  panel.hidden = false
  panel.style.left = `${clamp(preview.offsetLeft, 0, chart.clientWidth - panel.offsetWidth)}px`
  panel.style.top = `${preview.offsetTop + preview.offsetHeight + 6}px`
  chart.classList.add('gantt-asking')
  chart.classList.toggle('gantt-refused', problems.length + warnings.length > 0)
  status.textContent = ''
  const unanswered = inPanel('[name="accept"]:not(:checked), [name="reason"]')
  const first = unanswered ?? inPanel(isNew ? 'select' : '[type="reset"]')
  first.focus({preventScroll: true})
  panel.scrollIntoView({block: 'nearest'})
}

const parsePage = async (response) => new DOMParser().parseFromString(await response.text(), 'text/html')
const textsOf = (elements) => [...elements].map(({textContent}) => textContent.trim())

/**
 * Extracts the errors and warnings from the HTML with which the server rejected a change: either the redisplayed form
 * or an error page.
 */
function refusalIn(page) {
  const warnings = ['accept', 'reason'].flatMap(
    (name) => page.querySelector(`[name="${name}"]`)?.closest('.field') ?? [],
  )
  // The server's warnings appear as checkboxes that the user must tick. Their error message only repeats the warnings,
  // so it is hidden the first time they are shown.
  if (warnings.length > 0 && !inPanel('[name="accept"]')) {
    warnings[0].querySelector('.field-error')?.remove()
    warnings[0].classList.remove('has-error')
    warnings[0].setAttribute('aria-describedby', 'f-accept-help')
  }
  const errors = [...page.querySelectorAll('.form-errors li')]
  const others = errors.filter((error) => !error.querySelector('[href^="#f-accept"], [href="#f-reason"]'))
  if (errors.length > 0) return {problems: textsOf(others), warnings}
  const message = page.querySelector('.form-errors h2, .page-main > .notice, .plain-card > p')
  const texts = textsOf([message ?? [], ...page.querySelectorAll('.plain-problems li')].flat())
  return {problems: texts.length > 0 ? texts : [unreachableText()]}
}

const unreachableText = () => document.querySelector('meta[name="page"]').dataset.unreachable

/** Replaces the chart's rows and the rest of the page with what the server shows now. */
async function refresh() {
  const page = await parsePage(await fetch(location.href))
  const fresh = page.querySelector('.gantt')
  if (!fresh?.querySelector('.gantt-panel')) return location.reload()
  for (const row of chart.querySelectorAll('.gantt-row')) row.remove()
  chart.querySelector('.gantt-tools').after(...fresh.querySelectorAll('.gantt-row'))
  chart.dataset.size = fresh.dataset.size
  inPanel('select').replaceChildren(...fresh.querySelectorAll('.gantt-panel option'))
  document.querySelector('.lead').replaceWith(page.querySelector('.lead'))
  document.querySelector('.flash')?.remove()
  const parts = [...fresh.parentElement.children]
  for (const part of [...chart.parentElement.children]) if (part !== chart) part.remove()
  chart.before(...parts.slice(0, parts.indexOf(fresh)))
  chart.after(...parts.slice(parts.indexOf(fresh) + 1))
}

/** Sends a form. If it is saved, shows the new schedule. @returns `{undo}` if it is saved, otherwise the refusal */
async function send(action, body) {
  const url = new URL(action, location.href)
  url.searchParams.set('chart', 'yes')
  isSaving = true
  status.textContent = status.dataset.saving
  try {
    const response = await fetch(url, {method: 'POST', body})
    if (response.redirected) {
      // The session has ended, so the server has answered with the sign-in page.
      location.assign(response.url)
      return {problems: []}
    }
    if (!response.ok) return refusalIn(await parsePage(response))
    const {message, undo, letter} = await response.json()
    await refresh().catch(() => location.reload())
    cancel()
    status.textContent = message
    if (letter) status.append(' · ', element('a', {href: letter, textContent: status.dataset.letter}))
    else setTimeout(() => status.textContent === message && status.replaceChildren(), 6000)
    return {undo}
  } catch {
    return {problems: [unreachableText()]}
  } finally {
    isSaving = false
  }
}

const showUndo = () => undoButton.setAttribute('aria-disabled', undoStack.length === 0)

/** Focuses the bar of an engagement that holds this day in an auditor's row. */
function focusBar(engagementId, officialId, day) {
  const bars = chart.querySelectorAll(`[data-auditor="${officialId}"] [data-what="engagement.${engagementId}"]`)
  const bar = [...bars].find(({dataset}) => numberOf(dataset.from) <= day && day <= numberOf(dataset.to))
  bar?.focus({preventScroll: true})
}

async function save() {
  const {bar, row, from, to} = change
  const body = new URLSearchParams(panel.hidden ? [] : [...new FormData(panel)])
  body.set('officialId', row.dataset.auditor ?? '')
  body.set('fromDay', numeric.format(dateOf(from)))
  body.set('toDay', numeric.format(dateOf(to)))
  if (bar) {
    body.set('personDays', personDaysOf(change))
    body.set('version', bar.dataset.version)
  }
  const {undo, ...refusal} = await send(bar?.dataset.action ?? panel.dataset.place, body)
  if (!undo) return openPanel(refusal)
  undoStack.push(undo)
  showUndo()
  focusBar(undo.engagementId, row.dataset.auditor, from)
}

/**
 * Finishes editing a bar on the schedule chart. A moved or resized bar is saved, after confirmation if needed. A new
 * bar first opens the panel for choosing its audit.
 */
function finish() {
  const {bar, row, from, to} = change
  if (!bar) {
    const select = inPanel('select')
    select.selectedIndex = select.length === 2 ? 1 : 0
    inPanel('[name="personDays"]').value = personDaysOf(change)
    return openPanel()
  }
  const saved = savedPlaceOf(bar)
  if (row === saved.row && from === saved.from && to === saved.to) return cancel()
  return asksFirst(bar) ? openPanel() : save()
}

async function undoLast() {
  const last = undoStack.at(-1)
  if (!last || isSaving) return
  cancel()
  const hadFocus = document.activeElement.closest('.gantt-row')
  const {undo, problems} = await send(undoButton.dataset.undo, new URLSearchParams({undo: JSON.stringify(last)}))
  if (!undo) return status.replaceChildren(problems.join(' · '))
  undoStack.pop()
  showUndo()
  if (!hadFocus) return
  undoButton.focus({preventScroll: true})
  const previous = last.changes.find((each) => each.previous)?.previous
  if (previous) focusBar(last.engagementId, previous.officialId, numberOf(previous.fromDay))
}

undoButton.addEventListener('click', undoLast)
panel.addEventListener('submit', (event) => {
  event.preventDefault()
  if (!isSaving) save()
})
panel.addEventListener('reset', () => isSaving || cancel())

/**
 * Returns what a drag from this point would move: a bar, one of its ends, or a new bar. An end can be grabbed from just
 * outside its bar, which may be narrow.
 */
function gripAt({target, clientX: x, clientY: y}) {
  const row = target.closest('.gantt-track')?.closest('.gantt-row')
  if (!row) return null
  const isNear = ({left, right, top, bottom}) => left - 4 <= x && x <= right + 4 && top <= y && y <= bottom
  const bars = [...row.querySelectorAll('.gantt-bar[data-action]')]
  const bar = target.closest('.gantt-bar') ?? bars.find((each) => isNear(each.getBoundingClientRect()))
  if (!bar) return row.querySelector('.gantt-add') && {bar: null, part: 'new', row, x, y}
  if (!bar.dataset.action) return null
  const {left, right, width} = bar.getBoundingClientRect()
  const {from, to} = savedPlaceOf(bar)
  const edge = Math.min(7, width / 4)
  // An end outside the chart's date range cannot be dragged, because the visible edge is not the real end.
  if (x < left + edge && from >= firstDay) return {bar, part: 'from', row, x, y}
  return {bar, part: x > right - edge && to <= lastDay ? 'to' : 'bar', row, x, y}
}

function dragTo({clientX, clientY}) {
  const {bar, part, row, x} = grip
  const {left, dayWidth} = trackOf(row)
  const dayAt = (position) => clamp(firstDay + Math.floor((position - left) / dayWidth), firstDay, lastDay)
  if (!bar) {
    const from = workingDayFrom(dayAt(Math.min(x, clientX)))
    const to = Math.max(from, workingDayUntil(dayAt(Math.max(x, clientX))))
    return showChange({bar, opener: row.querySelector('.gantt-add'), part: 'bar', row, from, to})
  }
  const current = {bar, opener: bar, part, ...savedPlaceOf(bar)}
  const rows = auditorRows()
  if (part === 'bar') current.row = rows.findLast((each) => each.getBoundingClientRect().top <= clientY) ?? rows[0]
  const shift = Math.abs(clientX - x) < 5 ? 0 : dayAt(clientX) - dayAt(x)
  const day = part === 'to' ? workingDayUntil(current.to + shift) : workingDayFrom(current.from + shift)
  showChange(shift === 0 ? current : movedTo(current, day))
}

/** Set during a drag, so that the click that ends the drag does not open the slot. */
let wasDragged = false

chart.addEventListener('pointerdown', (event) => {
  wasDragged = false
  if (isSaving || panel.contains(event.target) || status.contains(event.target)) return
  cancel()
  // Dragging is disabled for touch input, where a swipe scrolls the page and a tap opens the assignment's page.
  if (event.button === 0 && event.pointerType !== 'touch') grip = gripAt(event)
})

document.addEventListener('pointermove', (event) => {
  if (!grip) chart.dataset.grip = (chart.contains(event.target) && gripAt(event)?.part) || ''
  else if (change || Math.hypot(event.clientX - grip.x, event.clientY - grip.y) >= 5) {
    wasDragged = true
    dragTo(event)
  }
})

document.addEventListener('pointerup', ({target}) => {
  if (!grip) return
  grip = null
  if (change && chart.contains(target)) finish()
  else cancel()
})

chart.addEventListener('click', (event) => wasDragged && event.detail > 0 && event.preventDefault())
chart.addEventListener('dragstart', (event) => event.preventDefault())
chart.addEventListener('focusout', () => change && !grip && !isSaving && panel.hidden && cancel())
addEventListener('pageshow', cancel)

const steps = {ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1]}
const ends = {Home: 'from', End: 'to'}

/** Handles a key on a bar or on a row's button that adds a bar. @returns whether the key was used */
function handleKey({key, shiftKey, target}) {
  const bar = target.closest('.gantt-bar[data-action]')
  const current = change ?? (bar && {bar, opener: bar, part: 'bar', ...savedPlaceOf(bar)})
  if (key === 'Enter' && change) finish()
  else if (key === 'Enter' && target.matches('.gantt-add')) {
    const from = workingDayFrom(numberOf(panel.dataset.start))
    const row = target.closest('.gantt-row')
    showChange({bar: null, opener: target, part: 'bar', row, from, to: addWorkingDays(from, 4)})
  } else if (current && key in ends) showChange({...current, part: current.part === ends[key] ? 'bar' : ends[key]})
  else if (current && key in steps) {
    const [across, down] = steps[key]
    const rows = auditorRows()
    const day = addWorkingDays(current.part === 'to' ? current.to : current.from, across * (shiftKey ? 5 : 1))
    showChange({...movedTo(current, day), row: rows[rows.indexOf(current.row) + down] ?? current.row})
  } else return false
  return true
}

document.addEventListener('keydown', (event) => {
  const {key, code, ctrlKey, metaKey, altKey, shiftKey, target} = event
  if (isSaving || altKey) return
  if (key === 'Escape') return cancel()
  if (!panel.hidden || target.matches('input, textarea')) return
  // On the Thai keyboard layout, the Z key produces a Thai letter, so Ctrl+Z is also recognised by the physical key
  // code.
  const isZ = /^[a-z]$/.test(key) ? key === 'z' : code === 'KeyZ'
  if (!ctrlKey && !metaKey) {
    if (chart.contains(target) && handleKey(event)) event.preventDefault()
  } else if (isZ && !shiftKey) {
    event.preventDefault()
    undoLast()
  }
})
