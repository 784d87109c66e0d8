import test, {type ExecutionContext} from 'ava'
import {readConfig} from '#core'
import {scheduleJob} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

const token = 'sixteen-letters-and-more'
const asPrometheus = {authorization: `Bearer ${token}`}

async function opened(t: ExecutionContext) {
  const deps = await testDeps(t)
  deps.config.metricsToken = token
  const client = await serve(t, deps)
  const admin = client.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  return {deps, client, admin, scrape: async () => (await client.get('/metrics', asPrometheus)).text}
}

test('metrics are unavailable until a token is set', async (t) => {
  const client = await serve(t, await testDeps(t))
  for (const authorization of ['', 'Bearer ', 'Bearer null'])
    t.not((await client.get('/metrics', {authorization})).status, 200)
})

test('metrics require the metrics token, which gives access to no other page', async (t) => {
  const {client, admin} = await opened(t)
  for (const authorization of ['', token, `Bearer ${token}x`])
    t.is((await admin.get('/metrics', {authorization})).status, 401)
  t.regex((await client.get('/metrics', asPrometheus)).headers.get('content-type') ?? '', /^text\/plain; version=0.0.4/)
  t.is((await client.get('/accounts', asPrometheus)).status, 303)
})

test('a `METRICS_TOKEN` that is too short is rejected, and the error does not reveal its value', (t) => {
  t.throws(() => readConfig({METRICS_TOKEN: 'short'}), {message: /^METRICS_TOKEN="…" is not a secret/})
})

test('metrics count requests and jobs without revealing URLs, and exclude public portal requests and secret jobs', async (t) => {
  const {deps, client, admin, scrape} = await opened(t)
  await admin.get('/accounts?q=somchai')
  await client.post('/report')
  for (const kind of ['files.forget', 'compliance.check-secret']) await scheduleJob(deps.db, {kind})
  const text = await scrape()
  t.deepEqual(text.match(/(?<=^mukda_http_request_duration_seconds_count).*/gm), ['{kind="read",status="200"} 1'])
  for (const line of ['jobs{state="waiting"} 1', 'health_check_ok{check="backup"} 0', 'database_up 1'])
    t.true(text.includes(`\nmukda_${line}\n`), line)
  t.notRegex(text, /somchai|accounts/)
})

test('metrics are still served while the database cannot be read', async (t) => {
  const deps = await testDeps(t)
  const db = deps.db.withPlugin({
    transformQuery: ({node}) => node,
    transformResult: () => Promise.reject(new Error('away')),
  })
  const client = await serve(t, {...deps, db, config: {...deps.config, metricsToken: token}})
  const {text} = await client.get('/metrics', asPrometheus)
  t.regex(text, /^mukda_database_up 0$[\s\S]*^process_resident_memory_bytes/m)
  t.notRegex(text, /mukda_jobs/)
})
