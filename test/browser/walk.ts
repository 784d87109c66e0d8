// Every page one can come to by following links from the first.
import type {APIRequestContext} from 'playwright-core'
import {doorsOf, routesBehind} from '../../src/platform/http/doors.ts'
import {publicRoutesOf, routesOf} from '../../src/platform/http/slice-routes.ts'
import type {Parts} from '../../src/platform/slice.ts'
import {meant} from '../support/html.ts'

/** `pattern` is the route that answers, with `?` where something is asked for in the address. */
export type Place = {address: string; pattern: string; status: number; html: string}

/** Which route answers an address: pages of one route differ by their record alone. */
async function routeFinder(parts: Parts): Promise<(path: string) => string> {
  const router = publicRoutesOf(parts)
  router.stack.push(...(await routesOf(parts)).stack)
  for (const door of doorsOf(parts)) router.stack.push(...(await routesBehind(door, parts)).stack)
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
export async function* walk(as: APIRequestContext, parts: Parts, lang: string): AsyncGenerator<Place> {
  const routeOf = await routeFinder(parts)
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
