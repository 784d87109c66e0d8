// Whether a page is sound on every screen, by day and by night.
import type {Page} from 'playwright-core'
import {axe, tooWide, tooWideScript} from './checks.ts'

export const phone = {viewport: {width: 375, height: 760}, colorScheme: 'dark'} as const
export const desk = {viewport: {width: 1280, height: 800}, colorScheme: 'light'} as const

/**
 * Shows another page's body in the page that stands there, in a tenth of the time of opening it, and lets the scripts make
 * of its lists what they make of a part that was fetched.
 */
const bring = (html: string) => `{
    const {body} = new DOMParser().parseFromString(${JSON.stringify(html)}, 'text/html')
    document.body.replaceWith(document.adoptNode(body))
    document.dispatchEvent(new Event('htmx:after:swap'))
  }`

const menus = 'details.menu, details.list-filters, details.confirm'

/** Opens everything that opens, and all tabs of a record at once; on a desk menus would lie over the page. */
const openAll = (which?: 'but menus') =>
  `for (const each of document.querySelectorAll('details')) each.open = ${which ? `!each.matches('${menus}')` : true};
  for (const each of document.querySelectorAll('.tab-panel')) each.style.display = 'grid';`

/**
 * Leaves of a page its content, and of what is alike in it the first few rows, options and other elements: the rest would
 * only take time.
 */
const contentOnly = `{
    for (const each of document.querySelectorAll('.rail, .topbar')) each.remove()
    for (const parent of document.querySelectorAll('main, main *')) {
      const counts = new Map()
      for (const child of [...parent.children]) {
        const marks = [child.tagName, child.className, ...[...child.attributes].map(({name}) => name)].join(' ')
        counts.set(marks, (counts.get(marks) ?? 0) + 1)
        if (counts.get(marks) > 3 && !child.querySelector('[data-new]')) child.remove()
      }
    }
  }`

type Layout = {html: string | undefined; on: 'phone' | 'desk'; leave: 'all' | 'content' | 'nothing'}

/**
 * Shows `html`, or the page that stands there, with everything open, and says on a phone what is too wide. It is one
 * script, so that the browser lays the page out once and paints only what is left of it.
 */
export const layOut = (page: Page, {html, on, leave}: Layout): Promise<string[]> =>
  page.evaluate(`(() => {
    ${html === undefined ? '' : bring(html)}
    ${on === 'phone' ? openAll() : openAll('but menus')}
    const problems = ${on === 'phone' ? tooWideScript : '[]'}
    ${{all: '', content: contentOnly, nothing: 'document.body.style.display = "none"'}[leave]}
    return problems
  })()`)

/** What is wrong with the page that stands there: in Thai by night on a phone, in English by day on a desk. */
export async function problemsOf(page: Page, lang: 'th' | 'en'): Promise<string[]> {
  const {colorScheme} = lang === 'th' ? phone : desk
  await page.setViewportSize(phone.viewport)
  await page.emulateMedia({colorScheme})
  await page.locator(`html[data-bs-theme="${colorScheme}"]`).waitFor({state: 'attached'})
  await page.evaluate(openAll())
  const problems = await tooWide(page)
  if (lang === 'en') {
    await page.setViewportSize(desk.viewport)
    await page.evaluate(openAll('but menus'))
  }
  return [...problems, ...(await axe(page))]
}
