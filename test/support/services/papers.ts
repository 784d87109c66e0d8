import {type Ability, type Deps, type Module, type RecordKind, type Tx, transact, visible} from '#core'
import {newId} from '#lib'
import type {TestPerson} from '../people.ts'

declare module '#core' {
  interface Permissions {
    Paper: 'read'
    Note: 'read'
  }
}

/**
 * Creates a fake module with the record types `Paper` and `Note`, stored in the `job` table. Only a record's own
 * account can read it.
 */
export const fakeRecordsModule = (more: Partial<RecordKind> = {}): Module => ({
  name: 'papers',
  abilities: ({actor, allow}) => {
    for (const subject of ['Paper', 'Note'] as const) allow('read', subject, {accountId: actor.accountId})
  },
  records: {
    Paper: {
      label: 'file.title',
      readable: of('Paper'),
      href: (id) => `/papers/${id}`,
      names: async (_, ids) => named(ids),
      ...more,
    },
    Note: {label: 'trail.oneRecord', readable: of('Note')},
  },
})

const of =
  (subject: 'Paper' | 'Note'): RecordKind['readable'] =>
  (db, ability: Ability) =>
    db
      .selectFrom('job')
      .select('id')
      .where('kind', '=', subject)
      .where(visible(ability, 'read', subject, 'job'))

const named = (ids: string[]) => new Map(ids.map((id) => [id, `เอกสาร ${id.slice(-3)}`]))

/** Creates records of one account; returns their ids. */
export async function insertFakeRecords(
  deps: Deps,
  {accountId}: TestPerson,
  count = 1,
  kind = 'Paper',
): Promise<string[]> {
  const now = deps.clock.now()
  const none = {result: null, error: null, said: null, slot: null, leaseUntil: null, leasedBy: null, finishedAt: null}
  const rows = Array.from({length: count}, () => ({
    ...{id: newId(), kind, state: 'done' as const, payload: '{}', progress: 0, accountId, createdAt: now, runAt: now},
    ...none,
    attempts: 0,
  }))
  await deps.db.insertInto('job').values(rows).execute()
  return rows.map(({id}) => id)
}

type Happening = Parameters<Tx['record']>[0]

/** Records one audit trail event for each of these records. */
export const recordFakeEvents = (deps: Deps, {caller}: TestPerson, ids: string[], more: Partial<Happening> = {}) =>
  transact(deps, caller, async (tx) => {
    for (const subjectId of ids) tx.record({type: 'settings.setting.changed', subject: 'Paper', subjectId, ...more})
  })
