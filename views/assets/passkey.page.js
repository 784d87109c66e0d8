// Offers passkeys if the browser supports them, and submits the authenticator's response with the form.
const bytesOf = (text) => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (it) => it.charCodeAt(0))

const textOf = (bytes) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=/g, '')

function optionsOf(form) {
  const options = JSON.parse(form.dataset.options)
  options.challenge = bytesOf(options.challenge)
  for (const named of [options.user ?? [], options.allowCredentials ?? [], options.excludeCredentials ?? []].flat())
    named.id = bytesOf(named.id)
  return options
}

function answerOf({id, type, response: given}) {
  const response = {transports: given.getTransports?.()}
  for (const name of ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature'])
    if (given[name]) response[name] = textOf(given[name])
  return JSON.stringify({id, rawId: id, type, response, clientExtensionResults: {}})
}

async function ask(event) {
  const form = event.target
  const failed = form.querySelector('[data-failed]')
  event.preventDefault()
  // Keep this submit event from reaching the handler that disables the submit button. The form is not sent until the
  // passkey prompt succeeds.
  event.stopPropagation()
  failed.hidden = true
  try {
    const credential = await navigator.credentials[form.dataset.passkey]({publicKey: optionsOf(form)})
    form.elements.answer.value = answerOf(credential)
    form.submit()
  } catch {
    failed.hidden = false
  }
}

if (window.PublicKeyCredential) {
  for (const offer of document.querySelectorAll('[data-needs-passkey]')) offer.hidden = false
  for (const excuse of document.querySelectorAll('[data-without-passkey]')) excuse.hidden = true
  document.querySelector('[data-passkey]')?.addEventListener('submit', ask)
}
