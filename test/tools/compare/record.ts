// Records the HTTP responses of a running demo. Uses only URLs and form fields, so that it works whatever the structure
// of the source code.
import {execFileSync} from 'node:child_process'
import {existsSync} from 'node:fs'
import {join} from 'node:path'
import {type CrawlUser, jsonMimeType, sendGet, sendPost, withCookies} from './client.ts'
import {Crawler} from './crawler.ts'
import {type RunningDemo, waitUntilDemoIdle} from './demo.ts'
import {submitFoundForms} from './forms.ts'
import {parseHtmlForms} from './html.ts'
import {HttpResponseRecorder, type Recording} from './recorder.ts'
import {listOpenApiRoutes, type OpenApiPaths} from './routes.ts'

const routesScript = 'test/tools/compare/print-routes.ts'

/** Lists the routes of a version. In a version without the script, the OpenAPI description holds all of them. */
async function loadRoutes(tree: string, user: CrawlUser): Promise<OpenApiPaths> {
  const json = existsSync(join(tree, routesScript))
    ? execFileSync(process.execPath, ['--import=./src/quick-start.js', routesScript], {cwd: tree})
    : (await sendGet(user, '/api/openapi.json', jsonMimeType)).body
  return JSON.parse(json.toString())
}

export async function recordDemoResponses(demo: RunningDemo, tree: string): Promise<Recording> {
  const recorder = new HttpResponseRecorder(demo)
  const progress = (step: string) => process.stderr.write(`  ${step}: ${recorder.entries.size} answers so far\n`)
  const stranger = {name: 'signed out', origin: demo.origin, cookie: ''}
  const accounts = await signInEverybody(stranger)
  const users = [...accounts, stranger]
  if (!accounts[0]) throw new Error('The sign-in page offers no example account.')
  await waitUntilDemoIdle(demo)

  const description = await loadRoutes(tree, accounts[0])
  const getRoutes = listOpenApiRoutes(description, 'GET')
  const postRoutes = listOpenApiRoutes(description, 'POST')
  const crawler = new Crawler(recorder, getRoutes)
  for (const user of users) await crawler.crawl(user, ['/', '/sign-in'])
  progress('links followed')
  await crawler.guess(users)
  await crawler.askEverybody(users)
  progress('everybody asked')
  const sent = await submitFoundForms(recorder, [...crawler.forms.values()], postRoutes, demo)
  progress('forms sent')

  const named = (gets: string[], posts: string[]) => [
    ...gets.map((route) => `GET ${route}`),
    ...posts.map((route) => `POST ${route}`),
  ]
  const unsent = postRoutes.filter((route) => !sent.has(route))
  return {
    entries: recorder.entries,
    routes: named(getRoutes, postRoutes),
    unreached: named(crawler.unreached(), unsent),
  }
}

async function signInEverybody(stranger: CrawlUser): Promise<CrawlUser[]> {
  const page = (await sendGet(stranger, '/sign-in')).body.toString()
  const users: CrawlUser[] = []
  for (const form of parseHtmlForms(page, '/sign-in').filter(({action}) => action === '/demo/sign-in')) {
    const name = form.fields.find((field) => field.name === 'account')?.value ?? ''
    const answer = await sendPost(stranger, form)
    if (answer.status >= 400) throw new Error(`${name} cannot sign in: status ${answer.status}`)
    const {cookie} = withCookies(stranger, answer)
    const session = cookie.split('; ').filter((pair) => pair.includes('mukda_session='))
    users.push({...stranger, name, cookie: session.join('; ')})
  }
  return users
}
