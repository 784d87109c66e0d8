import test from 'ava'
import {listHtmlValidationErrors, markFirstOfEachNewElementType} from '../support/pages/html.ts'
import {findAxeViolations} from './checks.ts'
import {desktopScreen, phoneScreen, renderAndFindOverflow} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {crawlPages} from './walk.ts'

/**
 * Returns an element's tag with its `data-` attributes, or an empty array if it has none. These attributes mark
 * elements that scripts initialise, so their page must be tested with a real page load. `data-label` is ignored,
 * because only the stylesheet uses it.
 */
function scriptedElementOf(kind: string): string[] {
  const [tag, ...marks] = kind.split(' < ')[0]?.split(' ') ?? []
  const values = marks.filter((mark) => mark.startsWith('data-') && mark !== 'data-label')
  return values.length > 0 ? [[tag, ...values].join(' ')] : []
}

/**
 * Defines one test per account, which crawls every page that the account can reach. A page is checked for the first
 * account that reaches it, and again only if it has markup not seen before. The two languages together cover every page
 * in dark mode on a phone and in light mode on a desktop. Overflow on a phone is checked in both languages.
 */
export function defineEveryPageTests(lang: 'th' | 'en'): void {
  const house = setUpBrowserApp()
  const opened = new Set<string>()
  const seen = new Set<string>()
  const scripted = new Set<string>()
  // The governor's account is crawled in Thai only. It adds only official documents, which are the same in both
  // interface languages.
  const accounts = [
    'admin',
    'hr-head',
    'chief-auditor',
    ...(lang === 'th' ? ['governor', 'centre-head', 'district-contact'] : []),
    'official',
  ]
  for (const account of accounts)
    test.serial(`every page that ${account} can come to is sound`, async (t) => {
      const {as, deps} = house()
      const narrow = await as(account, phoneScreen)
      const looked = lang === 'th' ? narrow : await as(account, desktopScreen)
      const problems: string[] = []
      const patterns: string[] = []
      for await (const {address: path, pattern, status, html} of crawlPages(narrow.request, deps, lang)) {
        patterns.push(pattern)
        const isFirst = patterns.length === 1
        const {kinds, marked} = markFirstOfEachNewElementType(html, seen)
        const hasNew = kinds.length > 0
        if (!isFirst && !hasNew && opened.has(pattern)) continue
        opened.add(pattern)
        // Loading a page for real and running axe on it is four times slower than injecting its HTML. A real load is
        // therefore used only if the page has a kind of scripted element that has not been tested yet.
        const known = scripted.size
        for (const element of kinds.flatMap(scriptedElementOf)) scripted.add(element)
        const isWhole = isFirst || scripted.size > known
        const brought = isWhole ? undefined : marked
        const forAxe = hasNew ? (isFirst ? 'all' : 'content') : 'nothing'

        const found = status === 200 ? [] : [`answers ${status}`]
        if (isWhole) await narrow.goto(path)
        found.push(
          ...(await renderAndFindOverflow(narrow, {
            html: brought,
            on: 'phone',
            leave: looked === narrow ? forAxe : 'nothing',
          })),
        )
        // The markup is the same in both languages, so it is validated only in Thai.
        if (lang === 'th') found.push(...(await listHtmlValidationErrors(html)))
        if (looked !== narrow && (isFirst || hasNew)) {
          if (isWhole) await looked.goto(path)
          await renderAndFindOverflow(looked, {html: brought, on: 'desk', leave: forAxe})
        }
        if (hasNew) found.push(...(await findAxeViolations(looked, isWhole ? undefined : '[data-new]')))
        problems.push(...found.map((problem) => `${path} (${pattern}): ${problem}`))
      }
      t.log(`${patterns.length} pages: ${patterns.join(', ')}`)
      t.true(patterns.length > 15, 'the walk went past the sign-in page and followed links')
      t.deepEqual(problems, [])
    })
}
