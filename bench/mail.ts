// Sends 5,000 mails (or as many as are named) over TLS to a server in another process, while somebody opens pages.
import {setTimeout as pause} from 'node:timers/promises'
import {transact} from '#core'
import {queueMail, sendDueMail} from '#services/mail'
import {mailIntervalMs} from '#services/mail/send-loop.ts'
import {serve, testDeps} from '../test/support/app.ts'
import {createTestPerson} from '../test/support/people.ts'
import {startBenchMailServer} from './mail-server.ts'
import {median, reportBenchmark} from './ratio.ts'

const count = Number(process.argv[2] ?? 5000)
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

const deps = await testDeps(t)
deps.config.mail = await startBenchMailServer(t)
const {caller, cookie} = await createTestPerson(deps)
const client = (await serve(t, deps)).as(cookie)
const medianPageMsDuring = async (act: Promise<unknown>) => {
  const taken: number[] = []
  for (const over = act.then(() => true); !(await Promise.race([over, pause(23, false)]));) {
    const start = performance.now()
    await client.get('/')
    taken.push(performance.now() - start)
  }
  return median(taken)
}
await medianPageMsDuring(pause(5000))
const before = await medianPageMsDuring(pause(3000))
const labels = {subject: 'งานที่รอท่านวันนี้', text: 'มีเรื่องรอท่านพิจารณา\n'.repeat(20)}
await transact(deps, caller, async (tx) => {
  for (let at = 0; at < count; at++) await queueMail(tx, deps, {to: {address: `n${at}@example.go.th`}, ...labels})
})
const start = performance.now()
const sending = sendDueMail(deps, {apartMs: mailIntervalMs})
const busy = await medianPageMsDuring(sending)
const seconds = (performance.now() - start) / 1000
const quiet = (before + (await medianPageMsDuring(pause(3000)))) / 2
const sent = await sending
const common = {
  atLeast: false,
  detail: `${sent} of ${count} sent; a page ${quiet.toFixed(1)} ms, then ${busy.toFixed(1)}`,
}
reportBenchmark({name: 'seconds for 5,000 mails', ratio: (seconds * 5000) / sent, limit: 300, ...common})
reportBenchmark({name: 'a page meanwhile', ratio: busy / quiet, limit: 1.2, ...common})
for (const close of teardowns.reverse()) await close()
