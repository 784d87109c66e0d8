// Toggles whether a password field shows its text.
document.addEventListener('click', ({target}) => {
  const button = target.closest('[data-reveal]')
  if (!button) return
  const input = document.getElementById(button.dataset.reveal)
  const shown = input.type === 'password'
  input.type = shown ? 'text' : 'password'
  button.setAttribute('aria-pressed', String(shown))
  input.focus()
})

// Focuses the input on a page that asks only for a code, unless an error summary takes the focus.
if (!document.getElementById('errors')) document.querySelector('[data-at-once] input')?.focus()
