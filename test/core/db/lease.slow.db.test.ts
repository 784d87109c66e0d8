import {spawn} from 'node:child_process'
import {once} from 'node:events'
import test, {type ExecutionContext} from 'ava'
import {openDatabase} from '#core'
import {withMigrationLease} from '#core/db/migration-lease.ts'
import {emptyDatabaseUrl, onceOf} from '../../support/database.ts'

async function leasedToAnother(t: ExecutionContext) {
  const url = await emptyDatabaseUrl()
  const program = `import {openDatabase} from '#core/db/dialect.ts'
    import {withMigrationLease} from '#core/db/migration-lease.ts'
    await withMigrationLease(openDatabase(process.argv[1]), () => new Promise(() => console.log('leased')))`
  const other = spawn(process.execPath, ['--input-type=module', '-e', program, url])
  await once(other.stdout, 'data')
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  const end = (signal: NodeJS.Signals) => Promise.all([once(other, 'exit'), other.kill(signal)])
  return {db, other, end}
}

test.serial(
  'the migration lock is free immediately after the process that holds it is stopped with Ctrl+C',
  async (t) => {
    const {db, end} = await leasedToAnother(t)
    await end('SIGINT')
    await withMigrationLease(db, async () => t.pass(), {onWait: () => t.fail()})
  },
)

onceOf(test)(
  'a process that needs the migration lock reports that it is waiting, and proceeds once the process holding the lock is killed',
  async (t) => {
    const {db, other, end} = await leasedToAnother(t)
    await withMigrationLease(db, async () => t.true(other.killed), {leaseMs: 1e9, onWait: () => void end('SIGKILL')})
  },
)
