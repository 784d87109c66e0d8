// Files on their way show how far they are; a line that breaks loses nothing: what was chosen can be sent again.
const kept = 'said after sending'

const flash = sessionStorage.getItem(kept)
if (flash !== null) {
  sessionStorage.removeItem(kept)
  const said = new DOMParser().parseFromString(flash, 'text/html').body.firstElementChild
  if (said && !document.querySelector('.flash')) document.querySelector('.page-head')?.before(said)
}

const partsOf = (form) => ({
  progress: form.querySelector('.upload'),
  bar: form.querySelector('.upload progress'),
  percent: form.querySelector('[data-upload-percent]'),
  broken: form.querySelector('.upload-broken'),
  refused: form.querySelector('.upload-refused'),
})

function advance({bar, percent}, {loaded, total, lengthComputable}) {
  if (!lengthComputable) return
  const done = Math.floor((loaded / total) * 100)
  bar.value = done
  percent.textContent = `${done}%`
}

/** The page that came instead, with the files that were chosen still there. */
function showRefused(form, content) {
  const files = [...form.querySelectorAll('input[type="file"]')].map(({name, files}) => [name, files])
  document.querySelector('#content').replaceWith(document.adoptNode(content))
  for (const [name, chosen] of files) {
    const input = content.querySelector(`input[type="file"][name="${name}"]`)
    if (input) input.files = chosen
  }
  content.querySelector('.form-errors')?.focus()
  scrollTo(0, 0)
}

function stopped(form, why) {
  const parts = partsOf(form)
  parts.progress.hidden = true
  parts[why].hidden = false
  dispatchEvent(new Event('pageshow'))
}

function arrived(form, request) {
  const page = new DOMParser().parseFromString(request.responseText, 'text/html')
  const content = page.querySelector('#content')
  if (request.status >= 400 && content) return showRefused(form, content)
  // a server in front of ours refused it: the page and what was chosen stay
  if (!content) return stopped(form, 'refused')
  const said = page.querySelector('.flash')
  if (said) sessionStorage.setItem(kept, said.outerHTML)
  document.dispatchEvent(new Event('saved'))
  location.assign(request.responseURL)
}

function send(form) {
  const parts = partsOf(form)
  const request = new XMLHttpRequest()
  request.open('POST', form.action)
  request.setRequestHeader('Accept', 'text/html')
  request.upload.addEventListener('progress', (event) => advance(parts, event))
  request.addEventListener('load', () => arrived(form, request))
  request.addEventListener('error', () => stopped(form, 'broken'))
  parts.broken.hidden = true
  parts.refused.hidden = true
  parts.progress.hidden = false
  request.send(new FormData(form))
}

// A file that is too large is refused as soon as it is chosen; the browser sends no form with an invalid field.
document.addEventListener('change', ({target: input}) => {
  if (!input.matches('[data-most-bytes]')) return
  const isOver = [...input.files].some(({size}) => size > Number(input.dataset.mostBytes))
  const field = input.closest('.field')
  const id = `${input.id}-error`
  input.setCustomValidity(isOver ? input.dataset.tooLarge : '')
  input.setAttribute('aria-invalid', isOver)
  field.classList.toggle('has-error', isOver)
  document.getElementById(id)?.remove()
  const error = {id, className: 'field-error', role: 'alert', textContent: input.dataset.tooLarge}
  if (isOver) field.append(Object.assign(document.createElement('p'), error))
  input.setAttribute(
    'aria-describedby',
    [`${input.id}-help`, id].filter((each) => document.getElementById(each)).join(' '),
  )
})

document.addEventListener('submit', (event) => {
  const form = event.target
  const chosen = [...form.querySelectorAll('input[type="file"]')].some(({files}) => files.length > 0)
  if (!form.matches('[data-upload]') || !chosen || event.defaultPrevented) return
  event.preventDefault()
  send(form)
})
