// Crawls the English example once as every account. The tests in this file share the results.
import test, {type ExecutionContext} from 'ava'
import {demoPeople} from '#example/people.ts'
import {type CrawledRoute, crawlPages, type PageFetcher} from '../browser/walk.ts'
import {type Client, serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {findBuddhistYears, findYearFieldsWithoutEra} from '../support/pages/buddhist-years.ts'
import {unescapeTemplateHtml} from '../support/pages/html.ts'
import {createPageNameCheck} from '../support/pages/page-names.ts'
import {listThaiInWorkbook, listThaiOnPage} from '../support/pages/thai-remains.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'

const fetcherOf = (client: Client): PageFetcher => ({
  async get(address) {
    const {status, headers, text} = await client.get(address)
    return {status: () => status, headers: () => Object.fromEntries(headers), text: async () => text}
  },
})

async function crawl(t: ExecutionContext) {
  t.timeout(1_800_000)
  const deps = await createSeededTestDeps(t, exampleProvince, {demoLang: 'en'})
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const names = createPageNameCheck()
  const thai: string[] = []
  const years = new Map<string, string>()
  const visits = new Map<string, number>()
  const workbooks = new Set<string>()
  /** Every account opens Today. Other routes are opened a few times in all, because records and roles differ. */
  function maxPagesOf({path, isForm, hasQuery}: CrawledRoute): number {
    if (/\.\w+$|^\/files\//.test(path)) return 0
    const maxVisits = isForm || hasQuery || path.startsWith('/help') ? 1 : path.includes(':') ? 4 : 3
    return path === '/' || (visits.get(path + (hasQuery ? '?' : '')) ?? 0) < maxVisits ? 1 + Number(maxVisits === 4) : 0
  }
  for (const {account} of demoPeople) {
    const client = await signedInClient(deps, nobody, account)
    for await (const {address, pattern, status, html} of crawlPages(fetcherOf(client), deps, 'en', maxPagesOf)) {
      if (status >= 500) thai.push(`${address}: status ${status}`)
      thai.push(...listThaiOnPage(pattern, html))
      if (!html.includes('class="sheet-page'))
        for (const text of [...findBuddhistYears(html), ...findYearFieldsWithoutEra(html)])
          years.set(`${pattern}: ${text}`, address)
      await names.check({account, client, lang: 'en'}, pattern, html)
      if (pattern === '/' || !visits.has(pattern)) {
        const {text} = await client.get(address.replace('lang=en', 'lang=th'))
        await names.check({account, client, lang: 'th'}, pattern, text)
      }
      visits.set(pattern, (visits.get(pattern) ?? 0) + 1)
      for (const [, href = '', path = ''] of html.matchAll(/href="((\/[^"?]*\.xlsx)[^"]*)"/g)) {
        const route = path.replace(/[0-9A-Z]{26}|\d{4}/g, ':id')
        if (!workbooks.has(route)) thai.push(...(await listThaiInWorkbook(client, route, unescapeTemplateHtml(href))))
        workbooks.add(route)
      }
    }
  }
  return {thai: [...new Set(thai)], years, names: names.listProblems(), routes: visits.size, workbooks: workbooks.size}
}

let crawled: ReturnType<typeof crawl> | undefined

test.serial('English pages and exports show no Thai that Mukda wrote itself', async (t) => {
  crawled ??= crawl(t)
  const {thai, routes, workbooks} = await crawled
  t.true(routes > 400 && workbooks > 20, `${routes} routes, ${workbooks} workbooks`)
  t.is(thai.join('\n'), '')
})

test.serial('English pages show no Buddhist Era date or bare year, and a field for a year names its era', async (t) => {
  crawled ??= crawl(t)
  const {years} = await crawled
  t.is([...years].map(([problem, address]) => `${problem} (${address})`).join('\n'), '')
})

test.serial('every menu entry and breadcrumb has the title of the page that it opens, in both languages', async (t) => {
  crawled ??= crawl(t)
  t.is((await crawled).names.join('\n'), '')
})
