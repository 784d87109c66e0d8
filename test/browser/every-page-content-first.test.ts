// Every list and record shows its content on the first screen, and a record is short until something is unfolded.
import test from 'ava'
import {translator} from '#core'
import {demoPeople} from '#example/people.ts'
import {measurePage, officeScreen, smallPhoneScreen} from './content-first.ts'
import {longRecordExceptions, lowContentExceptions} from './content-first-exceptions.ts'
import {setUpBrowserApp} from './support.ts'
import {type CrawledPage, type CrawledRoute, crawlPages} from './walk.ts'

const house = setUpBrowserApp()

const maxScreens = 3

/** The records of a route that are fetched. The one with the most markup is measured. */
const recordsPerRoute = 12

const isRecordRoute = (path: string) => /\/:\w+$/.test(path)

/** Forms, printed documents and the help are not lists or records. */
function maxPagesOf({path, isForm, hasQuery}: CrawledRoute): number {
  const isFormOnly = isForm && !isRecordRoute(path) && path.includes(':')
  if (isFormOnly || /\/(new|print)$|\.\w+$|^\/(help|files|sign-in)\b/.test(path)) return 0
  return isRecordRoute(path) && !hasQuery ? recordsPerRoute : 1
}

/** A reader reaches a later page of rows by unfolding the first one, so it opens unfolded. */
const isLaterPage = (address: string) => /[?&](after|from|skip)=\d+(&|$)/.test(address)

/** Every fetched agenda item is measured, because its page depends on whether it has a proposal, a text or papers. */
const sampleKeyOf = ({pattern, address}: CrawledPage) => (pattern === '/meetings/:id/items/:item' ? address : pattern)

/** The warnings of a pending request must be read before its text, however long they are. */
const warnsSigner = (html: string) => html.includes(translator('th')('decision.warnings.title'))

const mainOf = (html: string) => html.slice(html.indexOf('<main'))

/** The contents that have been measured for an earlier account. */
const measured = new Set<string>()

for (const {account} of demoPeople)
  test.serial(`every list and record that ${account} can reach shows its content first`, async (t) => {
    const {as, deps} = house()
    const [desk, phone] = [await as(account, officeScreen), await as(account, smallPhoneScreen)]
    const longest = new Map<string, CrawledPage>()
    for await (const page of crawlPages(desk.request, deps, 'th', maxPagesOf))
      if (
        page.status === 200 &&
        !isLaterPage(page.address) &&
        page.html.length > (longest.get(sampleKeyOf(page))?.html.length ?? 0)
      )
        longest.set(sampleKeyOf(page), page)
    await Promise.all([desk.goto('/account'), phone.goto('/account')])
    const problems: string[] = []
    for (const page of longest.values()) {
      const {pattern, address, html, isForm} = page
      if (!html.includes('<main class="content"') || measured.has(mainOf(html))) continue
      measured.add(mainOf(html))
      const route = pattern.replace('?', '')
      const [onDesk, onPhone] = await Promise.all([measurePage(desk, page), measurePage(phone, page)])
      if (isRecordRoute(route) && !isForm && onDesk.screens > maxScreens && !(route in longRecordExceptions))
        problems.push(`${route} is ${onDesk.screens.toFixed(1)} screens long: ${address}`)
      if (!onPhone.isTextFirst) problems.push(`${route} has something between its title and its text: ${address}`)
      for (const [screen, {hasContentOnFirstScreen, contentTop}] of Object.entries({desk: onDesk, phone: onPhone}))
        if (
          !hasContentOnFirstScreen &&
          !warnsSigner(html) &&
          !(route in lowContentExceptions || pattern in lowContentExceptions)
        )
          problems.push(`${route} begins at ${contentTop} pixels on the ${screen}: ${address}`)
    }
    await Promise.all([desk.close(), phone.close()])
    t.true(longest.size > 3, 'the crawl went past the first page')
    for (const problem of problems) t.log(problem)
    t.is(problems.length, 0)
  })
