// Leaves out the options that the answer to another field rules out. Without JavaScript the server refuses them.

function narrowOptions(form, changed) {
  for (const option of form.querySelectorAll('option[data-only-if]')) {
    const {field, is} = JSON.parse(option.dataset.onlyIf)
    const other = form.elements[field]
    // A stored or refused choice stays until the user changes the other field.
    const isStaying = option.selected && changed !== field
    option.disabled = Boolean(other) && !is.includes(other.value) && !isStaying
    option.hidden = option.disabled
  }
  for (const select of form.querySelectorAll('select')) {
    if (!select.querySelector('option[data-only-if]:checked:disabled')) continue
    select.value = [...select.options].find(({disabled}) => !disabled)?.value ?? ''
    select.dispatchEvent(new Event('change', {bubbles: true}))
  }
}

function narrowAll() {
  for (const form of document.forms) narrowOptions(form, null)
}

narrowAll()
document.addEventListener('htmx:after:swap', narrowAll)
document.addEventListener('change', ({target}) => target.form && narrowOptions(target.form, target.name))
