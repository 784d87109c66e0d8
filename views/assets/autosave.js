// A form with `data-autosave` is saved while one types. Its words stay in this tab until the server has them: they are sent
// after a pause, one request at a time, again after a fault, and from the next page when somebody has gone on.
const pause = 1200
const patience = 5000
const prefix = `unsaved ${document.querySelector('[data-person]')?.dataset.person ?? ''} `
const sending = new Set()
const timers = new Map()

/**
 * `text` is what was typed, `was` what the server had before, `sent` what is on its way or may have arrived, `refused` that
 * somebody must look first.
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

/** Somebody else saved other words there: both are shown, and only a click decides. */
async function refused(action, message) {
  const entry = read(action)
  const now = await fetch(action, {headers: {accept: 'application/json'}}).then((answer) => answer.json())
  const theirs = now.form?.fields?.[entry.name]?.value ?? ''
  write(action, {name: entry.name, text: entry.text, was: theirs, refused: true})
  say(action, `${message}\n${theirs}`)
}

/** At the form; on another page as a notice that leads to where the words are. */
function say(action, words) {
  const form = formOf(action)
  if (form) {
    form.querySelector('[data-said]').textContent = words
  } else if (words) {
    const link = Object.assign(document.createElement('a'), {href: action, textContent: words.split('\n')[0]})
    const told = Object.assign(document.createElement('div'), {className: 'flash', role: 'alert'})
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
