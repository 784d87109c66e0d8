// Uploads files with a progress bar. If the connection fails, the chosen files stay selected and can be sent again.
const kept = 'said after sending'

const flash = sessionStorage.getItem(kept)
if (flash !== null) {
  sessionStorage.removeItem(kept)
  const said = new DOMParser().parseFromString(flash, 'text/html').body.firstElementChild
  if (said && !document.querySelector('.flash')) document.querySelector('.page-head, .plain-card > h1')?.before(said)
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

/**
 * Shows a numbered list of the selected files under a file input. The user must type the files' titles in the same
 * order, and the browser itself does not show that order.
 */
function listChosen(input) {
  if (!input.files || !input.form?.elements.fileTitles) return
  const list = input.parentElement.querySelector('ol') ?? input.parentElement.appendChild(document.createElement('ol'))
  const entryOf = ({name}) => Object.assign(document.createElement('li'), {textContent: name})
  list.className = 'chosen-files'
  list.replaceChildren(...Array.from(input.files, entryOf))
}

document.addEventListener('change', ({target}) => listChosen(target))

/**
 * After a rejected upload, restores the user's file selection without the files that the error messages name. The user
 * could not do this alone, because browsers offer no way to deselect a single file.
 */
function chooseAgain(input, chosen, errors) {
  const good = new DataTransfer()
  for (const file of chosen) if (!errors.includes(`“${file.name}”`)) good.items.add(file)
  const isMixed = good.files.length > 0 && good.files.length < chosen.length
  input.files = isMixed ? good.files : chosen
  listChosen(input)
  if (isMixed) document.getElementById(`${input.id}-error`)?.lastChild.append(` ${input.dataset.othersStay}`)
}

/** Shows the server's error page in place of the current content, keeping the chosen files selected. */
function showRefused(form, content) {
  const files = [...form.querySelectorAll('input[type="file"]')].map(({name, files}) => [name, files])
  document.querySelector('#content').replaceWith(document.adoptNode(content))
  for (const [name, chosen] of files) {
    const input = content.querySelector(`input[type="file"][name="${name}"]`)
    if (input) chooseAgain(input, chosen, content.querySelector('.form-errors')?.textContent ?? '')
  }
  document.dispatchEvent(new Event('refused'))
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
  // A response without `#content` came from a reverse proxy, not from Mukda. Show an error but stay on the page, so
  // that the user keeps the selected files.
  if (!content) return stopped(form, request.status < 500 ? 'refused' : 'broken')
  const said = page.querySelector('.flash')
  if (said) sessionStorage.setItem(kept, said.outerHTML)
  if (page.querySelector('meta[data-saved]')) document.dispatchEvent(new Event('saved'))
  location.assign(request.responseURL)
}

function send(form) {
  const parts = partsOf(form)
  const request = new XMLHttpRequest()
  // `getAttribute` is used because a field named 'action' would shadow `form.action`.
  request.open('POST', form.getAttribute('action'))
  request.setRequestHeader('Accept', 'text/html')
  request.upload.addEventListener('progress', (event) => advance(parts, event))
  request.addEventListener('load', () => arrived(form, request))
  request.addEventListener('error', () => stopped(form, 'broken'))
  parts.broken.hidden = true
  parts.refused.hidden = true
  parts.progress.hidden = false
  request.send(new FormData(form))
}

document.addEventListener('submit', (event) => {
  const form = event.target
  const chosen = [...form.querySelectorAll('input[type="file"]')].some(({files}) => files.length > 0)
  if (!form.matches('[data-upload]') || !chosen || event.defaultPrevented) return
  event.preventDefault()
  send(form)
})
