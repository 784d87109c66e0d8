// Shared by all scripts: the page data from the server, and the functions that build notices and warn before leaving.
// biome-ignore-all lint/correctness/noUnusedVariables: the other scripts use them
const pageData = document.querySelector('meta[name="page"]').dataset

/** Begins the keys of the signed-in user's drafts in `sessionStorage`. */
const draftPrefix = `draft ${document.querySelector('[data-person]')?.dataset.person ?? ''} `

/** Builds a notice element from strings and elements. */
function noticeOf(tone, ...parts) {
  const notice = Object.assign(document.createElement('p'), {className: `notice notice-added ${tone}`, role: 'status'})
  notice.append(...parts)
  return notice
}

/** Makes the browser ask before the page is left while `isUnsaved` returns true. iOS never asks. */
function warnBeforeLeaving(isUnsaved) {
  addEventListener('beforeunload', (event) => {
    if (!isUnsaved()) return
    event.preventDefault()
    // Chrome before 119 ignores `preventDefault`.
    event.returnValue = true
  })
}
