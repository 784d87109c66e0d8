// Saves the user's choices about an imported table immediately, so that closing the page loses nothing.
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

// If the user has changed an import option without submitting it, the preview is outdated. Clicking the apply button
// then submits the options and refreshes the preview, instead of running the import.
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

warnBeforeLeaving(() => unsaved)
