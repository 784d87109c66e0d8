// Saves a form with `data-autosave` while the user types. The text stays in `sessionStorage` until the server has it.
// It is sent after a pause, one request at a time, and retried after a failure or from the next page if the user has
// navigated away.
const pause = 1200
const patience = 5000
const prefix = `unsaved ${document.querySelector('[data-person]')?.dataset.person ?? ''} `
const sending = new Set()
const timers = new Map()

/**
 * Reads a form's unsaved entry. `text` is the typed text, `was` is the server's previous text, and `sent` is the text
 * that is in flight or may have arrived. `refused` means that the user must review a conflict first.
 */
const read = (action) => JSON.parse(sessionStorage.getItem(prefix + action) ?? 'null')
const write = (action, entry) => sessionStorage.setItem(prefix + action, JSON.stringify(entry))
const formOf = (action) => document.querySelector(`form[data-autosave][action="${CSS.escape(action)}"]`)

function sendIn(action, delay) {
  clearTimeout(timers.get(action))
  timers.set(
    action,
    setTimeout(() => send(action), delay),
  )
}

async function send(action) {
  const entry = read(action)
  if (!entry || entry.refused || sending.has(action)) return
  entry.sent ??= entry.text
  write(action, entry)
  sending.add(action)
  const body = new URLSearchParams({[entry.name]: entry.sent, was: entry.was})
  const answer = await fetch(action, {method: 'POST', body, headers: {accept: 'application/json'}}).catch(() => null)
  sending.delete(action)
  if (answer?.ok) return saved(action, entry.sent)
  if (answer === null || answer.status >= 500 || [401, 429].includes(answer.status)) {
    say(action, formOf(action)?.dataset.waiting)
    return sendIn(action, patience)
  }
  return refused(action, (await answer.json()).error.message)
}

function saved(action, sent) {
  const {text, name} = read(action)
  const field = formOf(action)?.elements[name]
  if (field) field.defaultValue = sent
  if (text === sent) {
    sessionStorage.removeItem(prefix + action)
    return say(action, formOf(action)?.dataset.saved)
  }
  write(action, {name, text, was: sent})
  return send(action)
}

/**
 * Handles a conflict with text that someone else saved. Both texts are shown, and saving resumes only when the user
 * submits the form.
 */
async function refused(action, message) {
  const entry = read(action)
  const now = await fetch(action, {headers: {accept: 'application/json'}}).then((answer) => answer.json())
  const theirs = now.form?.fields?.[entry.name]?.value ?? ''
  write(action, {name: entry.name, text: entry.text, was: theirs, refused: true})
  say(action, `${message}\n${theirs}`)
}

/** Shows a status message in the form or, on another page, as a notice that links to the form. */
function say(action, words) {
  const form = formOf(action)
  if (form) {
    form.querySelector('[data-said]').textContent = words
  } else if (words) {
    const link = Object.assign(document.createElement('a'), {href: action, textContent: words.split('\n')[0]})
    const told = Object.assign(document.createElement('div'), {className: 'flash status-float', role: 'alert'})
    told.append(link)
    document.querySelector('.page-head')?.before(told)
  }
}

document.addEventListener('input', ({target}) => {
  const form = target.closest('form[data-autosave]')
  if (!form) return
  const action = form.getAttribute('action')
  write(action, {name: target.name, was: target.defaultValue, ...read(action), text: target.value})
  sendIn(action, pause)
})

document.addEventListener('submit', (event) => {
  const action = event.target.getAttribute('action')
  if (!event.target.matches('form[data-autosave]')) return sessionStorage.removeItem(prefix + action)
  event.preventDefault()
  const entry = read(action)
  if (entry) write(action, {...entry, refused: undefined})
  return send(action)
})

for (const key of Object.keys(sessionStorage).filter((each) => each.startsWith(prefix))) {
  const action = key.slice(prefix.length)
  const entry = read(action)
  const field = document.querySelector(`form[action="${CSS.escape(action)}"] textarea[name="${entry.name}"]`)
  if (field) field.value = entry.text
  send(action)
}
