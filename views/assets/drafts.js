// Keeps form drafts in `sessionStorage`, so that input survives an expired session, until the form is saved or cancelled,
// or the user signs out. Text areas are stored while typing; a form that was submitted but not saved is stored whole, and
// so is a form on a touch device. A draft is keyed by the form's action, not by the page, which may show another record
// next.
const person = document.querySelector('[data-person]')?.dataset.person ?? ''
/** When a form is submitted, the key of its saved draft is remembered in browser storage under this name. */
const sent = 'draft-sent'
/**
 * The forms whose drafts are stored here. Forms with `data-autosave` or `data-draft` keep their drafts on the server.
 */
const forms = 'form[method="post"]:not([data-autosave], [data-draft])'

/** Holds the link's query while a GET button, such as 'find dates', reloads the form under another address. */
const reloading = 'draft-reloading'
const queryBeforeReload = sessionStorage.getItem(reloading)
const addressKey = () => `${draftPrefix}opened by ${location.pathname}${location.search}`
sessionStorage.removeItem(reloading)
if (queryBeforeReload !== null) sessionStorage.setItem(addressKey(), queryBeforeReload)

/** Whether the form shows the values that were just sent, instead of the stored ones. */
let hasSentValues = Boolean(pageData.formPage) || queryBeforeReload !== null

/** The query of the link that opened the form. It chooses a record or a type, so each query has its own draft. */
const linkQuery = () => sessionStorage.getItem(addressKey()) ?? location.search

function keyOf(form) {
  const hidden = [...form.querySelectorAll('input[type="hidden"]')]
    .filter(({name}) => !['version', 'baseline', 'submission', 'ticket', 'confirmed'].includes(name))
    .filter(({name}) => !name.startsWith('basis:'))
    .map(({name, value}) => `${name}=${value}`)
  return draftPrefix + [form.getAttribute('action'), linkQuery(), ...hidden].join(' ')
}

/**
 * The fields that are never stored. A password field is also recognised by its reveal button, because its type is
 * 'text' while revealed.
 */
const never =
  '[type="hidden"], [type="file"], [type="password"], :has(+ [data-reveal]), [autocomplete="one-time-code"], [readonly], :disabled'

/**
 * Lists the fields to store. For an anonymous visitor only text areas are stored, so that their name does not remain on
 * the device.
 */
function fieldsOf(form, isWhole) {
  const fields = form.querySelectorAll(isWhole && person ? 'input, select, textarea' : 'textarea')
  return [...fields].filter((field) => field.name && !field.matches(never))
}

const isTick = ({type}) => type === 'checkbox' || type === 'radio'
const nameOf = (field) => (isTick(field) ? `${field.name}=${field.value}` : field.name)
const propertyOf = (field) => (isTick(field) ? 'checked' : 'value')
const versionOf = (form) => form.querySelector('[type="hidden"][name="version"]') ?? {}
const baselineOf = (form) => form.querySelector('[type="hidden"][name="baseline"]') ?? {}
/** The hidden input that says which proposal a field was written from. Only a proposed text has one. */
const basisOf = (form, name) => form.elements.namedItem(`basis:${name}`)
const read = (form) => JSON.parse(sessionStorage.getItem(keyOf(form)) ?? '{"values":{}}')

function keep(form, fields, more = {}) {
  const typed = Object.fromEntries(fields.map((field) => [nameOf(field), field[propertyOf(field)]]))
  const before = read(form)
  const values = {...before.values, ...typed}
  const bases = {...before.bases}
  for (const {name, value, defaultValue} of fields.filter(({name}) => basisOf(form, name))) {
    bases[name] = basisOf(form, name).value
    // An unedited proposal is not stored, because it would be restored over a newer one.
    if (value === defaultValue && !(hasSentValues && name in before.values)) delete values[name]
  }
  const draft = {
    values,
    bases,
    version: versionOf(form).value,
    baseline: baselineOf(form).value,
    ...more,
  }
  sessionStorage.setItem(keyOf(form), JSON.stringify(draft))
}

/** Lists the labels of fields, without their remarks such as 'optional'. */
function listLabels(fields) {
  const labels = fields.map((field) =>
    field.closest('.field')?.querySelector('.form-label')?.firstChild?.textContent.trim(),
  )
  return [...new Set(labels.filter(Boolean))]
}

function restore(form) {
  const {values, version, baseline = '', bases = {}, isWhole, hadFiles} = read(form)
  // An edited text comes back with the basis that it was written from, so that a newer proposal is still noticed. An
  // answer to the difference from an older proposal no longer applies.
  for (const [name, basis] of Object.entries(bases)) {
    const input = basisOf(form, name)
    if (!input || input.value === basis) continue
    for (const key of Object.keys(values)) if (key.startsWith(`difference:${name}=`)) delete values[key]
    if (name in values) input.value = basis
  }
  form.dispatchEvent(new CustomEvent('restoring', {bubbles: true, detail: Object.keys(values)}))
  const differing = fieldsOf(form, isWhole).filter(
    (field) => nameOf(field) in values && values[nameOf(field)] !== field[propertyOf(field)],
  )
  if (differing.length === 0 && !hadFiles) return
  // The draft's version is restored too, so that saving reports a conflict if someone has changed the record since.
  if (version && (isWhole || differing.some(({value}) => value !== ''))) {
    versionOf(form).value = version
    baselineOf(form).value = baseline
  }
  const put = (field) => Object.assign(field, {[propertyOf(field)]: values[nameOf(field)]})
  for (const field of differing) put(field).dispatchEvent(new Event('change', {bubbles: true}))
  // The values are set again, because a change handler may have overwritten other fields.
  for (const field of fieldsOf(form, isWhole)) if (nameOf(field) in values) put(field)
  for (const folded of document.querySelectorAll('details'))
    if (folded.contains(differing[0] ?? form)) folded.open = true
  const discard = Object.assign(document.createElement('button'), {type: 'button', className: 'btn btn-sm'})
  discard.append(pageData.discard)
  discard.addEventListener('click', () => {
    sessionStorage.removeItem(keyOf(form))
    location.replace(location.pathname + location.search)
  })
  const labels = listLabels(differing)
  const text = [
    pageData.restored,
    hadFiles && pageData.restoredFiles,
    labels.length > 0 && `${pageData.restoredFields} ${labels.join(', ')}`,
  ]
    .filter(Boolean)
    .join(' ')
  ;(form.querySelector('.card-body') ?? form).prepend(noticeOf('tone-attention', text, discard))
}

function settle(isSaved) {
  if (isSaved) sessionStorage.removeItem(sessionStorage.getItem(sent))
  sessionStorage.removeItem(sent)
}

// A draft is deleted only when the server confirms the save, because a redirect could also lead to the sign-in page.
settle('saved' in pageData)
document.addEventListener('saved', () => {
  settle(true)
  document.querySelector('form .notice-added')?.remove()
})

// After a validation error, the address bar shows the URL to which the form was posted. A user whose session expires
// could not be sent back to that URL after signing in, so it is replaced with the URL of the form's page.
if (pageData.formPage && document.querySelector(`main ${forms}`)) history.replaceState(null, '', pageData.formPage)

// Deletes other users' drafts, so that a user never sees the previous user's input.
for (const key of Object.keys(sessionStorage))
  if (person && key.startsWith('draft ') && !key.startsWith(draftPrefix)) sessionStorage.removeItem(key)

/** Whether a form can be left without a warning: iOS never gives one, and phones unload background tabs silently. */
const canBeLeftSilently = (form) => navigator.maxTouchPoints > 0 && form.matches('.shell form.form')

/** Gives the drafts the version of the forms that the server has sent back, so that a reported conflict does not return. */
function keepReturnedForms() {
  hasSentValues = true
  for (const form of document.querySelectorAll(forms)) {
    if (!read(form).isWhole) continue
    if (canBeLeftSilently(form)) keep(form, fieldsOf(form, true), {isWhole: true})
    else keep(form, [])
  }
}

// Drafts are restored after the other scripts have registered their change handlers.
queueMicrotask(() => {
  if (hasSentValues) keepReturnedForms()
  else for (const form of document.querySelectorAll(forms)) restore(form)
})

// A refused upload replaces the form without loading a page.
document.addEventListener('refused', keepReturnedForms)

document.addEventListener('input', ({target}) => {
  if (!target.form?.matches(forms)) return
  const isWhole = read(target.form).isWhole || canBeLeftSilently(target.form)
  if (fieldsOf(target.form, isWhole).includes(target))
    keep(target.form, isWhole ? fieldsOf(target.form, true) : [target], {isWhole})
})

document.addEventListener('click', ({target}) => {
  const form = target.closest('[data-cancel]')?.closest(forms)
  if (form) sessionStorage.removeItem(keyOf(form))
})

document.addEventListener(
  'submit',
  ({target: form, submitter}) => {
    settle(false)
    // A GET button saves nothing, and the server returns the form with its values.
    if (submitter?.formMethod === 'get') return sessionStorage.setItem(reloading, linkQuery())
    if (form.matches('[action="/sign-out"], [data-leaves]')) sessionStorage.clear()
    // The cached offline form contains the officer's name, so signing out deletes it. Unsent matters are kept.
    if (form.matches('[action="/sign-out"]')) globalThis.caches?.delete('entry')
    const fields = fieldsOf(form, true)
    const hadFiles = [...form.querySelectorAll('[type="file"]')].some(({files}) => files.length > 0)
    if (!form.matches(forms) || (fields.length === 0 && !hadFiles)) return
    keep(form, fields, {isWhole: true, hadFiles})
    sessionStorage.setItem(sent, keyOf(form))
  },
  {capture: true},
)
