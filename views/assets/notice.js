// What the server tells the scripts of every page, and how they speak to the reader.
// biome-ignore-all lint/correctness/noUnusedVariables: the other scripts use them
const pageData = document.querySelector('meta[name="page"]').dataset

/** A notice that a script adds, of texts and elements. */
function noticeOf(tone, ...parts) {
  const notice = Object.assign(document.createElement('p'), {className: `notice notice-added ${tone}`, role: 'status'})
  notice.append(...parts)
  return notice
}
