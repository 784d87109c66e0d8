import type {ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Deps, transact} from '#core'
import {parseSealReference, sealTrail, serialiseTrailSeal, verifyTrail} from '#services/seals'
import {testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'

export async function recordTestEvents(deps: Deps, count: number): Promise<void> {
  await transact(deps, await consoleCaller(deps), async (tx) => {
    for (let at = 0; at < count; at++)
      tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: `${at}`, actingFor: 'ผู้ว่าฯ 😀', after: {at}})
  })
}

/**
 * Drops the append-only triggers, as the owner of the database could. Use this only on SQLite, whose file is not reused
 * by later tests.
 */
export async function dropTrailTriggers({db}: Pick<Deps, 'db'>): Promise<void> {
  for (const name of ['event', 'event_payload', 'trail_seal'])
    for (const verb of ['update', 'delete']) await sql.raw(`drop trigger if exists ${name}_no_${verb}`).execute(db)
}

/**
 * Creates an audit trail with three seals (signed checkpoints) that cover five events each. The returned `against`
 * identifies the last seal, and stands for the copy that someone outside the office keeps for verification.
 */
export async function createSealedTrail(t: ExecutionContext) {
  const deps = await testDeps(t, {modules: []})
  for (let batch = 0; batch < 3; batch++) {
    await recordTestEvents(deps, 5)
    await sealTrail(deps)
  }
  const against = parseSealReference(serialiseTrailSeal(await sealTrail(deps)))!
  const events = await deps.db.selectFrom('event').selectAll().orderBy('id').execute()
  const ids = events.map(({id}) => id)
  return {
    deps,
    against,
    events,
    ids,
    /** Verifies the trail. Returns each problem as its name followed by the event's index or the seal's number. */
    problems: async (using = deps) =>
      (await verifyTrail(using, {against})).problems.map(
        ({problem, event}) => `${problem} ${ids.includes(event) ? ids.indexOf(event) : event}`,
      ),
    alter: (at: number, values: object) =>
      deps.db.updateTable('event').set(values).where('id', '=', ids[at]!).execute(),
    async remove(at: number) {
      await deps.db.deleteFrom('eventPayload').where('eventId', '=', ids[at]!).execute()
      await deps.db.deleteFrom('event').where('id', '=', ids[at]!).execute()
    },
  }
}
