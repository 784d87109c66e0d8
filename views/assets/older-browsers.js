// Supplies what the other scripts and the styles need, and Safari 15 lacks.

HTMLFormElement.prototype.requestSubmit ??= function (submitter) {
  // A copy of the button is clicked, because the button itself may be disabled by now.
  const button = submitter?.cloneNode() ?? document.createElement('button')
  this.append(Object.assign(button, {hidden: true, disabled: false}))
  button.click()
  button.remove()
}

AbortSignal.timeout ??= (milliseconds) => {
  const controller = new AbortController()
  setTimeout(() => controller.abort(), milliseconds)
  return controller.signal
}

// iOS reports a tap on plain content as a click only if an element below the body listens for clicks. Menus need these
// clicks to close.
document.querySelector('.frame')?.addEventListener('click', () => {})

// Safari 15 does not always apply `:has(:checked)` again when a choice changes. Rewriting the attribute that
// conditions.css looks for makes it do so.
document.addEventListener('change', ({target}) => {
  for (const choice of target.form?.querySelectorAll('[data-meets]') ?? []) {
    const {meets} = choice.dataset
    choice.dataset.meets = ''
    choice.dataset.meets = meets
  }
})
