// A part of a page that answers otherwise than expected (signed out, refused, failed) is shown as the page it is. While the
// server is away the page stays, because only it can ask again.
const unreachable = noticeOf('tone-attention', pageData.unreachable)
const sayUnreachable = () => unreachable.isConnected || document.querySelector('.page-head')?.before(unreachable)

document.addEventListener('htmx:error', sayUnreachable)

document.addEventListener('htmx:before:response', (event) => {
  const {raw} = event.detail.ctx.response
  if (raw.ok && !raw.redirected) return unreachable.remove()
  event.preventDefault()
  if (raw.status > 500 || raw.status === 429) sayUnreachable()
  else location.assign(raw.url)
})
