// A button that prints the page.
for (const button of document.querySelectorAll('[data-print]')) button.addEventListener('click', () => window.print())

// Print margins cannot contain elements, so the imprint is passed to them as CSS variables on the root: see
// imprint.css.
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
