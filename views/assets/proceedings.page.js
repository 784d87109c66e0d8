// Saves the whole form as a draft on the server while the secretary types. One request is sent at a time, and a failed
// request is repeated.
const pauseMs = 1200
const retryMs = 5000

const form = document.querySelector('form[data-draft]')
const status = form.querySelector('[data-said]')
let timer
let isUnsaved = false
let request = null

function saveAfter(delay) {
  clearTimeout(timer)
  timer = setTimeout(save, delay)
}

async function sendDraft() {
  const body = new URLSearchParams(new FormData(form))
  // The form's idempotency key can be used only once. It is left out of draft requests, so that it remains valid for
  // the final submission.
  body.delete('submission')
  const answer = await fetch(form.dataset.draft, {method: 'POST', body, headers: {accept: 'application/json'}}).catch(
    () => null,
  )
  if (answer?.ok) {
    if (!isUnsaved) status.textContent = form.dataset.saved
    return
  }
  isUnsaved = true
  const isTemporary = answer === null || answer.status >= 500 || [401, 429].includes(answer.status)
  status.textContent = isTemporary ? form.dataset.waiting : (await answer.json()).error.message
  if (isTemporary) saveAfter(retryMs)
}

async function save() {
  while (request) await request
  if (!isUnsaved) return
  isUnsaved = false
  request = sendDraft().finally(() => {
    request = null
  })
  await request
}

for (const type of ['input', 'change'])
  form.addEventListener(type, () => {
    isUnsaved = true
    status.textContent = ''
    saveAfter(pauseMs)
  })

// Unchanged long texts are left out of the request, because the server keeps the stored text for a field that is not
// sent.
form.addEventListener('formdata', ({formData}) => {
  const names = [...form.querySelectorAll('[data-unchanged]')].flatMap(({dataset}) => dataset.unchanged.split(' '))
  for (const name of names.filter(Boolean))
    if (form.elements[name].value === form.elements[name].defaultValue) formData.delete(name)
})

// Submitting the form waits for any autosave request in progress. If that request reached the server after the
// submission, it would store a new draft, which would later be shown as unsaved work.
form.addEventListener('submit', async (event) => {
  clearTimeout(timer)
  isUnsaved = false
  if (!request) return
  event.preventDefault()
  event.stopPropagation()
  await request
  form.requestSubmit(event.submitter)
})

// A link on the page is followed once the draft is saved.
form.addEventListener('click', async (event) => {
  const link = event.target.closest('a[href]:not([href^="#"])')
  if (!link || event.ctrlKey || event.metaKey || !(isUnsaved || request)) return
  event.preventDefault()
  await save()
  location.assign(link.href)
})

addEventListener('beforeunload', (event) => {
  if (!isUnsaved && !request) return
  event.preventDefault()
  // Chrome before 119 ignores `preventDefault`.
  event.returnValue = true
})

// iOS never asks before a page is left, so the draft is saved at once when the page is hidden.
document.addEventListener('visibilitychange', () => document.hidden && save())
