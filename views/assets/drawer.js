// Opens and closes the menu of a narrow screen in a browser without popovers: Safari before 17 and Chrome before 114.
const rail = document.getElementById('rail')
const button = document.querySelector('[popovertarget="rail"]')
const isOpen = () => rail.classList.contains('is-open')

function setOpen(open) {
  rail.classList.toggle('is-open', open)
  button.setAttribute('aria-expanded', String(open))
  const focused = open ? rail.querySelector('a') : button
  focused.focus({preventScroll: true})
}

if (rail && button && !('popover' in rail)) {
  button.setAttribute('aria-expanded', 'false')
  document.addEventListener('click', (event) => {
    if (button.contains(event.target)) return setOpen(!isOpen())
    if (!isOpen() || rail.contains(event.target)) return
    // A tap beside the open menu only closes it, and does not follow the link under it.
    event.preventDefault()
    setOpen(false)
  })
  document.addEventListener('keydown', ({key}) => {
    if (key === 'Escape' && isOpen()) setOpen(false)
  })
}
