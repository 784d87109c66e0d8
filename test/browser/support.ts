// Starts the whole application and a browser for the tests of one file.
import {createServer, type IncomingMessage} from 'node:http'
import type {AddressInfo} from 'node:net'
import test from 'ava'
import type {BrowserContext, BrowserContextOptions, Page} from 'playwright-core'
import {createApp} from '#app/app.ts'
import type {Deps} from '#core'
import {createSeededTestDeps, type DatabaseSeeder, exampleProvince} from '../support/example.ts'
import {getSharedBrowser} from './browser.ts'
import {collectBrowserErrors} from './browser-errors.ts'

const patience = 20_000
/**
 * The timeout for browser actions. It is deliberately long, because several browsers and databases share the CPU, and
 * it only needs to catch a page that never loads.
 */
const navigationTimeout = 60_000

export type BrowserAppOptions = {
  /** The initial data of the database. Defaults to the example province with its compliance results. */
  seed?: DatabaseSeeder
  /** Pass false to run as a real installation, without the demo's one-click sign-in. */
  demo?: boolean
  today?: string
}

/**
 * Options for a browser context. `scripts: 'aborted'` blocks the page's script files but leaves JavaScript on, so that
 * the test can still inspect the page.
 */
type Visit = BrowserContextOptions & {scripts?: 'aborted'; refusals?: 'expected'}

export type BrowserApp = {
  deps: Deps
  url: string
  /** Opens a page for a signed-out visitor. */
  visitor(visit?: Visit): Promise<Page>
  /** Opens a page that is signed in with one of the example accounts. */
  as(account: string, visit?: Visit): Promise<Page>
  /** Opens a page that is signed in with this session cookie. */
  holding(cookie: string, visit?: Visit): Promise<Page>
}

type Opened = BrowserApp & {
  contexts: BrowserContext[]
  complaints: string[]
  unanswered: Set<IncomingMessage>
  close(): Promise<void>
}

/**
 * Starts one application and one browser for all tests of a file, and returns a getter for them. A browser error (a
 * console error, a Content Security Policy violation, a resource that fails to load) fails the test in which it occurs.
 */
export function setUpBrowserApp(options: BrowserAppOptions = {}): () => BrowserApp {
  let house: Opened
  test.before(async () => {
    house = await open(options)
  })
  test.afterEach.always(async (t) => {
    const contexts = house.contexts.splice(0)
    const complaints = house.complaints.splice(0)
    if (!t.passed) t.log(`Unanswered requests: ${[...house.unanswered].map(({url}) => url).join(' ') || 'none'}`)
    if (!t.passed) for (const page of contexts.flatMap((context) => context.pages())) t.log(await stateOf(page))
    await Promise.all(contexts.map((context) => context.close()))
    t.deepEqual(complaints, [])
  })
  test.after.always(() => house.close())
  return () => house
}

/**
 * Returns a page's URL and text for the log of a failed test. Avoids `evaluate`, which has no timeout and hangs during
 * a pending navigation.
 */
const stateOf = async (page: Page) =>
  `${page.url()}\n${(await page.locator('main').innerText({timeout: 5000}).catch(String)).slice(0, 600)}`

async function open({seed = exampleProvince, demo = true, ...more}: BrowserAppOptions): Promise<Opened> {
  const closing: (() => Promise<void>)[] = []
  const deps = await createSeededTestDeps({teardown: (close) => closing.push(close)}, seed, {demo, ...more})
  const server = createServer(createApp(deps).callback())
  // After a timeout, the unanswered requests show whether the server or the browser hung.
  const unanswered = new Set<IncomingMessage>()
  server.on('request', (request, response) => {
    unanswered.add(request)
    response.on('close', () => unanswered.delete(request))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const browser = await getSharedBrowser()
  const contexts: BrowserContext[] = []
  const complaints: string[] = []

  const context = async ({scripts, refusals, ...own}: Visit) => {
    const viewport = {width: 1280, height: 800}
    // Motion is reduced, so that colours are never measured in the middle of a transition.
    const input = {
      baseURL: url,
      locale: 'th-TH',
      timezoneId: 'Asia/Bangkok',
      reducedMotion: 'reduce' as const,
      viewport,
      ...own,
    }
    const made = await browser.newContext(input)
    contexts.push(made)
    made.setDefaultTimeout(patience)
    made.setDefaultNavigationTimeout(navigationTimeout)
    collectBrowserErrors(made, complaints, {scripts: scripts !== 'aborted', refusals: refusals === 'expected'})
    if (scripts === 'aborted') await made.route(/\.js(\?|$)/, (route) => route.abort())
    return made
  }
  return {
    deps,
    url,
    contexts,
    complaints,
    unanswered,
    visitor: async (visit = {}) => (await context(visit)).newPage(),
    async as(account, visit = {}) {
      const mine = await context(visit)
      await mine.request.post('/demo/sign-in', {form: {account}, headers: {origin: url}})
      return mine.newPage()
    },
    async holding(cookie, visit = {}) {
      const mine = await context(visit)
      const [name = '', ...value] = cookie.split('=')
      await mine.addCookies([{name, value: value.join('='), url}])
      return mine.newPage()
    },
    async close() {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
      for (const close of closing) await close()
    },
  }
}

/** Whether the page would make the browser ask before it is left. */
export const warnsBeforeLeaving = (page: Page) =>
  page.evaluate(`!dispatchEvent(new Event('beforeunload', {cancelable: true}))`)
