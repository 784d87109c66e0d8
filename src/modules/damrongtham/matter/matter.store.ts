import {type SqlBool, sql} from 'kysely'
import {
  buildNameLookup,
  canSome,
  entity,
  preventIndexUse,
  type Reader,
  type RecordKind,
  visible,
  withEvents,
} from '#core'
import {matterNoteSubject, matterNumber, matterPath, matterSubject} from './matter.ts'
import type {MatterNoteTable} from './tables.ts'

declare module '#core' {
  interface Permissions {
    Matter: 'read' | 'settle' | 'know' | 'count' | 'list' | 'edit'
  }
}

const eventOptions = {subject: matterSubject, event: 'damrongtham.matter'} as const

/**
 * The matter entity. Its permissions are:
 * `know`: have the matter included in one's totals, whomever it concerns.
 * `count`: see statistics by agency and topic.
 * `list`: see its number and dates.
 * `read`: see all of it, which no one may after a handover to HR.
 * `edit`: work on it.
 * `settle`: take the actions reserved for the head of the centre.
 * Access bars remove everything except the counts (see `concern/abilities.ts`). An agency reads only its referral,
 * never the matter.
 */
export const matters = entity('matter', {
  ...eventOptions,
  name: buildNameLookup('matter', matterNumber),
  // Free text is kept out of the audit trail, so that it can be redacted or handed over to HR.
  long: ['title', 'what', 'spot'],
  unlogged: ['searchText'],
  say: {urgent: (is) => is === 1, mayShare: (is) => is === 1, centreOnly: (is) => is === 1},
  page: {
    label: 'matter.one',
    messages: 'matter',
    table: 'matter',
    href: matterPath,
    routine: ['damrongtham.matter.found-by-person'],
    abilities({allow, provinces}) {
      const of = (...roles: Parameters<typeof provinces>) => ({unitId: {$in: provinces(...roles)}})
      const readers = of('centre-head', 'centre-officer', 'governor', 'deputy-governor', 'head-of-office')
      const here = {state: {$ne: 'handed-over'}}
      allow(['know', 'count'], matterSubject, readers)
      allow('count', matterSubject, of('chief-auditor', 'auditor'))
      const centre = of('centre-head', 'centre-officer')
      const above = of('governor', 'deputy-governor', 'head-of-office')
      allow('list', matterSubject, centre)
      allow('read', matterSubject, {...centre, ...here})
      allow(['list', 'read'], matterSubject, {...above, ...here, centreOnly: null})
      allow('edit', matterSubject, {...centre, ...here, destroyedOn: null})
      allow('settle', matterSubject, {...of('centre-head'), ...here, destroyedOn: null})
    },
  },
})

export const petitioners = withEvents('petitioner', {...eventOptions, of: 'matterId', own: [], unlogged: 'all'})

export const matterNotes = withEvents('matterNote', {
  ...eventOptions,
  of: 'matterId',
  own: ['recordedAt', 'recordedByName'],
  long: ['words'],
})

export const matterRecords: Record<string, RecordKind> = {
  ...matters.record,
  [matterNoteSubject]: {
    label: 'matter.noteRecord',
    readable: (db, ability) =>
      canSome(ability, 'read', matterSubject)
        ? db
            .selectFrom('matterNote')
            .innerJoin('matter', 'matter.id', 'matterNote.matterId')
            .select('matterNote.id')
            .where(visible(ability, 'read', matterSubject, 'matter'))
        : null,
  },
}

/** Returns the fiscal year's next matter number. The caller must hold the province lock. */
export async function nextMatterNumber(db: Reader, unitId: string, fiscalYear: number): Promise<number> {
  const last = await db
    .selectFrom('matter')
    .select('number')
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', fiscalYear)
    .orderBy('number', 'desc')
    .limit(1)
    .executeTakeFirst()
  return (last?.number ?? 0) + 1
}

/**
 * An SQL condition that excludes matters entered by mistake. Use it in every query for statistics or compliance checks.
 */
export const excludeMistakenMattersCondition = sql<SqlBool>`coalesce(matter.outcome, '') <> 'mistaken'`

/**
 * An SQL condition on the kind of a matter's notes. It is hidden from the query planner, because the index on the kind
 * would lead through the notes of all matters.
 */
export const noteKindCondition = (...kinds: MatterNoteTable['kind'][]) =>
  preventIndexUse(sql<SqlBool>`matter_note.kind in (${sql.join(kinds)})`)

export const isMatterNumberTaken = async (db: Reader, key: {unitId: string; fiscalYear: number; number: number}) =>
  (await db
    .selectFrom('matter')
    .select('id')
    .where((where) => where.and(key))
    .executeTakeFirst()) !== undefined

export const listMatterNotes = (db: Reader, matterId: string) =>
  db.selectFrom('matterNote').selectAll().where('matterId', '=', matterId).orderBy('id', 'desc').execute()

export const loadPetitioner = (db: Reader, matterId: string) =>
  db.selectFrom('petitioner').selectAll().where('matterId', '=', matterId).executeTakeFirstOrThrow()
