// Shows a password for as long as one wishes.
document.addEventListener('click', ({target}) => {
  const button = target.closest('[data-reveal]')
  if (!button) return
  const input = document.getElementById(button.dataset.reveal)
  const shown = input.type === 'password'
  input.type = shown ? 'text' : 'password'
  button.setAttribute('aria-pressed', String(shown))
  input.focus()
})

// Where a code is all that is asked for, it can be typed at once. An error takes the focus itself.
if (!document.getElementById('errors')) document.querySelector('[data-at-once] input')?.focus()
