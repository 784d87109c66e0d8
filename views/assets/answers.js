// What somebody chooses about a table is kept at once, so that closing the page loses nothing.
let sending = Promise.resolve()
let unsaved = false

document.addEventListener('change', ({target}) => {
  const form = target.closest('form[data-answers]')
  if (!form || !target.name) return
  form.querySelector('[data-unsent]').hidden = false
  unsaved = true
  const mine = sending.then(async () => {
    const body = new URLSearchParams(new FormData(form))
    const answer = await fetch(`${form.getAttribute('action')}/draft`, {method: 'POST', body, keepalive: true}).catch(
      () => null,
    )
    if (sending === mine) unsaved = answer?.status !== 204
  })
  sending = mine
})

// The rows on the page are those of the reading before: they are not applied while a choice waits.
document.addEventListener(
  'submit',
  (event) => {
    const waiting = document.querySelector('form:has([data-unsent]:not([hidden]))')
    if (waiting && event.target.getAttribute('action')?.endsWith('/application')) {
      event.preventDefault()
      event.stopPropagation()
      setTimeout(() => waiting.requestSubmit())
    }
    unsaved = false
  },
  {capture: true},
)

addEventListener('beforeunload', (event) => {
  if (unsaved) event.preventDefault()
})
