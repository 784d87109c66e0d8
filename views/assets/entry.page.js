// The form for registering a petition. It shows related earlier petitions while the user types, and passes the
// completed form to `outbox.page.js` for sending.
const form = document.querySelector('#entry')
const made = (name, properties, ...children) => {
  const element = Object.assign(document.createElement(name), properties)
  element.append(...children)
  return element
}

/** Looks up related matters shortly after the named fields last changed, and aborts any earlier request. */
function watch(kind, names, event) {
  const section = document.getElementById(kind)
  let [timer, question] = []
  async function ask() {
    question = new AbortController()
    const {signal} = question
    const body = new URLSearchParams(names.map((name) => [name, form.elements[name].value]))
    const found = await fetch(form.dataset.alike, {method: 'POST', body, signal, headers: {accept: 'application/json'}})
      .then(async (answer) => (await answer.json())[kind] ?? [])
      .catch(() => [])
    if (signal.aborted) return
    const lines = found.map(({href, label, note}) => {
      const link = made('a', {href, target: '_blank'}, label)
      return made('li', {}, made('div', {}, link, made('p', {className: 'awaits-note'}, note)))
    })
    section.querySelector('ul').replaceChildren(...lines)
    section.hidden = lines.length === 0
  }
  function giveUp() {
    clearTimeout(timer)
    question?.abort()
  }
  form.addEventListener(event, ({target}) => {
    if (!names.includes(target.name)) return
    giveUp()
    if (navigator.onLine) timer = setTimeout(ask, 350)
  })
  form.addEventListener('reset', () => {
    giveUp()
    section.hidden = true
  })
}

function showErrors(errors, title = form.dataset.wrong) {
  for (const old of form.querySelectorAll('.form-errors, .field-error')) old.remove()
  for (const field of form.querySelectorAll('.has-error')) field.classList.remove('has-error')
  for (const input of form.querySelectorAll('[aria-invalid]')) input.removeAttribute('aria-invalid')
  if (!errors) return
  const items = Object.entries(errors).map(([name, text]) => {
    const input = document.getElementById(`f-${name}`) ?? document.getElementById(`f-${name}-0`)
    const field = input?.closest('.field')
    if (!field) return made('li', {}, text)
    field.classList.add('has-error')
    field.append(made('p', {className: 'field-error', id: `${input.id}-error`}, text))
    field.closest('details')?.setAttribute('open', '')
    input.setAttribute('aria-invalid', 'true')
    input.setAttribute('aria-describedby', `${input.id}-help ${input.id}-error`)
    return made(
      'li',
      {},
      made(
        'a',
        {href: `#${input.id}`},
        `${field.querySelector('label, legend').firstChild.textContent.trim() || field.querySelector('label').textContent}: ${text}`,
      ),
    )
  })
  const attributes = {className: 'form-errors', role: 'alert', tabIndex: -1}
  const summary = made('div', attributes, made('h2', {}, title), made('ul', {}, ...items))
  form.querySelector('.card-body').prepend(summary)
  summary.focus()
}

function fill(fields) {
  form.reset()
  const files = new DataTransfer()
  for (const [name, value] of fields) {
    const input = form.elements[name]
    if (name === 'files') files.items.add(value)
    else if (input[0]?.type === 'checkbox') for (const box of input) box.checked ||= box.value === value
    else if (input.type === 'checkbox') input.checked = true
    else input.value = value
  }
  form.elements.files.files = files.files
  for (const select of form.querySelectorAll('select')) select.dispatchEvent(new Event('change'))
}

/** Returns `count` uniformly random characters from an alphabet without look-alikes. */
function signs(count) {
  const all = '23456789ABCDEFGHJKMNPQRSTVWXYZ'
  const draws = [...crypto.getRandomValues(new Uint8Array(count * 4))].filter((byte) => byte < 240)
  return draws.length < count
    ? signs(count)
    : draws
        .slice(0, count)
        .map((byte) => all[byte % all.length])
        .join('')
}

/**
 * The submission key, receipt code and time of receipt of the matter being entered. They are generated on the first
 * submit, and reused if the user fixes validation errors and submits again.
 */
let taken = null
let isBusy = false

function submit(event) {
  event.preventDefault()
  const {what, title} = form.elements
  const release = () => setTimeout(() => dispatchEvent(new Event('pageshow')), 10)
  if (isBusy) return
  if (what.value.trim() === '') {
    showErrors({what: form.dataset.required})
    return release()
  }
  taken ??= {key: signs(26), code: signs(20).match(/.{4}/g).join('-'), takenAt: Date.now()}
  const fields = [...new FormData(form)].filter(([, value]) => typeof value === 'string' || value.name !== '')
  function done({errors, confirmed, isLost}) {
    isBusy = false
    release()
    if (isLost) return showErrors({}, form.dataset.notKept)
    showErrors(errors, confirmed && form.dataset.askBack)
    form.elements.confirmed.value = confirmed ?? 'none'
    if (errors) return
    taken = null
    document.dispatchEvent(new Event('saved'))
    // The place, channel and mobile unit are kept, because the next petitioner is usually at the same location.
    fill(fields.filter(([name]) => ['mobile', 'channel', 'place'].includes(name)))
  }
  isBusy = true
  const matter = {...taken, fields, title: (title.value.trim() || what.value.trim()).slice(0, 80)}
  document.querySelector('#outbox').dispatchEvent(new CustomEvent('taken', {detail: {matter, done}}))
}

if (form) {
  // The petitioner's name is searched only after the user has finished typing it, because every petition that the
  // search finds is logged in the audit trail.
  watch('same', ['name', 'phone'], 'change')
  watch('similar', ['title', 'what', 'place', 'topic'], 'input')
  form.addEventListener('submit', submit)
  form.addEventListener('keydown', ({key, ctrlKey, metaKey}) => {
    if (key === 'Enter' && (ctrlKey || metaKey)) form.requestSubmit()
  })
  form.addEventListener('refused', ({detail: {key, code, takenAt, fields, errors}}) => {
    const isOther = taken?.key !== key && form.elements.what.value.trim() !== ''
    if (isOther && !confirm(form.dataset.replace)) return
    taken = {key, code, takenAt}
    fill(fields)
    showErrors(errors)
  })
  // The cached offline form has no mobile unit filled in, so the unit is taken from the URL.
  const mobile = new URLSearchParams(location.search).get('mobile')
  if (mobile && form.elements.mobile.value === '') {
    form.elements.mobile.value = mobile
    form.elements.channel.value = form.dataset.mobileChannel
    form.elements.channel.dispatchEvent(new Event('change'))
  }
  if (!form.querySelector('.form-errors')) form.elements.name.focus({preventScroll: true})
}
