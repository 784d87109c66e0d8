import {hash} from 'node:crypto'
import {type Ability, can, type Deps, type Reader, type RecordKind, rowById, withEvents} from '#core'
import {readJson} from '#lib'
import {selectRoleHolders} from '#services/accounts'
import type {PersonIdentity} from '#services/signatures'
import {canAccessSomeDocket, notBarredFromDocketCondition, selectAccessibleDockets} from './access.store.ts'
import {loadDocketExclusionReasons} from './concern.ts'
import {docketPath, docketStepSubject, docketSubject} from './docket.ts'
import type {DocketStep, Dossier} from './dossier.ts'
import type {DocketTable} from './tables.ts'

const eventOptions = {subject: docketSubject, event: 'integrity.docket'} as const
const childEventOptions = {...eventOptions, of: 'docketId', own: ['recordedAt', 'recordedByName']} as const
const digest = (json: string) => hash('sha256', json).slice(0, 16)

/** The docket table. Its free text is kept out of the audit trail, because it could identify the writer. */
export const dockets = withEvents('docket', {
  ...eventOptions,
  long: ['title', 'against', 'what', 'whenWhere', 'evidence', 'witnesses'],
  say: {anonymous: (is) => is === 1},
})

export const accusedWriter = withEvents('accused', {...childEventOptions, known: ['name']})
export const docketAccessBarWriter = withEvents('docketBar', {...childEventOptions, known: ['name']})
export const docketAssignmentWriter = withEvents('docketDuty', {...childEventOptions, known: ['name', 'duty']})

export const docketSteps = withEvents('docketStep', {
  ...childEventOptions,
  known: ['kind'],
  as: {kind: 'step', state: 'stepState'},
  long: ['words'],
  say: {details: digest, said: digest, typed: digest, paper: digest},
  unlogged: ['signatureId'],
})

type Source = Pick<Deps, 'db' | 'clock'>

/**
 * Whether a docket, or the docket to which it was joined, concerns a person, for example as an accused or a relative.
 * Access bars are stored only for senior officials and assigned staff. Call this before revealing the docket's
 * existence to anyone else.
 */
async function concernsPerson(deps: Source, person: PersonIdentity, id: string): Promise<boolean> {
  const {db, clock} = deps
  const docket = await rowById(db, 'docket', id)
  if (!docket) return true
  const {accountId = null, officialId = null, name} = person
  const [why] = await loadDocketExclusionReasons({db, today: clock.today()}, await loadDossier(db, docket), [
    {accountId, officialId, name},
  ])
  return Boolean(why) || (docket.joinedToId !== null && concernsPerson(deps, person, docket.joinedToId))
}

async function hasBar(db: Reader, ability: Ability, id: string): Promise<boolean> {
  const open = db
    .selectFrom('docket')
    .select('joinedToId')
    .where('id', '=', id)
    .where(notBarredFromDocketCondition(ability))
  const docket = await open.executeTakeFirst()
  return !docket || (docket.joinedToId !== null && hasBar(db, ability, docket.joinedToId))
}

/**
 * Whether the docket's existence must be hidden from the user. For most users this is true if an access restriction
 * (bar) is stored for them. None is stored for auditors, although they can see the dates of confidential records. For
 * an auditor, the function therefore checks directly whether the docket concerns them.
 */
async function isBarred(deps: Source, ability: Ability, id: string): Promise<boolean> {
  const {db, clock} = deps
  if (await hasBar(db, ability, id)) return true
  const auditors = await db
    .selectFrom('account')
    .select(['id as accountId', 'officialId', 'name'])
    .where('id', 'in', selectRoleHolders(db, ['auditor'], clock.today()))
    .execute()
  // We have the user's permissions but not their account ID, so work out which auditor they are. Users have the `heed`
  // permission only on access bars that name their own account, so only the user's own account passes this test.
  const reader = auditors.find(({accountId}) => can(ability, 'heed', 'DocketBar', {accountId, liftedReason: null}))
  return reader !== undefined && concernsPerson(deps, reader, id)
}

export const docketRecords: Record<string, RecordKind> = {
  [docketSubject]: {
    label: 'docket.one',
    messages: 'docket',
    event: eventOptions.event,
    table: 'docket',
    confidential: true,
    routine: [`${eventOptions.event}.viewed`],
    href: docketPath,
    isSecret: async () => true,
    isBarred,
    concernsPerson,
    readable: (db, ability) =>
      canAccessSomeDocket(ability) ? selectAccessibleDockets(db, ability).select('docket.id') : null,
    async names(db, ids) {
      const rows = await db.selectFrom('docket').select(['id', 'reference']).where('id', 'in', ids).execute()
      return new Map(rows.map(({id, reference}) => [id, reference]))
    },
  },
  [docketStepSubject]: {
    label: 'docket.stepRecord',
    href: (id) => `/integrity/steps/${id}`,
    isSecret: async () => true,
    async isBarred(deps, ability, id) {
      const step = await deps.db.selectFrom('docketStep').select('docketId').where('id', '=', id).executeTakeFirst()
      return !step || isBarred(deps, ability, step.docketId)
    },
    confidential: true,
    readable: (db, ability) =>
      canAccessSomeDocket(ability)
        ? selectAccessibleDockets(db, ability)
            .innerJoin('docketStep', 'docketStep.docketId', 'docket.id')
            .select('docketStep.id')
        : null,
  },
}

const stepColumns = [
  'id',
  'docketId',
  'accusedId',
  'kind',
  'state',
  'place',
  'onDay',
  'letter',
  'words',
  'details',
  'decisionId',
  'withdrawnReason',
  'recordedAt',
  'recordedByName',
] as const

/**
 * Loads these dockets with their accused, steps, assignments and bars, in four queries. The caller must check
 * permissions first.
 */
export async function loadDossiers(db: Reader, rows: readonly DocketTable[]): Promise<Dossier[]> {
  if (rows.length === 0) return []
  const ids = rows.map(({id}) => id)
  const byDocket = async <Row extends {docketId: string}>(found: Promise<Row[]>) =>
    Map.groupBy(await found, ({docketId}) => docketId)
  const all = <T extends 'accused' | 'docketBar' | 'docketDuty' | 'docketStep'>(table: T) =>
    db
      .selectFrom(table as 'docketBar')
      .where('docketId', 'in', ids)
      .orderBy('id') as unknown as ReturnType<typeof db.selectFrom<T>>
  const [accused, taken, openDuties, barred] = await Promise.all([
    byDocket(all('accused').selectAll().where('removedReason', 'is', null).execute()),
    byDocket(all('docketStep').select(stepColumns).where('state', 'in', ['done', 'proposed']).execute()),
    byDocket(all('docketDuty').selectAll().where('endedOn', 'is', null).execute()),
    byDocket(all('docketBar').selectAll().execute()),
  ])
  return rows.map((docket) => {
    const read = (taken.get(docket.id) ?? []).map((row) => ({...row, details: readJson(row.details)}) as DocketStep)
    return {
      docket,
      accused: accused.get(docket.id) ?? [],
      steps: read.filter(({state}) => state === 'done').sort((one, other) => (one.place ?? 0) - (other.place ?? 0)),
      proposed: read.filter(({state}) => state === 'proposed'),
      duties: openDuties.get(docket.id) ?? [],
      bars: barred.get(docket.id) ?? [],
    }
  })
}

export const loadDossier = async (db: Reader, docket: DocketTable): Promise<Dossier> =>
  (await loadDossiers(db, [docket]))[0] as Dossier

export const selectStepsWithSigner = (db: Reader) =>
  db
    .selectFrom('docketStep')
    .leftJoin('signature', 'signature.id', 'docketStep.signatureId')
    .selectAll('docketStep')
    .select('signature.signer')

/** Lists all step rows of a docket with their documents, including returned and withdrawn steps. */
export const listDocketStepRows = (db: Reader, docketId: string) =>
  selectStepsWithSigner(db).where('docketId', '=', docketId).orderBy('docketStep.id').execute()

export const docketStepById = (db: Reader, id: string) => rowById(db, 'docketStep', id)

export const listUndestroyedDockets = (db: Reader, ids: string[]) =>
  db.selectFrom('docket').selectAll().where('id', 'in', ids).where('destroyedOn', 'is', null).execute()

export const docketById = (db: Reader, id: string) =>
  db.selectFrom('docket').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

export async function hasUnmanagedOrWithdrawnDockets(db: Reader): Promise<boolean> {
  const found = db
    .selectFrom('docket')
    .select('id')
    .where('destroyedOn', 'is', null)
    .where((where) => where('desk', 'is', null).or('state', '=', 'withdrawn'))
  return (await found.limit(1).executeTakeFirst()) !== undefined
}
