// Crawls every page that can be reached by following links from the home page.
import type {APIRequestContext} from 'playwright-core'
import type {Deps} from '#core'
import {buildPublicRouter, listPortals, loadModuleRoutes, loadPortalRoutes} from '#web'
import {unescapeTemplateHtml} from '../support/pages/html.ts'

/** A crawled page. `pattern` is the matching route, with `?` appended if the URL has a query string. */
export type CrawledPage = {address: string; pattern: string; status: number; html: string}

/**
 * Builds a function that returns the route pattern of a path. Pages of one route differ only in the record that they
 * show.
 */
async function routeFinder(deps: Deps): Promise<(path: string) => string> {
  const router = buildPublicRouter(deps)
  router.stack.push(...(await loadModuleRoutes(deps)).stack)
  for (const portal of listPortals(deps)) router.stack.push(...(await loadPortalRoutes(portal, deps)).stack)
  return (path) => String(router.match(path, 'GET').pathAndMethod[0]?.path ?? `nowhere: ${path}`)
}

/** Lists the page's internal links, except downloads and assets. */
const linksOf = (html: string): string[] =>
  [...html.matchAll(/<a(?=\s)((?:\s+[^\s=>]+(?:="[^"]*")?)*)\s*>/g)]
    .filter(([, attributes = '']) => !/\sdownload/.test(attributes))
    .map(([, attributes = '']) => unescapeTemplateHtml(/\shref="([^"]*)"/.exec(attributes)?.[1] ?? ''))
    .filter((href) => /^\/(?!\/|assets\/)/.test(href))

/**
 * Crawls breadth-first from '/' in one language. For each route it yields the first page without a query string and the
 * first page with one. Pages are fetched without rendering, which would take a hundred times longer.
 */
export async function* crawlPages(as: APIRequestContext, deps: Deps, lang: string): AsyncGenerator<CrawledPage> {
  const routeOf = await routeFinder(deps)
  const seen = new Set<string>()
  // The queue is a set, because every page repeats the menu's links and finding a link's route is slow.
  const ahead = new Set(['/'])
  for (const href of ahead) {
    const {pathname, searchParams} = new URL(href, 'http://here')
    searchParams.delete('lang')
    const pattern = routeOf(pathname) + (searchParams.size > 0 ? '?' : '')
    if (seen.has(pattern)) continue
    seen.add(pattern)
    searchParams.set('lang', lang)
    const address = `${pathname}?${searchParams}`
    const answer = await as.get(address, {headers: {accept: 'text/html'}})
    if (!answer.headers()['content-type']?.startsWith('text/html')) continue
    const html = await answer.text()
    for (const link of linksOf(html)) ahead.add(link)
    yield {address, pattern, status: answer.status(), html}
  }
}
