// A button that prints the page.
for (const button of document.querySelectorAll('[data-print]')) button.addEventListener('click', () => window.print())

// CSS page margins cannot contain HTML elements. A document's verification text and QR code are therefore passed to the
// margins as CSS variables on the root element: see imprint.css.
const imprint = document.querySelector('.imprint')
if (imprint && 'CSSMarginRule' in window) {
  const {style, classList} = document.documentElement
  const lines = [...imprint.querySelectorAll('[lang]')].map((line) => line.textContent)
  style.setProperty('--imprint', `"${CSS.escape(lines.join('\n'))}"`)
  const qr = imprint.querySelector('img')
  // An image in a print margin can be sized only through its resolution. 20 mm is 76 pixels.
  qr?.decode().then(() => style.setProperty('--imprint-qr', `image-set(url("${qr.src}") ${qr.naturalWidth / 76}x)`))
  classList.add('imprint-in-margin')
}
