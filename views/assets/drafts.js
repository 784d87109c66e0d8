// What was typed survives an ended session or a closed laptop: in this tab only, until it is saved or one signs out. Long texts
// are kept while one types; a form that was sent and not saved is kept whole. A draft is found by where its form is sent, not
// by the page, which may show another record next.
const person = document.querySelector('[data-person]')?.dataset.person ?? ''
const prefix = `draft ${person} `
/** Holds the key of the draft whose form is on its way. */
const sent = 'draft-sent'
/** The other forms keep their drafts on the server. */
const forms = 'form[method="post"]:not([data-autosave], [data-draft])'

function keyOf(form) {
  const hidden = [...form.querySelectorAll('input[type="hidden"]')]
    .filter(({name}) => !['version', 'baseline', 'submission', 'ticket', 'confirmed'].includes(name))
    .map(({name, value}) => `${name}=${value}`)
  return prefix + [form.getAttribute('action'), ...hidden].join(' ')
}

/** A password is known by its button, because its type is 'text' while it is shown. */
const never =
  '[type="hidden"], [type="file"], [type="password"], :has(+ [data-reveal]), [autocomplete="one-time-code"], [readonly], :disabled'

/** Of a stranger only long texts are kept: his name is not to stay on a phone. */
function fieldsOf(form, isWhole) {
  const fields = form.querySelectorAll(isWhole && person ? 'input, select, textarea' : 'textarea')
  return [...fields].filter((field) => field.name && !field.matches(never))
}

const isTick = ({type}) => type === 'checkbox' || type === 'radio'
const nameOf = (field) => (isTick(field) ? `${field.name}=${field.value}` : field.name)
const propertyOf = (field) => (isTick(field) ? 'checked' : 'value')
const versionOf = (form) => form.querySelector('[type="hidden"][name="version"]') ?? {}
const baselineOf = (form) => form.querySelector('[type="hidden"][name="baseline"]') ?? {}
const read = (form) => JSON.parse(sessionStorage.getItem(keyOf(form)) ?? '{"values":{}}')

function keep(form, fields, more = {}) {
  const typed = Object.fromEntries(fields.map((field) => [nameOf(field), field[propertyOf(field)]]))
  const draft = {
    values: {...read(form).values, ...typed},
    version: versionOf(form).value,
    baseline: baselineOf(form).value,
    ...more,
  }
  sessionStorage.setItem(keyOf(form), JSON.stringify(draft))
}

function restore(form) {
  const {values, version, baseline = '', isWhole, hadFiles} = read(form)
  const differing = fieldsOf(form, isWhole).filter(
    (field) => nameOf(field) in values && values[nameOf(field)] !== field[propertyOf(field)],
  )
  if (differing.length === 0 && !hadFiles) return
  // what is written over was seen in that version: if somebody has changed it since, saving says so
  if (version && (isWhole || differing.some(({value}) => value !== ''))) {
    versionOf(form).value = version
    baselineOf(form).value = baseline
  }
  const put = (field) => Object.assign(field, {[propertyOf(field)]: values[nameOf(field)]})
  for (const field of differing) put(field).dispatchEvent(new Event('change', {bubbles: true}))
  // a choice may have filled in other fields
  for (const field of fieldsOf(form, isWhole)) if (nameOf(field) in values) put(field)
  for (const folded of document.querySelectorAll('details'))
    if (folded.contains(differing[0] ?? form)) folded.open = true
  const discard = Object.assign(document.createElement('button'), {type: 'button', className: 'btn btn-sm'})
  discard.append(pageData.discard)
  discard.addEventListener('click', () => {
    sessionStorage.removeItem(keyOf(form))
    location.replace(location.pathname + location.search)
  })
  const text = hadFiles ? `${pageData.restored} ${pageData.restoredFiles}` : pageData.restored
  ;(form.querySelector('.card-body') ?? form).prepend(noticeOf('tone-attention', text, discard))
}

function settle(isSaved) {
  if (isSaved) sessionStorage.removeItem(sessionStorage.getItem(sent))
  sessionStorage.removeItem(sent)
}

// only the server knows that a form was saved: a redirect may as well lead to the sign-in page
settle('saved' in pageData)
document.addEventListener('saved', () => {
  settle(true)
  document.querySelector('form .notice-added')?.remove()
})

// a refused form stands at the address it was sent to, where signing in again could not lead back
if (pageData.formPage && document.querySelector(`main ${forms}`)) history.replaceState(null, '', pageData.formPage)

// whoever signs in next finds nothing of the one before him
for (const key of Object.keys(sessionStorage))
  if (person && key.startsWith('draft ') && !key.startsWith(prefix)) sessionStorage.removeItem(key)

// after the other scripts, which follow what is chosen
queueMicrotask(() => {
  for (const form of document.querySelectorAll(forms)) {
    if (!pageData.formPage) restore(form)
    else if (read(form).isWhole) keep(form, [])
  }
})

document.addEventListener('input', ({target}) => {
  if (!target.form?.matches(forms)) return
  const {isWhole} = read(target.form)
  if (fieldsOf(target.form, isWhole).includes(target))
    keep(target.form, isWhole ? fieldsOf(target.form, true) : [target], {isWhole})
})

document.addEventListener(
  'submit',
  ({target: form, submitter}) => {
    settle(false)
    // such a button saves nothing: the form comes back filled in
    if (submitter?.formMethod === 'get') return
    if (form.matches('[action="/sign-out"], [data-leaves]')) sessionStorage.clear()
    // the form that is kept for the village bears the officer's name; matters that wait stay
    if (form.matches('[action="/sign-out"]')) globalThis.caches?.delete('entry')
    const fields = fieldsOf(form, true)
    const hadFiles = [...form.querySelectorAll('[type="file"]')].some(({files}) => files.length > 0)
    if (!form.matches(forms) || (fields.length === 0 && !hadFiles)) return
    keep(form, fields, {isWhole: true, hadFiles})
    sessionStorage.setItem(sent, keyOf(form))
  },
  {capture: true},
)
