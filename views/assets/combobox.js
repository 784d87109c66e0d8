// A long select gets a box to search in; the select itself stays in the form and keeps the value.
const maxNativeOptions = 50

function element(name, attributes, properties = {}) {
  const made = Object.assign(document.createElement(name), properties)
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value)
  return made
}

function combobox(select) {
  const {id} = select
  const input = element('input', {
    id,
    type: 'text',
    role: 'combobox',
    autocomplete: 'off',
    'aria-autocomplete': 'list',
    'aria-expanded': 'false',
    'aria-controls': `${id}-list`,
  })
  input.className = 'form-select'
  input.placeholder = [...select.options].find(({value}) => value === '')?.text ?? ''
  for (const name of ['aria-describedby', 'aria-invalid', 'aria-required']) {
    if (select.hasAttribute(name)) input.setAttribute(name, select.getAttribute(name))
  }
  const label = document.querySelector(`label[for="${id}"]`)
  const list = element(
    'ul',
    {id: `${id}-list`, role: 'listbox', 'aria-label': label?.textContent ?? ''},
    {hidden: true},
  )
  list.className = 'combobox-list'
  return {select, input, list, shown: [], at: -1}
}

const chosenText = ({select}) => (select.value === '' ? '' : (select.selectedOptions[0]?.text ?? ''))

function close(box) {
  box.list.hidden = true
  box.at = -1
  box.input.setAttribute('aria-expanded', 'false')
  box.input.removeAttribute('aria-activedescendant')
}

function mark(box, at) {
  box.at = at
  for (const [index, option] of [...box.list.children].entries())
    option.setAttribute('aria-selected', String(index === at))
  const active = box.list.children[at]
  if (!active) return
  active.scrollIntoView({block: 'nearest'})
  box.input.setAttribute('aria-activedescendant', active.id)
}

function show(box, sought) {
  box.shown = [...box.select.options].filter(
    ({value, text, disabled}) => value !== '' && !disabled && hasSought(text, sought),
  )
  box.list.replaceChildren(
    ...box.shown.map(({text}, index) =>
      element('li', {id: `${box.list.id}-${index}`, role: 'option', 'aria-selected': 'false'}, {textContent: text}),
    ),
  )
  box.list.hidden = box.shown.length === 0
  box.input.setAttribute('aria-expanded', String(!box.list.hidden))
  // If only one option matches, it is highlighted so that Enter or Tab selects it.
  mark(box, sought !== '' && box.shown.length === 1 ? 0 : box.shown.findIndex(({selected}) => selected))
}

function choose(box, option) {
  if (option) {
    box.select.value = option.value
    box.select.dispatchEvent(new Event('input', {bubbles: true}))
    box.select.dispatchEvent(new Event('change', {bubbles: true}))
  }
  box.input.value = chosenText(box)
  close(box)
}

function leave(box) {
  const typed = searchKey(box.input.value)
  const options = [...box.select.options].filter(({disabled}) => !disabled)
  const exact = options.find(({text, value}) => (typed === '' ? value === '' : searchKey(text) === typed))
  // Users do not type an option's bracketed suffix, so it is ignored, unless it is needed to distinguish options with
  // the same name.
  const alike = options.filter(({text}) => searchKey(text.split(' (')[0]) === typed)
  choose(box, exact ?? (alike.length === 1 ? alike[0] : undefined))
}

function keyed(event, box) {
  const {key} = event
  if (key === 'Escape') return close(box)
  if (key === 'Tab' && box.at >= 0 && box.input.value !== '') return choose(box, box.shown[box.at])
  if (key === 'Enter' && box.at >= 0) {
    event.preventDefault()
    return choose(box, box.shown[box.at])
  }
  if (key !== 'ArrowDown' && key !== 'ArrowUp') return
  event.preventDefault()
  if (box.list.hidden) return show(box, '')
  const {length} = box.shown
  mark(box, (box.at + (key === 'ArrowDown' ? 1 : length - (box.at < 0 ? 0 : 1))) % length)
}

function enhance(select) {
  const box = combobox(select)
  const frame = element('div', {})
  frame.className = 'combobox'
  select.before(frame)
  select.removeAttribute('id')
  select.hidden = true
  frame.append(box.input, box.list, select)
  box.input.value = chosenText(box)
  select.addEventListener('change', () => {
    box.input.value = chosenText(box)
  })
  box.input.addEventListener('input', () => show(box, box.input.value.trim()))
  box.input.addEventListener('click', () => show(box, ''))
  box.input.addEventListener('blur', () => leave(box))
  box.input.addEventListener('keydown', (event) => keyed(event, box))
  // The input keeps the focus, because losing it closes the list. Only a click chooses, so that a swipe scrolls.
  box.list.addEventListener('mousedown', (event) => event.preventDefault())
  box.list.addEventListener('click', (event) => {
    const at = [...box.list.children].indexOf(event.target.closest('[role="option"]'))
    if (at >= 0) choose(box, box.shown[at])
  })
}

/** On a touch screen the device's own picker is easier than typing, unless the list is very long. */
const needsSearch = ({options}) => options.length > maxNativeOptions || !matchMedia('(pointer: coarse)').matches

function enhanceAll() {
  for (const select of document.querySelectorAll('select[data-searchable]:not([hidden])'))
    if (needsSearch(select)) enhance(select)
}

enhanceAll()
document.addEventListener('htmx:after:swap', enhanceAll)
