// A bar of the timeline is moved by mouse or keyboard. It sends what its form would, and a refusal is that form's.
const chart = document.querySelector('.gantt')
const status = chart.querySelector('.gantt-status')
const rows = [...chart.querySelectorAll('[data-auditor]')]

const dayLength = 86_400_000
const numberOf = (day) => Date.parse(day) / dayLength
const dateOf = (number) => new Date(number * dayLength)
const holidays = new Set(chart.dataset.closed.split(' ').map(numberOf))
const isWorking = (day) => dateOf(day).getUTCDay() % 6 !== 0 && !holidays.has(day)
const locale = document.documentElement.lang === 'th' ? 'th' : 'en-GB'
const readable = new Intl.DateTimeFormat(locale, {dateStyle: 'medium', timeZone: 'UTC'})
const numeric = new Intl.DateTimeFormat(locale, {timeZone: 'UTC'})

/** The bar that is on its way: `{bar, row, from, to}`. */
let move = null
/** Where the mouse took it. */
let grip = null

const barOf = ({target}) => target.closest('.gantt-bar[data-action]')
const dayWidth = () => chart.querySelector('.gantt-track').clientWidth / chart.dataset.days
const homeOf = (bar) => ({
  row: bar.closest('.gantt-row'),
  from: numberOf(bar.dataset.from),
  to: numberOf(bar.dataset.to),
})

function addWorkingDays(start, count) {
  let day = start
  for (let left = Math.abs(count); left > 0; left -= isWorking(day) ? 1 : 0) day += Math.sign(count)
  return day
}

/** A slot keeps its number of working days. */
function preview(bar, row, from) {
  const home = homeOf(bar)
  const working = Array.from({length: home.to - home.from + 1}, (_, at) => home.from + at).filter(isWorking).length
  const to = from === home.from ? home.to : addWorkingDays(from - 1, Math.max(1, working))
  move = {bar, row, from, to}
  bar.style.translate = `${(from - home.from) * dayWidth()}px ${row.offsetTop - home.row.offsetTop}px`
  bar.classList.add('gantt-moving')
  const days = readable.formatRange(dateOf(from), dateOf(to))
  status.textContent = [row.ariaLabel, days, ...(grip ? [] : [status.dataset.keys])].join(' · ')
}

function cancel() {
  move?.bar.style.removeProperty('translate')
  move?.bar.classList.remove('gantt-moving')
  status.textContent = ''
  move = null
  grip = null
}

function save() {
  const {bar, row, from, to} = move
  const home = homeOf(bar)
  if (row === home.row && from === home.from) return cancel()
  const {action, days, version} = bar.dataset
  const form = Object.assign(document.createElement('form'), {method: 'post', action})
  const values = {
    officialId: row.dataset.auditor ?? '',
    fromDay: numeric.format(dateOf(from)),
    toDay: numeric.format(dateOf(to)),
    personDays: days,
    version,
  }
  for (const [name, value] of Object.entries(values))
    form.append(Object.assign(document.createElement('input'), {type: 'hidden', name, value}))
  document.body.append(form)
  form.submit()
}

/** The click that ends a drag does not open the slot. */
let wasDragged = false

chart.addEventListener('pointerdown', (event) => {
  cancel()
  wasDragged = false
  const bar = barOf(event)
  // A finger scrolls the page, and a tap opens the slot.
  if (bar && event.button === 0 && event.pointerType !== 'touch') grip = {bar, x: event.clientX, y: event.clientY}
})

document.addEventListener('pointermove', ({clientX, clientY}) => {
  if (!grip || (!move && Math.hypot(clientX - grip.x, clientY - grip.y) < 5)) return
  wasDragged = true
  const row = rows.findLast((each) => each.getBoundingClientRect().top <= clientY) ?? rows[0]
  const {from} = homeOf(grip.bar)
  const shift = Math.abs(clientX - grip.x) < 5 ? 0 : Math.round((clientX - grip.x) / dayWidth())
  preview(grip.bar, row, shift === 0 ? from : addWorkingDays(from + shift - 1, 1))
})

document.addEventListener('pointerup', ({target}) => {
  if (grip && move && chart.contains(target)) save()
  else cancel()
  grip = null
})

chart.addEventListener('click', (event) => wasDragged && event.detail > 0 && event.preventDefault())
chart.addEventListener('dragstart', (event) => event.preventDefault())
chart.addEventListener('focusout', () => grip || cancel())
addEventListener('pageshow', cancel)

const steps = {ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1]}

document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape') return cancel()
  const bar = barOf(event)
  if (!bar || event.altKey || event.metaKey) return
  if (event.key === 'Enter' && move) save()
  else if (event.key in steps) {
    const [across, down] = steps[event.key]
    const {row, from} = move ?? homeOf(bar)
    preview(bar, rows[rows.indexOf(row) + down] ?? row, addWorkingDays(from, across * (event.shiftKey ? 5 : 1)))
  } else return
  event.preventDefault()
})

// The bars of a proposal fade when their item is unticked.
const ticks = [...document.querySelectorAll('.proposal [name="items"]')]
const all = document.querySelector('[data-tick-all]')

function showTicks(event) {
  for (const tick of ticks) {
    if (event?.target === all) tick.checked = all.checked
    for (const bar of chart.querySelectorAll(`[data-what="${tick.value}"] .gantt-proposed`))
      bar.classList.toggle('gantt-unticked', !tick.checked)
  }
  all.checked = ticks.every(({checked}) => checked)
}

all?.form.addEventListener('change', showTicks)
if (all) showTicks()
