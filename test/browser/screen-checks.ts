// Layout and accessibility checks on phone and desktop screens, in light and dark mode.
import type {Page} from 'playwright-core'
import {findAxeViolations, findHorizontalOverflow, horizontalOverflowScript} from './checks.ts'

export const phoneScreen = {viewport: {width: 375, height: 760}, colorScheme: 'dark'} as const
export const desktopScreen = {viewport: {width: 1280, height: 800}, colorScheme: 'light'} as const

/**
 * Builds a script that replaces the current page's body with the body of `html`, which is ten times faster than
 * navigating. It then fires htmx's swap event, so that the page's scripts initialise the new content.
 */
export const replaceBodyScript = (html: string) => `{
    const {body} = new DOMParser().parseFromString(${JSON.stringify(html)}, 'text/html')
    document.body.replaceWith(document.adoptNode(body))
    document.dispatchEvent(new Event('htmx:after:swap'))
  }`

const menus = 'details.menu, details.list-filters, details.confirm'

/**
 * Builds a script that expands every `details` element and shows all tab panels. Pass 'but menus' on a desktop, where
 * open menus would cover the page.
 */
const openAll = (which?: 'but menus') =>
  `for (const each of document.querySelectorAll('details')) each.open = ${which ? `!each.matches('${menus}')` : true};
  for (const each of document.querySelectorAll('.tab-panel')) each.style.display = 'grid';`

/**
 * A script that speeds up the checks by removing the navigation, and all but the first three of any similar sibling
 * elements.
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
 * Renders `html`, or the current page, with all collapsed sections open. For a phone screen, returns any horizontal
 * overflow found. `leave` says what stays on the page for later checks: everything, only the content, or nothing. It
 * all runs as one script, so that the browser computes the layout only once.
 */
export const renderAndFindOverflow = (page: Page, {html, on, leave}: Layout): Promise<string[]> =>
  page.evaluate(`(() => {
    ${html === undefined ? '' : replaceBodyScript(html)}
    ${on === 'phone' ? openAll() : openAll('but menus')}
    const problems = ${on === 'phone' ? horizontalOverflowScript : '[]'}
    ${{all: '', content: contentOnly, nothing: 'document.body.style.display = "none"'}[leave]}
    return problems
  })()`)

/**
 * Lists the current page's overflow and accessibility problems. 'th' checks dark mode on a phone, and 'en' checks light
 * mode on a desktop.
 */
export async function findPageProblems(page: Page, lang: 'th' | 'en'): Promise<string[]> {
  const {colorScheme} = lang === 'th' ? phoneScreen : desktopScreen
  await page.setViewportSize(phoneScreen.viewport)
  await page.emulateMedia({colorScheme})
  await page.locator(`html[data-bs-theme="${colorScheme}"]`).waitFor({state: 'attached'})
  await page.evaluate(openAll())
  const problems = await findHorizontalOverflow(page)
  if (lang === 'en') {
    await page.setViewportSize(desktopScreen.viewport)
    await page.evaluate(openAll('but menus'))
  }
  return [...problems, ...(await findAxeViolations(page))]
}
