// Makes Chromium behave like the oldest supported browsers, as far as removing features can.
import type {Page} from 'playwright-core'
import {globalKey, isUnsupported, listSubfeatures} from '../support/pages/compatibility/supported-browsers.ts'

/** The globals and members that a supported browser lacks according to MDN, as `[owner]` or `[owner, member]`. */
const missingApis = ['api', 'javascript.builtins'].flatMap((area) =>
  listSubfeatures(area).flatMap((owner) => [
    ...listSubfeatures(`${area}.${owner}`)
      .filter((member) => isUnsupported(`${area}.${owner}.${member}`))
      .map((member) => [owner, member.replace(/_static$/, '')]),
    ...(isUnsupported(globalKey(owner)) ? [[owner]] : []),
  ]),
)

const removeApis = `for (const [owner, member] of ${JSON.stringify(missingApis)}) {
  const type = owner === 'TypedArray' ? Object.getPrototypeOf(Uint8Array) : globalThis[owner]
  if (!member) Reflect.deleteProperty(globalThis, owner)
  else if (owner === 'Window') Reflect.deleteProperty(globalThis, member)
  else for (const holder of [type, type?.prototype]) if (holder) Reflect.deleteProperty(holder, member)
}`

/** Safari gives a clicked button no focus. The nearest focusable element around the button gets the focus instead. */
const denyButtonsFocus = `addEventListener('mousedown', (event) => {
  const button = event.target.closest('button')
  if (!button || event.defaultPrevented) return
  event.preventDefault()
  button.parentElement.closest('[tabindex]')?.focus({preventScroll: true})
})`

/** Misspells newer CSS, so that Chromium ignores it as an older browser does. */
const misspellNewerCss = (css: string) =>
  css
    .replace(/(?<![\w-])(color-mix\(|light-dark\(|oklch[(%]|mask-\w+:|container(-type)?:)/g, 'x-$1')
    .replace(/@container|:popover-open/g, '$&-x')
    .replace(/\([^()]*\b(width|height) [<>][^()]*\)/g, '(x)')
    .replaceAll(':has(:target', ':has(.x')

/** Rewrites the text of the responses to GET requests for the matching addresses. */
export const rewriteResponses = (page: Page, address: RegExp, rewrite: (text: string) => string) =>
  page.route(address, async (route) => {
    if (route.request().method() !== 'GET') return route.fallback()
    const response = await route.fetch({maxRedirects: 0})
    return route.fulfill({response, body: rewrite(await response.text())})
  })

/** Removes from a page, before its first navigation, what one of the supported browsers lacks. */
export async function simulateOldBrowser(page: Page): Promise<Page> {
  await page.addInitScript(removeApis)
  await page.addInitScript(denyButtonsFocus)
  await page.addInitScript(`document.addEventListener('readystatechange', () =>
    document.querySelector('[popover]')?.removeAttribute('popover'), {once: true})`)
  await rewriteResponses(page, /\.css$/, misspellNewerCss)
  return page
}
