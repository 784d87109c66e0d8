// A list's printout and export follow the filters of its page. The sweep finds the filters in the page's own links and
// forms.
import test from 'ava'
import {loadModuleRoutes} from '#web'
import {type Client, serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {downloadWorkbookAsCsv} from '../support/modules/integrity/traces.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'

const accounts = ['hr-head', 'chief-auditor', 'secretary', 'centre-head', 'admin']
const downloadPattern = /\/(export\.(xlsx|csv)|print)$/
/** A month's sheet for signature, a year's plan and the record of processing are documents, and not printouts of a list. */
const documents = ['/recorded-later/print', '/damrongtham/mobile/print', '/duties/privacy/activities/print']
const notFilters = /^(after|before|below|skip|page|sort|order|countBy|panel|measure|print|chart|report|lang)$/

const decode = (html: string) => html.replaceAll('&#x3D;', '=').replaceAll('&amp;', '&')
const listLinks = (html: string) => [...decode(html).matchAll(/href="([^"#]*)/g)].map(([, href = '']) => href)

/** Finds one value for each filter of a list. */
async function findFilters(client: Client, path: string, html: string) {
  const filters = new Map<string, string>()
  const pages = [html]
  if (html.includes('panel')) {
    pages.push((await client.get(`${path}?panel=filters`)).text)
    const counted = listLinks((await client.get(`${path}?panel=count`)).text).find((href) => href.includes('countBy='))
    if (counted) pages.push((await client.get(counted)).text)
  }
  const text = pages.join()
  for (const href of listLinks(text).filter((each) => each.startsWith(`${path}?`)))
    for (const [name, value] of new URLSearchParams(href.slice(path.length))) filters.set(name, value)
  for (const [, name = '', options = ''] of text.matchAll(/<select[^>]* name="([^"]+)"(.*?)<\/select>/gs))
    filters.getOrInsert(name, /value="([^"]+)"/.exec(options)?.[1] ?? '')
  for (const [, name = ''] of text.matchAll(/name="(from\.[^"]+)"/g)) filters.set(name, '2028-01-01')
  if (text.includes('name="q"')) filters.set('q', 'สม')
  return [...filters].filter(([name, value]) => value && !notFilters.test(name))
}

/** Returns the number of rows of a list, or null if the page has no list. */
async function countRows(client: Client, address: string): Promise<number | null> {
  const answer = await client.getJson(address)
  const page = answer.status === 200 ? answer.json() : null
  if (!Array.isArray(page?.items) || page.summary) return null
  return typeof page.total === 'number' ? page.total : page.items.length
}

onceOf(test)('a filter that changes the rows of a list changes its printout and its export too', async (t) => {
  t.timeout(600_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const server = await serve(t, deps)
  const clients = await Array.fromAsync(accounts, (account) => signedInClient(deps, server, account))
  const paths = (await loadModuleRoutes(deps)).stack
    .flatMap(({methods, path}) => (methods.includes('GET') ? String(path) : []))
    .filter((path) => !path.includes(':'))
  const lists = new Set(
    paths.filter((each) => downloadPattern.test(each)).map((each) => each.replace(downloadPattern, '')),
  )
  const faults: string[] = []
  const checked = new Set<string>()
  for (const path of lists)
    for (const client of clients) {
      const all = await countRows(client, path)
      if (!all) continue
      const findDownloads = (html: string) =>
        new Map(
          listLinks(html)
            .map((href) => [href.split('?')[0] ?? '', href] as const)
            .filter(
              ([target]) => ![path, ...documents].includes(target) && target.replace(downloadPattern, '') === path,
            ),
        )
      const read = async (href: string) =>
        (await (href.includes('.xlsx') ? downloadWorkbookAsCsv(client, href) : client.get(href))).text
      const html = (await client.get(path)).text
      const unfiltered = new Map<string, string>()
      for (const [target, href] of findDownloads(html)) unfiltered.set(target, await read(href))
      for (const filter of await findFilters(client, path, html)) {
        const address = `${path}?${new URLSearchParams([filter])}`
        const count = await countRows(client, address)
        if (count === null || count === all) continue
        for (const [target, href] of findDownloads((await client.get(address)).text)) {
          checked.add(target)
          const isDropped = !href.includes('?') || (await read(href)) === unfiltered.get(target)
          if (isDropped) faults.push(`${href} ignores ${filter.join('=')}`)
        }
      }
      break
    }
  t.deepEqual(faults, [])
  t.true(checked.has('/personnel/officials/retirements/export.xlsx'))
  t.true(checked.size > 20, [...checked].join(' '))
})
