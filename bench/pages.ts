// Opens the pages of the example province that stand in everybody's menu, and the lists and forms these lead to. Names
// each that one person waits more than 50 ms for once it has been opened before.
import {demoPeople} from '#example/people.ts'
import {serve} from '../test/support/app.ts'
import {exampleProvince, seeded} from '../test/support/example.ts'
import {signedIn} from '../test/support/people.ts'
import {median, report} from './ratio.ts'

const limit = 50
const times = 5
const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close)} as unknown as Parameters<typeof serve>[0]

/** Addresses on a page, without those of single records and of files. */
const linksOn = (html: string, kind = ''): string[] =>
  [...html.matchAll(new RegExp(`<a ${kind}[^>]*?href="(/[^"?#.]*)"`, 'g'))]
    .map(([, href]) => href ?? '')
    .filter((href) => !/[0-9A-Z]{26}|\d{4}$/.test(href))

const deps = await seeded(t, exampleProvince)
const nobody = await serve(t, deps)
const slowest = new Map<string, {ms: number; account: string}>()
for (const {account} of demoPeople) {
  const client = await signedIn(deps, nobody, account)
  const menu = linksOn((await client.get('/')).text, 'class="rail-link')
  const pages = new Set(menu)
  for (const page of menu) for (const href of linksOn((await client.get(page)).text)) pages.add(href)
  for (const page of pages) {
    if ((await client.get(page)).status !== 200) continue
    const taken: number[] = []
    for (let time = 0; time < times; time++) {
      const before = performance.now()
      await client.get(page)
      taken.push(performance.now() - before)
    }
    const ms = median(taken)
    if (ms > (slowest.get(page)?.ms ?? 0)) slowest.set(page, {ms, account})
  }
}
for (const close of closing.reverse()) await close()

const inOrder = [...slowest].sort(([, left], [, right]) => right.ms - left.ms)
const slow = inOrder.filter(([, {ms}]) => ms > limit)
for (const [page, {ms, account}] of slow.length > 0 ? slow : inOrder.slice(0, 1))
  report({name: `ms for ${page}`, ratio: ms, limit, atLeast: false, detail: `${account}; ${slowest.size} pages opened`})
