// Checks that a page has one name in the menu, in breadcrumbs and in its title.
import type {Client} from '../app.ts'
import {unescapeTemplateHtml} from './html.ts'

const textOf = (html: string) =>
  unescapeTemplateHtml(html.replace(/<[^>]*>/g, ''))
    .replace(/\s+/g, ' ')
    .trim()

const titleOf = (html: string) => textOf(/<title>(.*?) · [^·]*<\/title>/s.exec(html)?.[1] ?? '')

/** A title may add the year that the page shows to the page's name. */
const shownYear = /^,? ?(for |fiscal year |FY |ประจำปี|ปี|งบประมาณ|พ\.ศ\.| )*\d{4}( \(\d{4}\))?$/

const isNamed = (title: string, name: string) =>
  title === name || (title.startsWith(name) && shownYear.test(title.slice(name.length)))

/** 'My record' leads to the reader's personnel file, whose title is the reader's name. */
const namedByRecord = '/personnel/officials/own'

const maskIds = (address: string) => address.replace(/[0-9A-Z]{26}/g, ':id')

/** Returns null for an official document, whose title is Thai in both languages. */
async function fetchTitle(client: Client, href: string, lang: string): Promise<string | null> {
  const url = new URL(href, client.url)
  url.searchParams.set('lang', lang)
  const {status, location, text} = await client.get(url.pathname + url.search)
  if (location) return fetchTitle(client, location, lang)
  if (text.includes('class="sheet-page"')) return null
  return status === 200 ? titleOf(text) : `status ${status}`
}

/** Collects the links of menus and breadcrumbs whose label differs from the title of the page that they open. */
export function createPageNameCheck() {
  const checked = new Set<string>()
  const titles = new Map<string, string | null>()
  const problems = new Map<string, string>()
  async function check(
    {account, client, lang}: {account: string; client: Client; lang: string},
    page: string,
    html: string,
  ) {
    const crumbs = /<nav class="crumbs".*?<\/nav>/s.exec(html)?.[0] ?? ''
    if (crumbs.includes(`href="${page}"`) || crumbs.split('aria-current').length > 2)
      problems.set(`${lang} ${page}`, 'is twice in its breadcrumbs')
    const links = [
      ...html.matchAll(/<a class="rail-link" href="([^"]*)"[^>]*>(.*?)<\/a>/gs),
      ...crumbs.matchAll(/<a href="([^"]*)">(.*?)<\/a>/gs),
    ]
    for (const [link, address = '', content = ''] of links) {
      const href = unescapeTemplateHtml(address)
      const label = textOf(content)
      // A menu entry is opened by every account, and a breadcrumb by the first account that sees it.
      const key = `${link.includes('rail-link') ? account : ''} ${lang} ${href} ${label}`
      if (checked.has(key) || href === namedByRecord) continue
      checked.add(key)
      const target = `${account} ${lang} ${href}`
      const title = titles.get(target) ?? (await fetchTitle(client, href, lang))
      titles.set(target, title)
      if (title !== null && !isNamed(title, label))
        problems.set(
          `${lang} ${page === '/' ? `menu ${href}` : `${page} to ${maskIds(href)}`}`,
          `'${label}' opens '${title}' (${account})`,
        )
    }
  }
  return {check, listProblems: () => [...problems].map(([where, what]) => `${where}: ${what}`)}
}
