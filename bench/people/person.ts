// One person at a browser: begins on the first page, follows links at random, and now and then saves a form.
import {Agent, type IncomingMessage, request} from 'node:http'
import {buffer} from 'node:stream/consumers'
import {setTimeout as pause} from 'node:timers/promises'
import {gunzipSync} from 'node:zlib'
import {newId} from '#lib'
import type {Person} from './office.ts'

/** `status` is 0 when no answer came. `at` is when it was asked for. */
export type Click = {like: string; method: string; path: string; status: number; ms: number; at: number}

const arrivalMs = 10_000
const thinkingMs = 10_000
const patienceMs = 45_000
const shareOfForms = 1 / 20

/** Links to pages: not to files, the switch of language, or the help, which would make the load lighter. */
const linksOn = (html: string): string[] =>
  [...html.matchAll(/<a [^>]*?href="(\/[^"]*)"/g)]
    .map(([, href = '']) => href.replaceAll('&amp;', '&').replaceAll('&#x3D;', '=').replace(/#.*/, ''))
    .filter((href) => !/^[^?]*\.\w+(\?|$)|^\/files\/|^\/help\b|[?&]lang=/.test(href))

/** The same numbers between 0 and 1 in every run (Lehmer's generator). */
function randomFrom(seed: number): () => number {
  let state = ((seed + 1) * 2_654_435_761) % 2_147_483_647
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
}

export async function work(origin: string, person: Person, seed: number, until: number): Promise<Click[]> {
  const random = randomFrom(seed)
  const agent = new Agent({keepAlive: true, timeout: patienceMs})
  const clicks: Click[] = []

  /** `flash`: the cookies that a redirect has set for the page it leads to. */
  function send(path: string, body?: string, flash: string[] = []): Promise<IncomingMessage> {
    const cookie = [person.cookie, ...flash.map((each) => each.split(';')[0])].join('; ')
    const headers = {cookie, origin, accept: 'text/html', 'accept-encoding': 'gzip'}
    const form = {method: 'POST', headers: {...headers, 'content-type': 'application/x-www-form-urlencoded'}}
    const options = {agent, headers, signal: AbortSignal.timeout(patienceMs), ...(body && form)}
    return new Promise((resolve, reject) =>
      request(new URL(path, origin), options, resolve).on('error', reject).end(body),
    )
  }

  /** A click lasts until the page that it leads to has arrived. Returns that page. */
  async function click(path: string, body?: string): Promise<string> {
    const at = performance.now()
    const note = (status: number) =>
      clicks.push({like: person.like, method: body ? 'POST' : 'GET', path, status, ms: performance.now() - at, at})
    try {
      let answer = await send(path, body)
      while (answer.headers.location) {
        await buffer(answer)
        answer = await send(answer.headers.location, undefined, answer.headers['set-cookie'])
      }
      const bytes = await buffer(answer)
      note(answer.statusCode ?? 0)
      return String(answer.headers['content-encoding'] ? gunzipSync(bytes) : bytes)
    } catch {
      note(0)
      return ''
    }
  }

  // A request to HR: it is in everybody's power, and becomes somebody else's task.
  const saveForm = () =>
    click(
      `/personnel/officials/${person.officialId}/correction-requests/file`,
      String(new URLSearchParams({submission: newId(), request: 'โปรดแก้ไขหมายเลขโทรศัพท์ในทะเบียนประวัติ'})),
    )

  await pause(random() * arrivalMs)
  let page = await click('/')
  for (;;) {
    const wait = random() * 2 * thinkingMs
    if (performance.now() + wait > until) break
    await pause(wait)
    const links = linksOn(page)
    page = await (random() < shareOfForms ? saveForm() : click(links[Math.floor(random() * links.length)] ?? '/'))
  }
  agent.destroy()
  return clicks
}
