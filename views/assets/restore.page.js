// Shows the progress of a restore while the browser waits for the answer to the form.
// During a restore the server answers every request with status 503 and a message that names the current step.
const progressLine = document.querySelector('#restore-progress')
const form = progressLine.closest('form')
const pollMs = 1000

async function showProgress() {
  try {
    const response = await fetch(form.action, {headers: {accept: 'application/json'}})
    if (response.status === 503) progressLine.textContent = (await response.json()).error.message
  } catch {
    // Polling errors are ignored. If the restore itself fails, the response to the submitted form reports the failure.
  }
  setTimeout(showProgress, pollMs)
}

form.addEventListener('submit', (event) => {
  if (progressLine.textContent) return event.preventDefault()
  progressLine.textContent = progressLine.dataset.started
  setTimeout(showProgress, pollMs)
})
