// Checks that all unfinished work appears on the Today page or a list of a current post holder, with a working link.
import {unescapeTemplateHtml} from '../../../support/pages/html.ts'
import type {SimulatedStaffPosition} from '../model/records.ts'
import {extractComparableText, type SimulatedOffice} from '../office.ts'
import {defineSimulationCheck} from './check.ts'

/** Returns the links in a page's HTML. The JSON is not used, because it may contain data that no template shows. */
async function linksOn(office: SimulatedOffice, post: SimulatedStaffPosition, path: string): Promise<string[]> {
  const {text} = await (await office.client(post)).get(path)
  const main = text.slice(text.indexOf('<main'), text.indexOf('</main>'))
  return [...main.matchAll(/<a [^>]*href="(\/[^"]*)"/g)].map(([, href = '']) => unescapeTemplateHtml(href))
}

export const unfinishedWorkVisibilityCheck = defineSimulationCheck({
  name: '2 open matters',
  compares: ['matters in sight', 'matters opened', 'links of Today'],
  begin(office, compare) {
    const followed = new Set<string>()
    return async () => {
      const {holders, matters} = office.model
      // Each home page link is checked only once per user. Reset this on 1 October, so that every link is checked again
      // in the new fiscal year.
      if (office.today.endsWith('10-01')) followed.clear()
      const pages = new Map<string, Promise<string[]>>()
      const links = (post: SimulatedStaffPosition, path: string) =>
        pages.getOrInsertComputed(`${post} ${path}`, () => linksOn(office, post, path))
      for (const [post, {name}] of holders)
        for (const href of await links(post, '/')) {
          if (followed.has(name + href)) continue
          followed.add(name + href)
          const client = await office.client(post)
          const first = await client.get(href)
          // The link to a rule's result redirects to its form.
          const {status} = href.endsWith('open=form') && first.location ? await client.get(first.location) : first
          compare('links of Today', `${post} ${href}`, status, 200)
        }
      for (const [href, {title, list = '/', owners}] of matters)
        for (const post of owners()) {
          const linkOn = async (path: string) => (await links(post, path)).find((each) => each.startsWith(href))
          const link = (await linkOn('/')) ?? (await linkOn(list))
          compare('matters in sight', `${href} for ${post} at ${list}`, link !== undefined, true)
          if (!link) continue
          const isInText = (await office.text(post, link)).includes(extractComparableText(title))
          // A form names its record in the breadcrumbs.
          const isNamed = isInText || JSON.stringify((await office.read(post, link)).crumbs ?? []).includes(title)
          compare('matters opened', `${link} shows ${title}`, isNamed, true)
        }
    }
  },
})
