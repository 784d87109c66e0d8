// A button that writes the device's coordinates into a field. Geolocation requires HTTPS, so the button otherwise stays
// hidden.
for (const box of document.querySelectorAll('[data-locate]')) {
  if (!isSecureContext || !navigator.geolocation) continue
  const [field, status] = [document.getElementById(box.dataset.locate), box.querySelector('[role=status]')]
  const say = (words) => {
    status.textContent = words
  }
  const found = ({coords: {latitude, longitude, accuracy}}) => {
    field.value = `${latitude.toFixed(6)}, ${longitude.toFixed(6)}`
    field.dispatchEvent(new Event('input', {bubbles: true}))
    say(box.dataset.found.replace('#', Math.ceil(accuracy)))
  }
  box.hidden = false
  box.querySelector('button').addEventListener('click', () => {
    say(box.dataset.looking)
    const options = {enableHighAccuracy: true, timeout: 30_000}
    navigator.geolocation.getCurrentPosition(found, () => say(box.dataset.failed), options)
  })
}
