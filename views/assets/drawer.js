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
  document.addEventListener('click', ({target}) => {
    if (button.contains(target)) setOpen(!isOpen())
    else if (isOpen() && !rail.contains(target)) setOpen(false)
  })
  document.addEventListener('keydown', ({key}) => {
    if (key === 'Escape' && isOpen()) setOpen(false)
  })
}
