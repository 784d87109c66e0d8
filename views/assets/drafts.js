// Long texts survive an expired session or a closed laptop: kept in this tab only, until saved or signed out. A draft belongs
// to one field of one record: it is found by where its form is sent, not by the page, which may show another record next.
const person = document.querySelector('.topbar-name')?.textContent ?? ''
const fields = 'form:not([data-autosave]) textarea[data-draft]'

const keyOf = ({name, form}) => {
  const hidden = [...form.querySelectorAll('input[type="hidden"]')]
    .filter(({name}) => !['version', 'submission', 'ticket'].includes(name))
    .map(({name, value}) => `${name}=${value}`)
  return ['draft', person, form.getAttribute('action') ?? location.pathname, ...hidden, name].join(' ')
}

function forgetSent() {
  for (const key of Object.keys(sessionStorage)) {
    if (!sessionStorage.getItem(`sent ${key}`)) continue
    sessionStorage.removeItem(key)
    sessionStorage.removeItem(`sent ${key}`)
  }
}

// a form that was accepted leads to another address; one that was refused comes back itself
const [{redirectCount}] = performance.getEntriesByType('navigation')
if (redirectCount > 0 && location.pathname !== '/sign-in') forgetSent()
document.addEventListener('saved', forgetSent)

for (const text of document.querySelectorAll(fields)) {
  const kept = sessionStorage.getItem(keyOf(text))
  if (kept && text.value === '') text.value = kept
}

document.addEventListener('input', ({target}) => {
  if (target.matches(fields)) sessionStorage.setItem(keyOf(target), target.value)
})

document.addEventListener('submit', ({target}) => {
  if (target.matches('[action="/sign-out"], [data-leaves]')) sessionStorage.clear()
  // the form that is kept for the village bears the officer's name; matters that wait stay
  if (target.matches('[action="/sign-out"]')) globalThis.caches?.delete('entry')
  for (const text of target.querySelectorAll(fields)) {
    if (sessionStorage.getItem(keyOf(text)) !== null) sessionStorage.setItem(`sent ${keyOf(text)}`, 'yes')
  }
})
