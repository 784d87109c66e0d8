// Measures the cost of sealing and verifying the audit trail. Usage: `node bench/seals.ts [events] [events per seal]`
import {mkdtempSync, rmSync} from 'node:fs'
import {join} from 'node:path'
import {buildAbility, consoleActor, eventMac, migrate, openDatabase, serialiseEvent, transact} from '#core'
import {newId, readKeys, systemClock} from '#lib'
import {sealTrail, verifyTrail} from '#services/seals'
import {loadNextEventBatch} from '#services/seals/verify.store.ts'
import {createBenchDatabaseUrl} from './databases.ts'
import {median, reportBenchmark} from './ratio.ts'

const total = Number(process.argv[2] ?? 1_000_000)
const perSeal = Number(process.argv[3] ?? 1000)

async function msOf(act: () => unknown, times = 1): Promise<number> {
  const start = performance.now()
  for (let at = 0; at < times; at++) await act()
  return (performance.now() - start) / times
}

const folder = mkdtempSync(join(process.cwd(), 'data-bench-'))
const db = openDatabase(await createBenchDatabaseUrl(folder))
try {
  await migrate(db)
  const deps = {db, keys: readKeys(join(folder, 'keys')), clock: systemClock(), listeners: [], invariants: []}
  const actor = consoleActor('bench')
  const caller = {actor, ability: buildAbility([], actor, new Map()), address: '192.0.2.1', requestId: newId()}
  const change = {
    type: 'personnel.official.corrected',
    subject: 'Official',
    before: {post: 'นักจัดการงานทั่วไป'},
    after: {post: 'นักทรัพยากรบุคคล'},
  }
  const save = (events: number) =>
    transact(deps, caller, async (tx) => {
      for (let at = 0; at < events; at++) tx.record({...change, subjectId: newId()})
    })
  let sealing = 0
  for (let done = 0; done < total; done += perSeal) {
    await save(perSeal)
    sealing += await msOf(() => sealTrail(deps))
  }

  async function read() {
    for (let after: string | undefined = ''; after !== undefined;)
      after = (await loadNextEventBatch(db, after)).at(-1)?.id
  }
  async function verify() {
    if (!(await verifyTrail(deps)).ok) throw new Error('the trail does not hold')
  }
  const reads: number[] = []
  const verifications: number[] = []
  for (let round = 0; round < 3; round++) {
    reads.push(await msOf(read))
    verifications.push(await msOf(verify))
  }
  const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`
  reportBenchmark({
    name: 'verifying the trail / reading it',
    ratio: median(verifications) / median(reads),
    limit: 3,
    atLeast: false,
    detail: `${total} events, ${perSeal} a seal: ${seconds(median(verifications))} against ${seconds(median(reads))}; sealing took ${seconds(sealing)}`,
  })

  const event = await db.selectFrom('event').selectAll().limit(1).executeTakeFirstOrThrow()
  const mac = await msOf(() => eventMac(deps.keys, event.id, serialiseEvent(event)), 50_000)
  const saving = await msOf(() => save(1), 3000)
  reportBenchmark({
    name: 'the smallest save / the same without the time of its MAC',
    ratio: saving / (saving - mac),
    limit: 1.05,
    atLeast: false,
    detail: `${(mac * 1000).toFixed(1)} of ${Math.round(saving * 1000)} µs`,
  })
} finally {
  await db.destroy()
  rmSync(folder, {recursive: true, force: true})
}
