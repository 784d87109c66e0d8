// Closes an open menu on a click outside it, or on Escape, which also returns the focus to the menu's button.
const menus = 'details.menu[open], details.list-filters[open]'

document.addEventListener('click', ({target}) => {
  for (const menu of document.querySelectorAll(menus)) if (!menu.contains(target)) menu.open = false
})

document.addEventListener('keydown', (event) => {
  const menu = event.key === 'Escape' && document.activeElement?.closest(menus)
  if (!menu) return
  menu.open = false
  menu.querySelector('summary').focus()
})

// A list's 'Options' button also reveals controls above itself. The page scrolls by their height, so that the button
// stays under the finger.
document.addEventListener('click', (event) => {
  const button = event.target.closest('.list-more > summary')
  if (!button) return
  event.preventDefault()
  const {top} = button.getBoundingClientRect()
  button.parentElement.toggleAttribute('open')
  scrollBy({top: button.getBoundingClientRect().top - top, behavior: 'instant'})
})
