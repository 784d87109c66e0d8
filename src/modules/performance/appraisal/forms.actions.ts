// Creates the appraisals of everyone in a round, and synchronises them with the personnel register each night.

import {type Tx, transact} from '#core'
import {pluckIds} from '#lib'
import {loadServicePeriods} from '#modules/personnel'
import {getNightlyRotation, isInNightlyRotation, type JobRunner, scheduleJob} from '#services/jobs'
import {lockEditableAppraisalRound} from '../round/round.actions.ts'
import {appraisalRounds, listOpenAppraisalRounds, listUnitIdsWithOwnRound} from '../round/round.store.ts'
import {parseRoundCompetencies, roundPath} from '../round/round.ts'
import {createAppraisalsJob, isImportedAppraisal} from './appraisal.ts'
import {
  type AppraisedOfficial,
  deleteAppraisalSegments,
  insertAppraisals,
  listOfficialsToAppraise,
  listRoundAppraisalSegments,
  listRoundAppraisals,
  loadAppraisalOverlapPredicate,
  loadIndicatorsByOwner,
  type NewAppraisalRows,
} from './forms.store.ts'
import {listRoundUnitIds, loadHierarchyWithSuccessors} from './hierarchy.store.ts'
import {
  type AppraisalCreationContext,
  buildNewAppraisal,
  buildNewAppraisalSegment,
  resolveAppraisalSuperiors,
} from './new-form.ts'
import {syncProposedIndicators} from './proposed-indicators.actions.ts'
import {appraisalForms, appraisalSegments} from './records.store.ts'
import {type AppraisalSegment, calculateAppraisalSegments} from './shares.ts'
import {reassignAppraisalsToSuccessors} from './succession.actions.ts'
import {type AppraisalSuperior, findAssessorCycles} from './superiors.ts'
import type {AppraisalRoundTable, AppraisalSegmentTable, AppraisalTable} from './tables.ts'

/**
 * Schedules the job that creates the appraisals of an announced round.
 * @returns The job's URL path.
 */
export async function scheduleAppraisalCreation(tx: Tx, roundId: string): Promise<string> {
  const round = await lockEditableAppraisalRound(tx, roundId, 'announced', 'open')
  const slot = `${createAppraisalsJob} ${round.id}`
  const payload = {roundId: round.id}
  const id = await scheduleJob(tx.db, {kind: createAppraisalsJob, payload, accountId: tx.actor.accountId, slot})
  appraisalRounds.tell(tx, round, 'forms-requested')
  return `/jobs/${id}`
}

export const createRoundAppraisals: JobRunner = (deps, run) =>
  transact(deps, run.caller, async (tx) => {
    const round = await lockEditableAppraisalRound(tx, String(run.payload.roundId), 'announced', 'open')
    const {made, changed} = await syncRoundWithRegister(tx, round, (done) => run.progress(done))
    if (round.state === 'announced' || round.openedAt === null)
      await appraisalRounds.update(tx, round, {state: 'open', openedAt: tx.now})
    appraisalRounds.tell(tx, round, 'forms-made', {after: {made, changed}})
    const message = {key: 'appraisalRound.said.forms', values: {made, changed}}
    const result = {location: roundPath(round.id), said: message}
    await run.conclude(tx, result)
    return result
  })

/**
 * The nightly job that updates the appraisals of open rounds for officials who joined, moved or got a new head. Rounds
 * that have stayed open for more than a year are updated in rotation.
 */
export const syncAppraisalsNightly: JobRunner = async (deps, {caller, payload, signal}) => {
  const total = {made: 0, changed: 0}
  const rotation = getNightlyRotation(deps.clock)
  for (const {id} of await listOpenAppraisalRounds(deps.db)) {
    if (signal.aborted) return null
    if (!payload.allRounds && !isInNightlyRotation(rotation, id)) continue
    const followed = await transact(deps, caller, async (tx) => {
      const round = await appraisalRounds.locked(tx, id, null)
      // An appraisal round can be open only because scores imported from paper await the screening committee. Skip such
      // a round, since HR has not asked for its appraisals to be created.
      const isOnPaper = round.openedAt === null && (await listRoundAppraisals(tx.db, id)).every(isImportedAppraisal)
      if (round.state !== 'open' || isOnPaper) return {made: 0, changed: 0}
      const {made, changed} = await syncRoundWithRegister(tx, round)
      if (made + changed > 0) appraisalRounds.tell(tx, round, 'forms-followed', {after: {made, changed}})
      return {made, changed}
    })
    total.made += followed.made
    total.changed += followed.changed
  }
  return total
}

type SyncCounts = {made: number; changed: number}

/**
 * Creates a round's missing appraisals, and updates the unscored segments of existing appraisals to match the personnel
 * register.
 */
async function syncRoundWithRegister(
  tx: Tx,
  round: AppraisalRoundTable,
  progress: (done: number) => void = () => {},
): Promise<SyncCounts> {
  const hierarchy = await loadHierarchyWithSuccessors(tx.db, round.unitId, round, tx.today)
  const unitIds = listRoundUnitIds(hierarchy, round.unitId, await listUnitIdsWithOwnRound(tx.db, round))
  const legs = await loadServicePeriods(
    tx.db,
    {personnelType: round.staffKind, unitIds, directing: false},
    round.startsOn,
    round.endsOn,
  )
  const people = await listOfficialsToAppraise(tx.db, unitIds, round.staffKind)
  progress(0.2)
  const worked = new Map(people.map(({id}) => [id, calculateAppraisalSegments(hierarchy, id, legs.get(id) ?? [])]))
  clearCircularAssessors(worked)
  const context: AppraisalCreationContext = {
    round,
    house: hierarchy,
    competencies: parseRoundCompetencies(round),
    indicators: await loadIndicatorsByOwner(tx.db, round.fiscalYear),
    now: tx.now,
    by: tx.actor.name,
  }
  const known = new Map((await listRoundAppraisals(tx.db, round.id)).map((form) => [form.officialId, form]))
  const stored = Map.groupBy(await listRoundAppraisalSegments(tx.db, round.id), ({appraisalId}) => appraisalId)
  const isElsewhere = await loadAppraisalOverlapPredicate(tx.db, round)
  const fresh: NewAppraisalRows = {forms: [], shares: [], items: []}
  const add = (parts: ReturnType<typeof buildNewAppraisalSegment>[]) => {
    fresh.shares.push(...parts.map(({row}) => row))
    for (const {items} of parts) fresh.items.push(...items)
  }
  const changed: string[] = []
  for (const person of people) {
    const wanted = worked.get(person.id) ?? []
    const form = known.get(person.id)
    if (form) {
      const parts = await syncAppraisal(tx, context, {person, form, stored: stored.get(form.id) ?? [], wanted})
      if (parts === null) continue
      changed.push(form.id)
      add(parts)
      continue
    }
    // An official who moved out before the round's last month is on the new office's payroll, and is appraised there.
    const wasGone = (legs.get(person.id)?.at(-1)?.to ?? round.endsOn) < `${round.endsOn.slice(0, 8)}01`
    const made = wasGone || isElsewhere(person.id) ? null : buildNewAppraisal(context, person, wanted)
    if (!made) continue
    fresh.forms.push(made.form)
    add(made.parts)
  }
  progress(0.5)
  if (known.size > 0) changed.push(...(await syncProposedIndicators(tx, context, people)))
  await insertAppraisals(tx.db, fresh)
  const succeeded = known.size > 0 ? await reassignAppraisalsToSuccessors(tx, round.id, hierarchy) : []
  return {made: fresh.forms.length, changed: new Set([...changed, ...succeeded]).size}
}

/**
 * Clears the appraisers of officials who would appraise each other, directly or through others, so that HR can assign
 * them.
 */
function clearCircularAssessors(shares: ReadonlyMap<string, AppraisalSegment[]>): void {
  const assessors = new Map([...shares].map(([id, own]) => [id, own.at(-1)?.assessor?.officialId ?? null]))
  for (const id of findAssessorCycles(assessors)) for (const share of shares.get(id) ?? []) share.assessor = null
}

type AppraisalSyncInput = {
  person: AppraisedOfficial
  form: AppraisalTable
  stored: AppraisalSegmentTable[]
  wanted: AppraisalSegment[]
}

const getAssignedAssessor = ({
  assigned,
  assessorId,
  assessorOffice,
}: AppraisalSegmentTable): AppraisalSuperior | null => {
  if (assigned === 0) return null
  if (assessorId !== null) return {officialId: assessorId, office: null}
  return assessorOffice === null ? null : {officialId: null, office: assessorOffice}
}

/**
 * Updates one appraisal to match the personnel register.
 * @returns The segments to insert, or null if nothing changed.
 */
async function syncAppraisal(
  tx: Tx,
  context: AppraisalCreationContext,
  {person, form, stored, wanted}: AppraisalSyncInput,
) {
  const last = wanted.at(-1)
  if (form.state !== 'under-way' || !last) return null
  const left = [...stored]
  const pairs = wanted.map((share) => {
    const at = left.findIndex(({unitId, startsOn}) => unitId === share.unitId && startsOn === share.startsOn)
    return {share, row: at < 0 ? null : (left.splice(at, 1)[0] ?? null)}
  })
  // A scored segment must keep the dates for which it was scored.
  const isMoved = pairs.some(({share, row}) => row?.state === 'scored' && row.endsOn !== share.endsOn)
  if (isMoved || left.some(({state}) => state === 'scored')) return null
  const changes = pairs.flatMap(({share, row}) => {
    if (row === null || row.state === 'scored') return []
    const {officialId: assessorId, office: assessorOffice} = getAssignedAssessor(row) ?? share.assessor ?? noSuperior
    const next = {endsOn: share.endsOn, days: share.days, assessorId, assessorOffice}
    const differs = Object.entries(next).some(([name, value]) => row[name as keyof typeof next] !== value)
    return differs ? [{row, next}] : []
  })
  const added = pairs.filter(({row}) => row === null)
  if (changes.length + added.length + left.length === 0) return null
  for (const {row, next} of changes) await appraisalSegments.update(tx, row, next)
  await deleteAppraisalSegments(tx.db, pluckIds(left))
  const lastRow = pairs.at(-1)?.row ?? null
  const places = resolveAppraisalSuperiors(context.house, person.id, last, lastRow && getAssignedAssessor(lastRow))
  const {positionTitle, positionLevel} = person
  await appraisalForms.update(tx, form, {...places, unitId: last.unitId, positionTitle, positionLevel})
  const highest = Math.max(0, ...stored.map(({number}) => number))
  return added.map(({share}, at) => buildNewAppraisalSegment(context, person, form.id, share, highest + at + 1))
}

const noSuperior = {officialId: null, office: null}
