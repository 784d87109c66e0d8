// Measures how fast changes and their audit events are committed, compared with a plain fdatasync call. It uses the
// embedded database with `synchronous = FULL`. First 16 users write concurrently and share commits; then one user
// writes sequentially.
import {closeSync, fdatasyncSync, mkdtempSync, openSync, rmSync, writeSync} from 'node:fs'
import {join} from 'node:path'
import {buildAbility, consoleActor, migrate, openDatabase, transact} from '#core'
import {newId, readKeys, systemClock} from '#lib'
import {createBenchDatabaseUrl} from './databases.ts'
import {median, reportBenchmark} from './ratio.ts'

const rounds = 9
const changesPerRound = 400

// The folder is on the disk that the real database would use, not in memory.
const folder = mkdtempSync(join(process.cwd(), 'data-bench-'))
const db = openDatabase(await createBenchDatabaseUrl(folder))
try {
  await migrate(db)
  const deps = {db, clock: systemClock(), keys: readKeys(join(folder, 'keys')), listeners: [], invariants: []}
  const actor = consoleActor('bench')
  const caller = {actor, ability: buildAbility([], actor, new Map()), address: null, requestId: null}
  const accountId = newId()
  await db
    .insertInto('account')
    .values({
      id: accountId,
      accountName: 'bench',
      name: 'bench',
      passwordHash: null,
      officialId: null,
      lang: 'th',
      accessVersion: 1,
      createdAt: deps.clock.now(),
      closedAt: null,
      version: 1,
    })
    .execute()

  const change = (n: number) =>
    transact(deps, caller, async (tx) => {
      await tx.db
        .updateTable('account')
        .set({name: `bench ${n}`})
        .where('id', '=', accountId)
        .execute()
      tx.record({type: 'bench', subject: 'Account', subjectId: accountId, after: {name: `bench ${n}`}})
    })

  const file = openSync(join(folder, 'bare'), 'w')
  const page = Buffer.alloc(4096, 1)
  const sync = (n: number) => {
    writeSync(file, page, 0, page.length, (n % 1000) * 4096)
    fdatasyncSync(file)
  }

  const perSecond = async (act: (n: number) => unknown, people = 1): Promise<number> => {
    const start = performance.now()
    let n = 0
    const one = async () => {
      while (n < changesPerRound) await act(n++)
    }
    await Promise.all(Array.from({length: people}, one))
    return (changesPerRound * 1000) / (performance.now() - start)
  }

  await perSecond(change)
  await perSecond(sync)
  const together: number[] = []
  const changes: number[] = []
  const syncs: number[] = []
  for (let round = 0; round < rounds; round++) {
    together.push(await perSecond(change, 16))
    changes.push(await perSecond(change))
    syncs.push(await perSecond(sync))
  }
  reportBenchmark({
    name: 'changes with their trail a second, 16 people at once / bare fdatasync a second',
    ratio: median(together.map((value, round) => value / (syncs[round] ?? Number.NaN))),
    limit: 0.7,
    atLeast: true,
    detail: `${Math.round(median(together))} against ${Math.round(median(syncs))} a second; one after another ${Math.round(median(changes))}`,
  })
  closeSync(file)
} finally {
  await db.destroy()
  rmSync(folder, {recursive: true, force: true})
}
