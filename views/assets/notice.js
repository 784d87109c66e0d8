// Shared by all scripts: the page data from the server, and a function that builds notices.
// biome-ignore-all lint/correctness/noUnusedVariables: the other scripts use them
const pageData = document.querySelector('meta[name="page"]').dataset

/** Builds a notice element from strings and elements. */
function noticeOf(tone, ...parts) {
  const notice = Object.assign(document.createElement('p'), {className: `notice notice-added ${tone}`, role: 'status'})
  notice.append(...parts)
  return notice
}
