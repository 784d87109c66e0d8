// A button that prints the page.
for (const button of document.querySelectorAll('[data-print]')) button.addEventListener('click', () => window.print())

// Page numbers are printed in the page's margin, which Firefox, Safari and Chrome before 131 cannot do.
const canPrintInMargins = 'CSSMarginRule' in window
document.querySelector('.print-warning')?.toggleAttribute('hidden', canPrintInMargins)

// CSS page margins cannot contain HTML elements. A document's verification text and QR code are therefore passed to the
// margins as CSS variables on the root element: see imprint.css.
const imprint = document.querySelector('.imprint')
if (imprint && canPrintInMargins) {
  const {style, classList} = document.documentElement
  const lines = [...imprint.querySelectorAll('[lang]')].map((line) => line.textContent)
  style.setProperty('--imprint', `"${CSS.escape(lines.join('\n'))}"`)
  const qr = imprint.querySelector('img')
  // CSS cannot set the width of an image in a printed page's margin. Set the QR code's resolution instead, so that it
  // comes out 76 pixels (20 mm) wide.
  qr?.decode().then(() => style.setProperty('--imprint-qr', `image-set(url("${qr.src}") ${qr.naturalWidth / 76}x)`))
  classList.add('imprint-in-margin')
}
