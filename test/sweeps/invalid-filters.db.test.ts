// No list, export or printout drops a filter whose value it cannot read. The sweep finds each page's parameters in the
// page's own links and forms.
import test from 'ava'
import {loadModuleRoutes} from '#web'
import {type Client, serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'

const accounts = ['hr-head', 'chief-auditor', 'secretary', 'centre-head', 'admin']
const invalidValue = '31/9/2570'
const downloadPattern = /\/([\w-]+\.(xlsx|csv)|print)$/

/** Parameters that select no records: paging, order, layout, and text that is searched for. */
const notFilters =
  /^(after|before|below|skip|page|sort|panel|layout|lang|as|digits|copy|q|print|report|columns|(is|date|quantity|show)\..*)$/

/** The combinations of a page and a parameter that are left out, with the reason. */
const exceptions: [RegExp, string][] = [
  [/^\/ counted$/, 'a queue that has become empty leads to all tasks'],
  [/^\/audit\/matrix-library subject$/, 'a subject without rows leads to the first subject, which the page names'],
  [/^\/indicators year$/, 'the list of one’s own indicators has no filter, but the links of its tabs have a year'],
  [/^\/recorded-later\/print /, 'the monthly sheet takes only a month'],
]
const isException = (path: string, name: string) => exceptions.some(([pattern]) => pattern.test(`${path} ${name}`))

function listParameters(path: string, html: string): string[] {
  const text = html.replaceAll('&#x3D;', '=').replaceAll('&amp;', '&')
  const links = [...text.matchAll(/href="([^"?]*)\?([^"#]*)/g)]
    .filter(([, target = '']) => target.replace(downloadPattern, '') === path)
    .flatMap(([, , query]) => [...new URLSearchParams(query).keys()])
  const fields = [...text.matchAll(/<form[^>]*>.*?<\/form>/gs)]
    .map(([form]) => form)
    .filter((form) => !/method="post"/i.test(form) && new RegExp(`action="${path}[#"]`).test(form))
    .flatMap((form) => [...form.matchAll(/<(?:input|select)[^>]* name="([^"]+)"/g)].map(([, name = '']) => name))
  return [...links, ...fields]
}

async function findParameters(client: Client, path: string, html: string) {
  const pages = [html]
  if (html.includes('panel')) pages.push((await client.get(`${path}?panel=filters`)).text)
  const names = pages.flatMap((page) => listParameters(path, page))
  // Paging by offset uses `from`, and so do the lists that take a range.
  const isOffset = (name: string) => name === 'from' && !names.includes('to')
  return [...new Set(names)].filter((name) => !notFilters.test(name) && !isOffset(name))
}

onceOf(test)(
  'a list refuses an invalid filter value or selects nothing, and its downloads refuse what it refuses',
  async (t) => {
    t.timeout(600_000)
    const deps = await createSeededTestDeps(t, exampleProvince)
    disablePermissionReplay(deps)
    const server = await serve(t, deps)
    const clients = await Array.fromAsync(accounts, (account) => signedInClient(deps, server, account))
    const routes = (await loadModuleRoutes(deps)).stack
    const listPaths = (method: string) =>
      routes.filter(({methods}) => methods.includes(method)).map(({path}) => String(path))
    const paths = listPaths('GET').filter((path) => !path.includes(':'))
    const faults: string[] = []
    const refusedDownloads = new Set<string>()
    for (const path of paths.filter((each) => !downloadPattern.test(each) && !/\/(export|new)$/.test(each)))
      for (const client of clients) {
        const page = await client.get(path)
        if (page.status !== 200) continue
        const names = await findParameters(client, path, page.text)
        const downloads = paths.filter((each) => each !== path && each.replace(downloadPattern, '') === path)
        const usual = names.length > 0 && (await client.getJson(path)).json()
        for (const name of names.filter((each) => !isException(path, each))) {
          const query = `?${new URLSearchParams({[name]: invalidValue})}`
          const answer = await client.getJson(path + query)
          if (answer.status === 200) {
            const {items} = answer.json()
            const isDropped = items ? items.length > 0 : answer.text === JSON.stringify(usual)
            if (isDropped) faults.push(`${path} drops ${name}`)
          } else if (![404, 422].includes(answer.status)) faults.push(`${path}${query} answers ${answer.status}`)
          else
            for (const download of downloads.filter(
              (each) => !each.endsWith('example.xlsx') && !isException(each, name),
            )) {
              const {status} = await client.get(download + query)
              if (status === answer.status) refusedDownloads.add(download)
              else if (status < 400 || status >= 500) faults.push(`${download} answers ${status} for ${name}`)
            }
        }
        break
      }
    t.deepEqual(faults, [])
    t.true(refusedDownloads.has('/personnel/officials/export.xlsx'))
    t.true(refusedDownloads.size > 20, [...refusedDownloads].join(' '))
  },
)
