// Keyboard control of the search field: `/` focuses it, the arrow keys move through the suggestions, and Escape closes
// them.
const seekField = () => document.getElementById('seek')

document.addEventListener('keydown', (event) => {
  const field = seekField()
  if (!field || event.ctrlKey || event.metaKey || event.altKey) return
  const {key, target} = event
  // The Thai keyboard layout has ฝ on the slash key.
  const isSlash = key === '/' || (key === 'ฝ' && event.code === 'Slash')
  if (isSlash && !target.closest('input, textarea, select, [contenteditable]')) {
    event.preventDefault()
    field.focus()
    field.select()
  }
  if (!field.form.contains(target)) return
  const found = document.getElementById('seek-found')
  if (key === 'Escape' && !found.hidden && found.firstElementChild) {
    event.preventDefault()
    found.hidden = true
    field.focus()
  }
  const step = {ArrowDown: 1, ArrowUp: -1}[key]
  if (!step) return
  event.preventDefault()
  found.hidden = false
  const stops = [field, ...found.querySelectorAll('a')]
  stops.at((stops.indexOf(target) + step) % stops.length).focus()
})

document.addEventListener('input', ({target}) => {
  if (target === seekField()) document.getElementById('seek-found').hidden = false
})

// Safari gives a clicked link no focus, and the suggestions would close before the click ends
document.addEventListener('mousedown', (event) => {
  if (event.target.closest('#seek-found a')) event.preventDefault()
})

// Moves the focus back to the field before a late response replaces the focused suggestion.
document.addEventListener('htmx:before:swap', ({target}) => {
  if (target === seekField() && document.activeElement?.closest('#seek-found')) seekField().focus()
})
