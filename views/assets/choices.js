// Adds a search box to a long list of checkboxes. Ticked options always stay visible.

for (const list of document.querySelectorAll('[data-sought]')) {
  const box = Object.assign(document.createElement('input'), {type: 'search', className: 'form-control choices-search'})
  box.setAttribute('aria-label', list.dataset.sought)
  box.placeholder = list.dataset.sought
  box.autocomplete = 'off'
  const seek = () => {
    const sought = box.value.trim()
    for (const choice of list.children)
      choice.hidden = !choice.querySelector('input').checked && !hasSought(choice.textContent, sought)
  }
  box.addEventListener('input', seek)
  // Enter searches, it does not send the form
  box.addEventListener('keydown', (event) => event.key === 'Enter' && event.preventDefault())
  list.before(box)
}
