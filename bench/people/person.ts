// One person at a browser: begins on the first page, follows links at random, and now and then saves a form.
import {Agent, type IncomingMessage, request} from 'node:http'
import {buffer} from 'node:stream/consumers'
import {setTimeout as pause} from 'node:timers/promises'
import {gunzipSync} from 'node:zlib'
import {newId} from '#lib'
import type {SimulatedUser} from './office.ts'

/** One measured page request. `status` is 0 if there was no response; `at` is the time at which the request started. */
export type TimedPageRequest = {page: string; status: number; ms: number; at: number}

const arrivalMs = 10_000
const thinkingMs = 10_000
const timeoutMs = 45_000
const shareOfForms = 1 / 20

/**
 * The form that simulated users submit: a correction request, which every official may send and which creates a task
 * for HR.
 */
const form = '/personnel/officials/{official}/correction-requests/file'

/**
 * Extracts a page's links, except those to files, the language switch and the help, which would make the load
 * unrealistically light.
 */
export const extractPageLinks = (html: string): string[] =>
  [...html.matchAll(/<a [^>]*?href="(\/[^"]*)"/g)]
    .map(([, href = '']) => href.replaceAll('&amp;', '&').replaceAll('&#x3D;', '=').replace(/#.*/, ''))
    .filter((href) => !/^[^?]*\.\w+(\?|$)|^\/files\/|^\/help\b|[?&]lang=/.test(href))

/**
 * Creates a seeded random number generator (Lehmer's algorithm), which returns the same sequence of numbers between 0
 * and 1 in every run.
 */
function randomFrom(seed: number): () => number {
  let state = ((seed + 1) * 2_654_435_761) % 2_147_483_647
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
}

export const toPagePattern = (path: string): string =>
  path
    .replace(/\?.*/, '')
    .replace(/[0-9A-Z]{26}/g, ':id')
    .replace(/(\/rules\/)[^/]+/, '$1:rule')

export function createSimulatedBrowser(origin: string, person: SimulatedUser) {
  const agent = new Agent({keepAlive: true, timeout: timeoutMs})

  /** Sends one request. `flash` holds the cookies that a redirect has set for its target page. */
  function send(path: string, body?: string, flash: string[] = []): Promise<IncomingMessage> {
    const cookie = [person.cookie, ...flash.map((each) => each.split(';')[0])].join('; ')
    const headers = {cookie, origin, accept: 'text/html', 'accept-encoding': 'gzip'}
    const form = {method: 'POST', headers: {...headers, 'content-type': 'application/x-www-form-urlencoded'}}
    const options = {agent, headers, signal: AbortSignal.timeout(timeoutMs), ...(body && form)}
    return new Promise((resolve, reject) =>
      request(new URL(path, origin), options, resolve).on('error', reject).end(body),
    )
  }

  /** Performs one step and measures the time until the final page has arrived, including redirects. */
  async function click(step: string): Promise<TimedPageRequest & {html(): string}> {
    const path = step.replaceAll('{official}', person.officialId).replaceAll('{account}', person.accountId)
    const fields = {submission: newId(), request: 'โปรดแก้ไขหมายเลขโทรศัพท์ในทะเบียนประวัติ'}
    const at = performance.now()
    const ended = (status: number) => ({page: toPagePattern(path), status, ms: performance.now() - at, at})
    try {
      let answer = await send(path, step === form ? String(new URLSearchParams(fields)) : undefined)
      while (answer.headers.location) {
        await buffer(answer)
        answer = await send(answer.headers.location, undefined, answer.headers['set-cookie'])
      }
      const bytes = await buffer(answer)
      const html = () => String(answer.headers['content-encoding'] ? gunzipSync(bytes) : bytes)
      return {...ended(answer.statusCode ?? 0), html}
    } catch {
      return {...ended(0), html: () => ''}
    }
  }
  return {click, [Symbol.dispose]: () => agent.destroy()}
}

/**
 * Plans the URLs that a user will open by following random links. The plan also works for other users with the same
 * roles. No form is submitted during planning.
 */
export async function planClickSequence(
  origin: string,
  person: SimulatedUser,
  seed: number,
  length: number,
): Promise<string[]> {
  const random = randomFrom(seed)
  using browser = createSimulatedBrowser(origin, person)
  const walk: string[] = []
  for (let path = '/'; walk.length < length;) {
    const links = extractPageLinks((await browser.click(path)).html())
    walk.push(path.replaceAll(person.officialId, '{official}').replaceAll(person.accountId, '{account}'))
    if (random() < shareOfForms) walk.push(form)
    path = links[Math.floor(random() * links.length)] ?? '/'
  }
  return walk
}

/**
 * Replays a planned sequence of URLs for `forMs`. Clicks are scheduled independently of response times, so a slow
 * version gets the same load as a fast one.
 */
export async function replayClickSequence(
  origin: string,
  person: SimulatedUser,
  walk: string[],
  seed: number,
  forMs: number,
): Promise<TimedPageRequest[]> {
  const random = randomFrom(seed + 100_000)
  using browser = createSimulatedBrowser(origin, person)
  const begun = performance.now()
  const clicks: TimedPageRequest[] = []
  for (let due = random() * arrivalMs; due < forMs; due += random() * 2 * thinkingMs) {
    await pause(Math.max(0, begun + due - performance.now()))
    const {html: _, ...click} = await browser.click(walk[clicks.length % walk.length] ?? '/')
    clicks.push(click)
  }
  return clicks
}
