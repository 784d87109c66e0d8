// The fields that describe a typed answer are hidden once a listed one is chosen, and must then not be sent with it.
document.addEventListener('change', ({target}) => {
  const other = target.type === 'radio' && target.closest('.choices')?.querySelector('[data-other]')
  if (!other || other === target) return
  for (const condition of other.dataset.meets?.split(' ') ?? []) {
    const hidden = `[data-shown-if="${condition}"]`
    for (const select of target.form.querySelectorAll(`${hidden} select`)) select.selectedIndex = 0
    for (const input of target.form.querySelectorAll(`${hidden} [type=text]`)) input.value = ''
  }
})
