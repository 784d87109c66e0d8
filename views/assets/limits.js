// Validates text length and file limits as soon as the user types or chooses a file. The browser then blocks submission
// while a field is invalid.
const megabyte = 1024 * 1024

const filled = (message, values) => message.replace(/\[(\w+)\]/g, (_, key) => values[key].toLocaleString('en'))

function maxBytesOf(input) {
  const ofOffice = Number(input.closest('.field').querySelector('[data-megabytes]')?.textContent) * megabyte
  return ofOffice || Number(input.dataset.mostBytes)
}

/** Returns the error message if the chosen files are too many or too large, or else an empty string. */
function overLimit(input) {
  const {files, dataset} = input
  const most = maxBytesOf(input)
  const said = [...files]
    .filter(({size}) => size > most)
    .map(({name, size}) =>
      filled(dataset.tooLarge, {name, size: Math.ceil((size * 10) / megabyte) / 10, most: most / megabyte}),
    )
  return files.length > Number(dataset.mostFiles) ? dataset.tooMany : said.join(' · ')
}

/**
 * Whether the file is a binary Excel workbook that exceeds the stricter size limit for that format. For .xls, the first
 * bytes are checked too, because many such files are really HTML.
 */
async function isLargeBinary({files: [file], dataset}) {
  if (!(file?.size > Number(dataset.binaryBytes))) return false
  const start = new DataView(await file.slice(0, 4).arrayBuffer())
  return /\.xlsb$/i.test(file.name) || (/\.xls$/i.test(file.name) && start.getUint32(0) === 0xd0cf11e0)
}

function sayAt(input, problem) {
  const id = `${input.id}-error`
  input.setCustomValidity(problem)
  input.setAttribute('aria-invalid', problem !== '')
  input.closest('.field')?.classList.toggle('has-error', problem !== '')
  input.parentElement.querySelector('[data-unchoose]')?.toggleAttribute('hidden', problem === '')
  document.getElementById(id)?.remove()
  const error = {id, className: 'field-error', role: 'alert', textContent: problem}
  if (problem) input.after(Object.assign(document.createElement('p'), error))
  const describing = [`${input.id}-help`, `${input.id}-limit`, id].filter((each) => document.getElementById(each))
  input.setAttribute('aria-describedby', describing.join(' '))
}

document.addEventListener('change', async ({target: input}) => {
  if (!input.matches('[data-most-bytes]')) return
  sayAt(input, overLimit(input))
  if (await isLargeBinary(input)) sayAt(input, input.dataset.binaryTooLarge)
})

document.addEventListener('click', ({target}) => {
  const input = target.closest('[data-unchoose]')?.closest('.field').querySelector('input')
  if (!input) return
  // If some files are too large, only those are removed.
  const fitting = new DataTransfer()
  for (const file of input.files) if (file.size <= maxBytesOf(input)) fitting.items.add(file)
  if (fitting.files.length < input.files.length) input.files = fitting.files
  else input.value = ''
  input.dispatchEvent(new Event('change', {bubbles: true}))
  input.focus()
})

// The length is checked here, because `maxlength` would silently truncate pasted text.
document.addEventListener('input', ({target: input}) => {
  if (!input.matches('[data-max]')) return
  const {length} = input.value.trim()
  const max = Number(input.dataset.max)
  if (length > max) sayAt(input, filled(pageData.tooLong, {length, max}))
  else if (input.validity.customError) sayAt(input, '')
})

// A form with more text than the server takes is not sent, so that the text stays on the page. This listener is on the
// window, so that it runs before those that mark the form as sent.
addEventListener(
  'submit',
  (event) => {
    const form = event.target
    const texts = [...new FormData(form)].flat().filter((each) => typeof each === 'string')
    form.querySelector('[data-text-too-large]')?.remove()
    if (new Blob([texts.join('').replace(/\n/g, '\r\n')]).size <= pageData.maxTextMegabytes * megabyte) return
    event.preventDefault()
    event.stopPropagation()
    const notice = noticeOf('tone-attention', pageData.textTooLarge)
    notice.dataset.textTooLarge = ''
    form.prepend(notice)
    notice.scrollIntoView({block: 'center'})
  },
  {capture: true},
)
