// Files on their way show how far they are; a line that breaks loses nothing: what was chosen can be sent again.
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
  // a field that is named 'action' hides the property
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

const megabyte = 1024 * 1024

/** What is wrong with the chosen files, or nothing. */
function overLimit({files, dataset}, field) {
  const office = Number(field.querySelector('[data-megabytes]')?.textContent) * megabyte
  const most = office || Number(dataset.mostBytes)
  const said = [...files]
    .filter(({size}) => size > most)
    .map(({name, size}) => {
      const values = {name, size: Math.ceil((size * 10) / megabyte) / 10, most: most / megabyte}
      return dataset.tooLarge.replace(/\[(\w+)\]/g, (_, key) => values[key])
    })
  return files.length > Number(dataset.mostFiles) ? dataset.tooMany : said.join(' · ')
}

/** Many a .xls is a web page, to which the lower limit does not apply. */
async function isLargeBinary({files: [file], dataset}) {
  if (!(file?.size > Number(dataset.binaryBytes))) return false
  const start = new DataView(await file.slice(0, 4).arrayBuffer())
  return /\.xlsb$/i.test(file.name) || (/\.xls$/i.test(file.name) && start.getUint32(0) === 0xd0cf11e0)
}

function sayAt(input, problem) {
  const field = input.closest('.field')
  const id = `${input.id}-error`
  input.setCustomValidity(problem)
  input.setAttribute('aria-invalid', problem !== '')
  field.classList.toggle('has-error', problem !== '')
  field.querySelector('[data-unchoose]').hidden = problem === ''
  document.getElementById(id)?.remove()
  const error = {id, className: 'field-error', role: 'alert', textContent: problem}
  if (problem) input.after(Object.assign(document.createElement('p'), error))
  const describing = [`${input.id}-help`, `${input.id}-limit`, id].filter((each) => document.getElementById(each))
  input.setAttribute('aria-describedby', describing.join(' '))
}

// Files over a limit are refused as soon as they are chosen; the browser sends no form with an invalid field.
document.addEventListener('change', async ({target: input}) => {
  if (!input.matches('[data-most-bytes]')) return
  sayAt(input, overLimit(input, input.closest('.field')))
  if (await isLargeBinary(input)) sayAt(input, input.dataset.binaryTooLarge)
})

document.addEventListener('click', ({target}) => {
  const input = target.closest('[data-unchoose]')?.closest('.field').querySelector('input')
  if (!input) return
  input.value = ''
  sayAt(input, '')
  input.focus()
})

document.addEventListener('submit', (event) => {
  const form = event.target
  const chosen = [...form.querySelectorAll('input[type="file"]')].some(({files}) => files.length > 0)
  if (!form.matches('[data-upload]') || !chosen || event.defaultPrevented) return
  event.preventDefault()
  send(form)
})
