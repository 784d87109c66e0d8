// Keeps a national ID out of the address, and so out of the browser's history and the logs of proxies. A search form
// with `data-national-id` posts an ID to the staff list, which opens that person's file.
/** Counts the digits of a search text that is only a number. */
function digits(form) {
  const text = form?.matches('[data-national-id]') ? form.q.value : ''
  return /\p{L}|\//u.test(text) ? 0 : text.replace(/\P{Nd}/gu, '').length
}

// Suggestions stop after five digits, which in an ID tell only the district.
document.addEventListener('htmx:config:request', (event) => {
  if (event.detail.ctx.sourceEvent?.type === 'input' && digits(event.target.closest('form')) > 5) event.preventDefault()
})

document.addEventListener(
  'submit',
  (event) => {
    const form = event.target
    if (digits(form) < 12) return
    event.stopPropagation()
    const {method, action} = form
    Object.assign(form, {method: 'post', action: '/personnel/officials/search'})
    setTimeout(() => Object.assign(form, {method, action}))
  },
  true,
)
