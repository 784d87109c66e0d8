// A button that prints the page.
for (const button of document.querySelectorAll('[data-print]')) button.addEventListener('click', () => window.print())

// The margins of a printed page cannot hold elements, but they inherit from the root: see imprint.css.
const imprint = document.querySelector('.imprint')
if (imprint && 'CSSMarginRule' in window) {
  const {style, classList} = document.documentElement
  const lines = [...imprint.querySelectorAll('[lang]')].map((line) => line.textContent)
  style.setProperty('--imprint', `"${CSS.escape(lines.join('\n'))}"`)
  const qr = imprint.querySelector('img')
  // only its resolution gives a picture in a margin its size: 20 mm are 76 pixels
  qr?.decode().then(() => style.setProperty('--imprint-qr', `image-set(url("${qr.src}") ${qr.naturalWidth / 76}x)`))
  classList.add('imprint-in-margin')
}
