// Crawls every page that can be reached by following links from the home page.
import type {Deps} from '#core'
import {buildPublicRouter, listPortals, loadModuleRoutes, loadPortalRoutes} from '#web'
import {unescapeTemplateHtml} from '../support/pages/html.ts'

/** A crawled page. `pattern` is the matching route, with `?` appended if the URL has a query string. */
export type CrawledPage = {address: string; pattern: string; isForm: boolean; status: number; html: string}

/** A page's route. Pages of one route differ only in the record that they show. A form also accepts POST requests. */
export type CrawledRoute = {path: string; isForm: boolean; hasQuery: boolean}

/** The part of Playwright's request context that the crawl uses, so that a test without a browser can crawl too. */
export type PageFetcher = {
  get(
    address: string,
    options: {headers: Record<string, string>},
  ): Promise<{status(): number; headers(): Record<string, string>; text(): Promise<string>}>
}

/** Builds a function that returns the route of a path. */
async function routeFinder(deps: Deps): Promise<(path: string) => Omit<CrawledRoute, 'hasQuery'>> {
  const router = buildPublicRouter(deps)
  router.stack.push(...(await loadModuleRoutes(deps)).stack)
  for (const portal of listPortals(deps)) router.stack.push(...(await loadPortalRoutes(portal, deps)).stack)
  return (path) => ({
    path: String(router.match(path, 'GET').pathAndMethod[0]?.path ?? `nowhere: ${path}`),
    isForm: router.match(path, 'POST').route,
  })
}

/** Lists the page's internal links, except downloads and assets. */
const linksOf = (html: string): string[] =>
  [...html.matchAll(/<a(?=\s)((?:\s+[^\s=>]+(?:="[^"]*")?)*)\s*>/g)]
    .filter(([, attributes = '']) => !/\sdownload/.test(attributes))
    .map(([, attributes = '']) => unescapeTemplateHtml(/\shref="([^"]*)"/.exec(attributes)?.[1] ?? ''))
    .filter((href) => /^\/(?!\/|assets\/)/.test(href))

/**
 * Crawls breadth-first from '/' in one language. For each route it yields the first pages without a query string and the
 * first pages with one, as many as `maxPagesOf` says. Pages are fetched without rendering, which would take a hundred
 * times longer.
 */
export async function* crawlPages(
  as: PageFetcher,
  deps: Deps,
  lang: string,
  maxPagesOf: (route: CrawledRoute) => number = () => 1,
): AsyncGenerator<CrawledPage> {
  const routeOf = await routeFinder(deps)
  const counts = new Map<string, number>()
  const seen = new Set<string>()
  // The queue is a set, because every page repeats the menu's links and finding a link's route is slow.
  const ahead = new Set(['/'])
  for (const href of ahead) {
    const {pathname, searchParams} = new URL(href, 'http://here')
    searchParams.delete('lang')
    const route = {...routeOf(pathname), hasQuery: searchParams.size > 0}
    const pattern = route.path + (route.hasQuery ? '?' : '')
    const count = counts.get(pattern) ?? 0
    searchParams.set('lang', lang)
    const address = `${pathname}?${searchParams}`
    if (seen.has(address) || count >= maxPagesOf(route)) continue
    seen.add(address)
    counts.set(pattern, count + 1)
    const answer = await as.get(address, {headers: {accept: 'text/html'}})
    if (!answer.headers()['content-type']?.startsWith('text/html')) continue
    const html = await answer.text()
    for (const link of linksOf(html)) ahead.add(link)
    yield {address, pattern, isForm: route.isForm, status: answer.status(), html}
  }
}
