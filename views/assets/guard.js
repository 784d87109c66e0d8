// Warns before the user leaves a form with unsaved changes. Marks a submitted form as busy and prevents a second
// submission.
const forms = '.shell form.form[method="post"]'
/** Tells the next page that a form with changes was submitted. The value is the method of the request. */
const submittedChanges = 'submitted-changes'
const method = sessionStorage.getItem(submittedChanges)
sessionStorage.removeItem(submittedChanges)

// The changes are still unsaved if the form comes back with an error, or from a GET button that reloads it.
const hasComeBack = method === 'get' || (method === 'post' && 'formPage' in pageData)
let changed = hasComeBack && document.querySelector(forms) !== null

document.addEventListener('input', ({target}) => {
  if (target.closest(forms)) changed = true
})

warnBeforeLeaving(() => changed)

function release() {
  for (const button of document.querySelectorAll('[data-sent]')) {
    button.disabled = false
    button.removeAttribute('data-sent')
    button.removeAttribute('aria-busy')
  }
}

document.addEventListener('submit', ({target, submitter}) => {
  if (target.method !== 'post') return
  if (changed) sessionStorage.setItem(submittedChanges, submitter?.formMethod === 'get' ? 'get' : 'post')
  changed = false
  setTimeout(() => {
    submitter?.setAttribute('aria-busy', 'true')
    for (const button of target.querySelectorAll('[type="submit"]:enabled')) {
      button.disabled = true
      button.dataset.sent = ''
    }
  })
  // The buttons are enabled again after a while, because a file download does not leave the page.
  setTimeout(release, 10_000)
})

addEventListener('pageshow', release)
