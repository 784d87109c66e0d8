// Disposal of dockets: which can be put on a disposal list or under a legal hold, and how they are destroyed. A docket
// is destroyed together with the dockets joined to it.
import {type Ability, inBatches, type Reader, type Tx, visible} from '#core'
import {pluckIds, readJson} from '#lib'
import {deleteResultsOfRecords} from '#modules/compliance'
import {
  type DisposableRecordType,
  type DisposalCandidateRecord,
  extractRowTexts,
  wipeDataAttachedToRecords,
} from '#services/disposal'
import type {Day} from '#thai'
import {complainantSubject, decryptComplainantIdentity} from '../complainant/complainant.ts'
import {selectAccessibleDockets, selectDocketsIncludingDestroyed} from '../docket/access.store.ts'
import {dockets, loadDossiers, selectStepsWithSigner} from '../docket/docket.store.ts'
import {caseManagerRoles, docketStepSubject, docketSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {findSuspensionInForce} from '../penalty/case-status.ts'
import {docketSubjectDefinitions} from '../rule-subject/subjects.ts'

/** Loads all rows of these dockets that may contain a person's name. */
async function loadDocketRows(db: Reader, ids: string[]) {
  return {
    dockets: await db.selectFrom('docket').selectAll().select('id as docketId').where('id', 'in', ids).execute(),
    complainants: await db.selectFrom('complainant').selectAll().where('docketId', 'in', ids).execute(),
    accused: await db.selectFrom('accused').selectAll().where('docketId', 'in', ids).execute(),
    steps: await selectStepsWithSigner(db).where('docketId', 'in', ids).execute(),
    bars: await db.selectFrom('docketBar').selectAll().where('docketId', 'in', ids).execute(),
    unsealings: await db.selectFrom('unsealing').selectAll().where('docketId', 'in', ids).execute(),
  }
}

/**
 * The step details that survive destruction, because `state.ts` and `statistics.ts` derive a docket's outcome from
 * them. None is free text.
 */
const retainedDetailKeys = 'accusedIds changes end grounds late outcome penalty penaltyStepId stands stillOurs'.split(
  ' ',
)

/**
 * Whether a step is an order that must be retained, because it has a number in the register of orders and its text is
 * stored nowhere else.
 */
function isRetainedOrder({state, paper, details}: DocketStepTable): boolean {
  const {effect, orderId, outlives} = readJson<{effect?: unknown; orderId?: string; outlives?: boolean}>(details)
  return (
    (state === 'done' || state === 'revoked') &&
    paper !== null &&
    (outlives || effect !== undefined || orderId !== undefined)
  )
}

async function emptySteps({db}: Tx, steps: readonly DocketStepTable[]): Promise<void> {
  const emptied = {words: null, said: '[]', typed: null, decisionId: null, withdrawnReason: null, recordedByName: ''}
  for (const step of steps) {
    const details = JSON.stringify(readJson(step.details), retainedDetailKeys)
    const left = {...emptied, signatureId: null, details, ...(!isRetainedOrder(step) && {letter: null, paper: null})}
    if (step.state === 'done' || isRetainedOrder(step))
      await db.updateTable('docketStep').set(left).where('id', '=', step.id).execute()
    else await db.deleteFrom('docketStep').where('id', '=', step.id).execute()
  }
}

/**
 * Deletes the entries that bar people from these dockets. A bar is kept if it still hides a retained order or a
 * committee record from that person, but the person's name and the reason are erased from it.
 */
async function emptyBars({db}: Tx, ids: string[], steps: readonly DocketStepTable[]): Promise<void> {
  const outlived = steps.filter(
    (step) => isRetainedOrder(step) || (step.kind === 'sent-to-committee' && step.state === 'done'),
  )
  await db
    .deleteFrom('docketBar')
    .where('docketId', 'in', ids)
    .where((where) =>
      where('liftedReason', 'is not', null).or('docketId', 'not in', ['', ...outlived.map(({docketId}) => docketId)]),
    )
    .execute()
  await db
    .updateTable('docketBar')
    .set({name: '', why: 'named', recordedByName: ''})
    .where('docketId', 'in', ids)
    .execute()
}

const erasedAccusedColumns = {
  officialId: null,
  accountId: null,
  name: '',
  post: null,
  personnelType: null,
  positionType: null,
  positionLevel: null,
  agencyId: null,
  agency: null,
  ministry: null,
  department: null,
  administration: null,
  recordedByName: '',
}

const erasedDocketColumns = {
  sender: null,
  letter: null,
  title: '',
  against: null,
  what: '',
  whenWhere: null,
  evidence: null,
  witnesses: null,
  recordedByName: '',
}

/**
 * Destroys dockets that the caller has locked. Only each docket's reference, its data for statistics and its registered
 * orders remain.
 */
export async function destroyDockets(tx: Tx, ids: string[]): Promise<void> {
  const {db} = tx
  const {steps, ...rows} = await loadDocketRows(db, ids)
  const records = {
    [docketSubject]: ids,
    [docketStepSubject]: pluckIds(steps),
    [complainantSubject]: pluckIds(rows.complainants),
  }
  await wipeDataAttachedToRecords(tx, records, pluckIds(steps.filter(isRetainedOrder)))
  for (const {name} of Object.values(docketSubjectDefinitions))
    await deleteResultsOfRecords(tx, name, [...ids, ...pluckIds(rows.accused)])
  for (const table of ['unsealing', 'custodian', 'complainant', 'docketDuty'] as const)
    await db.deleteFrom(table).where('docketId', 'in', ids).execute()
  await emptySteps(tx, steps)
  await emptyBars(tx, ids, steps)
  await db.deleteFrom('accused').where('docketId', 'in', ids).where('removedReason', 'is not', null).execute()
  await db.updateTable('accused').set(erasedAccusedColumns).where('docketId', 'in', ids).execute()
  for (const docket of rows.dockets) await dockets.update(tx, docket, {...erasedDocketColumns, destroyedOn: tx.today})
}

/**
 * Selects the dockets that the user manages and may propose for destruction. A docket is excluded if someone barred
 * from it, such as the accused, has or will soon have access to disposal lists, legal holds or public statistics. That
 * person might otherwise approve destroying their own case, or learn of it from a change in the figures.
 */
function selectDisposableDockets(db: Reader, ability: Ability, today: Day) {
  const granted = db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', 'in', [...caseManagerRoles, 'privacy-officer', 'auditor'])
    .where('revokedAt', 'is', null)
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', today))
  const mandated = db
    .selectFrom('mandate')
    .select('accountId')
    .where('office', '<>', 'unit-head')
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', today))
    .where((where) => where('endedOn', 'is', null).or('endedOn', '>', today))
  const seeing = db
    .selectFrom('account')
    .where('closedAt', 'is', null)
    .where((where) => where('id', 'in', granted).or('id', 'in', mandated))
  const closed = db
    .selectFrom('docketBar')
    .select('docketId')
    .where('liftedReason', 'is', null)
    .where((where) => where('accountId', 'in', seeing.select('id')).or('officialId', 'in', seeing.select('officialId')))
  return selectAccessibleDockets(db, ability, 'assign').where('docket.id', 'not in', closed)
}

/**
 * Returns a function that gives a docket's ID followed by the IDs of the dockets joined to it, directly or indirectly.
 */
async function loadJoinedGroupLookup(db: Reader) {
  const joined = db.selectFrom('docket').select(['id', 'joinedToId']).where('joinedToId', 'is not', null)
  const to = Map.groupBy(await joined.orderBy('id').execute(), ({joinedToId}) => joinedToId)
  const groupOf = (id: string): string[] => [id, ...(to.get(id) ?? []).flatMap((each) => groupOf(each.id))]
  return groupOf
}

/** Whether a docket has no document awaiting signature and no accused who is still suspended. */
const hasNothingPending = (dossier: Dossier): boolean =>
  dossier.proposed.length === 0 && !dossier.accused.some((who) => findSuspensionInForce({...dossier, who}))

export const disposableDockets: DisposableRecordType = {
  subject: docketSubject,
  async ended(db, ability, until, id, today) {
    const groupOf = await loadJoinedGroupLookup(db)
    const rows = await selectDisposableDockets(db, ability, today)
      .selectAll()
      .where('closedOn', '<=', until)
      .$if(id !== undefined, (query) => query.where('id', 'in', groupOf(id ?? '')))
      .orderBy('id')
      .execute()
    const over = new Map<string, DisposalCandidateRecord>()
    await inBatches(rows, async (some) => {
      for (const {docket} of (await loadDossiers(db, some)).filter(hasNothingPending))
        over.set(docket.id, {id: docket.id, reference: docket.reference, endedOn: docket.closedOn ?? until})
    })
    return rows
      .filter((row) => row.joinedToId === null && groupOf(row.id).every((each) => over.has(each)))
      .map((row) => {
        const group = groupOf(row.id).flatMap((each) => over.get(each) ?? [])
        const days = group.map(({endedOn}) => endedOn).sort()
        return {id: row.id, reference: group.map(({reference}) => reference).join(', '), endedOn: days.at(-1) ?? until}
      })
      .sort((one, other) => one.endedOn.localeCompare(other.endedOn))
  },
  async numbered(db, ability, reference, today) {
    const among = selectDisposableDockets(db, ability, today).select('id')
    const found = among
      .where('reference', '=', reference.toUpperCase())
      .where((where) => where('joinedToId', 'is', null).or('joinedToId', 'in', among))
    return (await found.executeTakeFirst())?.id
  },
  async contents({db, keys}, requestedIds) {
    const groupOf = await loadJoinedGroupLookup(db)
    const {complainants, ...others} = await loadDocketRows(db, requestedIds.flatMap(groupOf))
    const identities = complainants.map((row) => ({docketId: row.docketId, ...decryptComplainantIdentity(keys, row)}))
    const of = Map.groupBy([...identities, ...Object.values(others).flat()], ({docketId}) => docketId)
    return requestedIds.map((id) => {
      const ids = groupOf(id)
      return {id, ids, words: ids.flatMap((each) => of.get(each) ?? []).flatMap(extractRowTexts)}
    })
  },
  takes: {
    kind: 'matter',
    async of(db, ids) {
      const groupOf = await loadJoinedGroupLookup(db)
      const handovers = await db
        .selectFrom('handover')
        .select(['docketId', 'matterId'])
        .where('cameOn', 'is', null)
        .execute()
      const to = Map.groupBy(handovers, ({docketId}) => docketId)
      const mattersOf = (id: string) => (to.get(id) ?? []).map(({matterId}) => matterId)
      return new Map(ids.map((id) => [id, groupOf(id).flatMap(mattersOf)]))
    },
  },
  async lock(tx, id) {
    // Lock the main docket before the dockets merged into it, so that no other docket can be merged into it meanwhile.
    await dockets.locked(tx, id, null)
    for (const joined of (await loadJoinedGroupLookup(tx.db))(id).slice(1)) await dockets.locked(tx, joined, null)
  },
  destroy: async (tx, id) => destroyDockets(tx, (await loadJoinedGroupLookup(tx.db))(id)),
}

/**
 * Finds a destroyed docket for any user whose role allows it, even a user who is barred from the docket. Disposal lists
 * link to destroyed dockets. If one link failed only for a barred user, that user could deduce that the docket was
 * about them.
 */
export const findDestroyedDocket = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('docket')
    .selectAll()
    .where('id', '=', id)
    .where('destroyedOn', 'is not', null)
    .where(visible(ability, 'read', docketSubject, 'docket'))
    .executeTakeFirst()

/**
 * Lists the official orders that were kept when the rest of a docket (case file) was destroyed. Returns none if the
 * user is barred from that docket.
 */
export const listDestroyedDocketOrders = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('docketStep')
    .select(['id', 'docketId', 'kind', 'letter', 'onDay'])
    .where('docketId', 'in', selectDocketsIncludingDestroyed(db, ability).select('id').where('id', '=', id))
    .where('paper', 'is not', null)
    .orderBy('place')
    .execute()
