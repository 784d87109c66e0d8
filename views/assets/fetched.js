// Handles unexpected htmx responses. A redirect or error (signed out, refused, failed) is opened as a full page. If the
// server is unreachable, the current page stays with a notice, so that it can retry.
const unreachable = noticeOf('tone-attention status-float', pageData.unreachable)
const sayUnreachable = () => unreachable.isConnected || document.querySelector('.page-head')?.before(unreachable)

document.addEventListener('htmx:error', sayUnreachable)

document.addEventListener('htmx:before:response', (event) => {
  const {raw} = event.detail.ctx.response
  if (raw.ok && !raw.redirected) return unreachable.remove()
  event.preventDefault()
  if (raw.status > 500 || raw.status === 429) sayUnreachable()
  else location.assign(raw.url)
})
