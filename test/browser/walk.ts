// Every page one can come to by following links from the first.
import type {APIRequestContext} from 'playwright-core'
import type {Deps} from '#core'
import {portalsOf, publicRoutesOf, routesBehind, routesOf} from '#web'
import {meant} from '../support/html.ts'

/** `pattern` is the route that answers, with `?` where something is asked for in the address. */
export type Place = {address: string; pattern: string; status: number; html: string}

/** Which route answers an address: pages of one route differ by their record alone. */
async function routeFinder(deps: Deps): Promise<(path: string) => string> {
  const router = publicRoutesOf(deps)
  router.stack.push(...(await routesOf(deps)).stack)
  for (const portal of portalsOf(deps)) router.stack.push(...(await routesBehind(portal, deps)).stack)
  return (path) => String(router.match(path, 'GET').pathAndMethod[0]?.path ?? `nowhere: ${path}`)
}

/** Where the page's links lead within the application, without what is only downloaded. */
const linksOf = (html: string): string[] =>
  [...html.matchAll(/<a(?=\s)((?:\s+[^\s=>]+(?:="[^"]*")?)*)\s*>/g)]
    .filter(([, attributes = '']) => !/\sdownload/.test(attributes))
    .map(([, attributes = '']) => meant(/\shref="([^"]*)"/.exec(attributes)?.[1] ?? ''))
    .filter((href) => /^\/(?!\/|assets\/)/.test(href))

/**
 * Walks from '/', breadth first, in a language: the first page of each route, and the first that answers a question. What
 * stands in a page is read without a browser, which takes a hundred times longer.
 */
export async function* walk(as: APIRequestContext, deps: Deps, lang: string): AsyncGenerator<Place> {
  const routeOf = await routeFinder(deps)
  const seen = new Set<string>()
  // a set, because every page repeats the links of the menu and finding a link's route is slow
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
