import {Agent} from 'node:http'
import test, {type ExecutionContext} from 'ava'
import {getServerUrl, startHttpServer} from '#app/listen.ts'
import {createDemoProgressApp} from '#app/preparing.routes.ts'
import {readConfig} from '#core'
import {exampleSeedSteps} from '#example'
import {createTestClient} from '../support/client.ts'

async function preparing(t: ExecutionContext, progress = {step: 'audit', percent: 25}, demoLang: 'th' | 'en' = 'th') {
  const config = readConfig({PORT: '0'}, {demo: true, demoLang})
  const server = await startHttpServer(config, createDemoProgressApp(config, () => progress).callback())
  t.teardown(() => void server.close())
  return createTestClient(getServerUrl(config, server), new Agent(), null)
}

test('while the demo is being prepared, every URL shows a self-refreshing progress page in the visitor’s language', async (t) => {
  const client = await preparing(t)
  const {status, headers, text} = await client.get('/audit?year=2570')
  t.deepEqual(
    [status, headers.get('Refresh'), headers.get('Cache-Control')],
    [503, `1; url=${client.url}/audit?year=2570`, 'no-store'],
  )
  t.regex(text, /ตรวจสอบภายใน.*<progress[^>]* value="25"/s)
  t.is((await client.get(/\/assets\/mukda\.\w+\.css/.exec(text)?.[0] ?? '')).status, 200)
  t.regex((await client.get('/', {'accept-language': 'en-GB'})).text, /<h1>Preparing/)
  t.regex((await client.get('/?lang=th', {'accept-language': 'en-GB'})).text, /<h1>กำลังเตรียม/)
})

test('the English demo shows its progress in English to a Thai browser', async (t) => {
  const client = await preparing(t, undefined, 'en')
  t.regex((await client.get('/', {'accept-language': 'th'})).text, /<h1>Preparing/)
})

test('every step of the preparation has a label', async (t) => {
  for (const step of ['database', ...Object.keys(exampleSeedSteps), 'opening'])
    t.is((await (await preparing(t, {step, percent: 0})).get('/')).status, 503, step)
})

test('while the demo is being prepared, JSON requests report it as unavailable, and an unknown Host header gets 403', async (t) => {
  const client = await preparing(t)
  const health = await client.get('/health')
  t.deepEqual([health.status, health.json()], [503, {status: 'preparing'}])
  t.like((await client.postJson('/demo/sign-in')).json(), {error: {kind: 'unavailable'}, step: 'audit', percent: 25})
  t.is((await client.get('/', {host: 'other.example'})).status, 403)
})
