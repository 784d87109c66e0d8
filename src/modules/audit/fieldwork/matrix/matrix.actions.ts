// Actions on a risk and control matrix: adding, copying and changing rows, linking procedures and findings, and
// recording test results.
import {hasChangedFields, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, type Problem} from '#lib'
import {addFinding} from '../../follow-up/finding/draft/draft.actions.ts'
import {lockEngagementForTeam} from '../engagement/engagement.actions.ts'
import {hasReachedState, isConsulting} from '../engagement/engagement.ts'
import {selectEngagementFindings, selectEngagementProcedures} from '../engagement/engagement-file.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {appendProcedures, type CopiedProcedure} from '../programme/procedure.actions.ts'
import {isSameProcedure} from '../programme/procedure.ts'
import {activateProgrammeIfReady} from '../programme/programme-review.actions.ts'
import {assertAuditorIndependent} from '../team/unimpaired.ts'
import {loadMatrixLibrary} from './library/library.store.ts'
import {
  listProcedureAndFindingLinks,
  loadEngagementMatrix,
  loadMatricesToCopy,
  matrixProcedureAndFindingLinks,
  matrixRows,
} from './matrix.store.ts'
import {
  areMatrixRowsInConflict,
  isControlTestWithoutProcedure,
  isFindingRetracted,
  isSameRisk,
  type MatrixRow,
  type MatrixRowInput,
  matrixRowAuthorIds,
  maxMatrixRows,
  pickMatrixRowContent,
} from './matrix.ts'
import type {ControlTestResult, MatrixRowContent, MatrixRowTable} from './tables.ts'

/**
 * Locks an engagement so that a team member can change its matrix.
 * @throws Refusal not-found: it is a consulting engagement; conflict: the report has been submitted
 */
export async function lockMatrixEngagement(tx: Tx, id: string): Promise<EngagementTable> {
  const engagement = await lockEngagementForTeam(tx, id)
  if (isConsulting(engagement)) throw notFound()
  if (hasReachedState(engagement, 'final-report')) throw conflict('matrix.problem.reported')
  return engagement
}

/**
 * Checks that a row conflicts with no other row and links only to this engagement's procedures.
 * @throws Refusal invalid, listing all invalid fields together
 */
async function assertValidRow(tx: Tx, engagementId: string, input: MatrixRowInput, own: string | null): Promise<void> {
  const problems: Problem[] = []
  const other = (await loadEngagementMatrix(tx.db, engagementId)).find(
    (row) => row.id !== own && areMatrixRowsInConflict(row, input),
  )
  if (other) {
    const key = other.control === input.control ? 'twice' : other.control === null ? 'saidNone' : 'hasControl'
    problems.push({field: 'control', message: {key: `matrix.problem.${key}`, values: {number: other.number}}})
  }
  const known = new Set((await selectEngagementProcedures(tx.db, engagementId)).map(({id}) => id))
  if (input.procedures.some((id) => !known.has(id)))
    problems.push({field: 'procedures', message: {key: 'form.choiceUnknown'}})
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Appends rows to the matrix.
 * @returns the ids of the new rows
 * @throws Refusal invalid: the matrix would exceed `maxMatrixRows`
 */
async function appendRows(tx: Tx, engagement: EngagementTable, some: readonly MatrixRowContent[]) {
  const existing = await loadEngagementMatrix(tx.db, engagement.id)
  if (existing.length + some.length > maxMatrixRows)
    throw invalidField('', 'matrix.problem.full', {most: maxMatrixRows})
  const next = Math.max(0, ...existing.map(({position}) => position)) + 1
  const own = {
    engagementId: engagement.id,
    hands: addAuthor(tx, {hands: '[]'}),
    ...markChangedAfterDraft(tx, engagement, true),
  }
  const newRows = some.map((each, at) => ({...pickMatrixRowContent(each), ...own, position: next + at}))
  return matrixRows.addAll(tx, newRows, 'row-added', {unitId: engagement.unitId})
}

/**
 * Marks a row that changes after the draft report was issued. The agency has seen only the draft's control gaps, so the
 * final report points out such rows.
 */
const markChangedAfterDraft = ({today}: Tx, {draftIssuedOn}: EngagementTable, changed: boolean) =>
  changed && draftIssuedOn !== null ? {afterDraftOn: today} : {}

/**
 * Returns a matrix row's list of authors, as JSON, with the current user added. Authors are tracked because no one who
 * wrote part of the matrix may approve the work programme.
 */
const addAuthor = ({actor}: Tx, row: Pick<MatrixRowTable, 'hands'>): string =>
  JSON.stringify([...new Set([...matrixRowAuthorIds(row), ...(actor.accountId === null ? [] : [actor.accountId])])])

/**
 * Replaces the set of procedures linked to a row.
 * @returns whether any link changed
 */
async function setProcedures(tx: Tx, {id, unitId}: EngagementTable, row: RowRef, wanted: readonly string[]) {
  const existing = (await listProcedureAndFindingLinks(tx.db, {rowId: row.id})).filter(
    ({procedureId}) => procedureId !== null,
  )
  let changed = false
  for (const {id: procedureId, subject} of await selectEngagementProcedures(tx.db, id)) {
    const link = existing.find((each) => each.procedureId === procedureId)
    if (wanted.includes(procedureId) === (link !== undefined)) continue
    const payload = {matrixRisk: row.risk, auditSubject: subject}
    if (link) await matrixProcedureAndFindingLinks.remove(tx, link, 'procedure-unlinked', {unitId, before: payload})
    else
      await matrixProcedureAndFindingLinks.add(tx, {engagementId: id, rowId: row.id, procedureId}, 'procedure-linked', {
        unitId,
        after: payload,
      })
    changed = true
  }
  return changed
}

type RowRef = Pick<MatrixRowTable, 'id' | 'risk'>

/**
 * Links more procedures to a row. Also updates the row's version, so that an edit form that is already open reports a
 * conflict.
 */
async function linkProcedures(tx: Tx, engagement: EngagementTable, row: MatrixRow, ids: readonly string[]) {
  if (await setProcedures(tx, engagement, row, [...row.procedureIds, ...ids]))
    await matrixRows.update(tx, row, {hands: addAuthor(tx, row)})
}

/** @returns the id of the new row */
export async function addMatrixRow(tx: Tx, engagementId: string, input: MatrixRowInput): Promise<string> {
  const engagement = await lockMatrixEngagement(tx, engagementId)
  await assertValidRow(tx, engagementId, input, null)
  const [id = ''] = await appendRows(tx, engagement, [input])
  await setProcedures(tx, engagement, {id, risk: input.risk}, input.procedures)
  return id
}

const noResult = {result: null, resultOn: null, resultByName: null}

/**
 * Changes a matrix row. Changing the control clears the test result, which applies only to the control that was tested.
 * @returns whether the result was cleared
 * @throws Refusal invalid; conflict: the row has changed meanwhile
 */
export async function changeMatrixRow(
  tx: Tx,
  engagementId: string,
  id: string,
  input: MatrixRowInput,
): Promise<boolean> {
  const engagement = await lockMatrixEngagement(tx, engagementId)
  const before = await matrixRows.locked(tx, id, input.version, {engagementId})
  await assertValidRow(tx, engagementId, input, id)
  const labels = pickMatrixRowContent(input)
  const relinked = await setProcedures(tx, engagement, {id, risk: input.risk}, input.procedures)
  const untested = before.result !== null && before.control !== input.control
  const hands = relinked || hasChangedFields(before, labels) ? addAuthor(tx, before) : before.hands
  const {risk, control, likelihood, impact} = labels
  const late = markChangedAfterDraft(tx, engagement, hasChangedFields(before, {risk, control, likelihood, impact}))
  const changes = {...labels, hands, ...late, ...(untested && noResult)}
  await matrixRows.change(tx, before, changes, 'row-changed', {unitId: engagement.unitId})
  await activateProgrammeIfReady(tx, engagement)
  return untested
}

/**
 * Removes a matrix row. Its procedures stay in the work programme.
 * @throws Refusal conflict: the row has a test result or linked findings
 */
export const matrixRowWithdrawal = matrixRows.withdrawal({
  parent: lockMatrixEngagement,
  version: 'none',
  async apply(tx, row, _, {parent: engagement}) {
    const rowLinks = await listProcedureAndFindingLinks(tx.db, {rowId: row.id})
    if (row.result !== null || rowLinks.some(({findingId}) => findingId !== null))
      throw conflict('matrix.problem.inUse')
    await setProcedures(tx, engagement, row, [])
    await matrixRows.remove(tx, row, 'row-removed', {unitId: engagement.unitId})
  },
})

type Result = {result: ControlTestResult; resultNote: string; version: number}

/**
 * Records the result of testing a control, or why it was not tested. The result goes into the report without a further
 * sign-off. Retracted findings are unlinked, because the new result does not rely on them.
 * @throws Refusal forbidden: the auditor's independence is impaired; conflict: fieldwork has not started, the row has
 * no control, or it has changed meanwhile
 */
export async function recordControlTestResult(tx: Tx, engagementId: string, id: string, {version, ...input}: Result) {
  const engagement = await lockMatrixEngagement(tx, engagementId)
  await assertAuditorIndependent(tx, engagement)
  if (!hasReachedState(engagement, 'fieldwork')) throw conflict('matrix.problem.notBegun')
  const row = await matrixRows.locked(tx, id, version, {engagementId})
  if (row.control === null) throw conflict('matrix.problem.nothingToTest')
  const {unitId} = engagement
  const late = markChangedAfterDraft(tx, engagement, hasChangedFields(row, input))
  const changes = {...input, ...late, resultOn: tx.today, resultByName: tx.actor.name}
  await matrixRows.change(tx, row, changes, 'result-recorded', {unitId})
  const findings = await selectEngagementFindings(tx.db, engagementId)
  for (const link of await listProcedureAndFindingLinks(tx.db, {rowId: id}))
    if (findings.some((each) => each.id === link.findingId && isFindingRetracted(each)))
      await matrixProcedureAndFindingLinks.remove(tx, link, 'finding-unlinked', {
        unitId,
        before: {matrixRisk: row.risk},
      })
}

type Link = {rowId: string; findingId: string}

/**
 * Links a finding to a matrix row.
 * @throws Refusal invalid: the row or finding is not in this engagement, or the finding is withdrawn or already linked
 */
export async function linkFindingToMatrixRow(tx: Tx, engagementId: string, {rowId, findingId}: Link): Promise<void> {
  const {unitId} = await lockMatrixEngagement(tx, engagementId)
  const row = (await loadEngagementMatrix(tx.db, engagementId)).find(({id}) => id === rowId)
  const findings = await selectEngagementFindings(tx.db, engagementId)
  const known = findings.some(({id, state}) => id === findingId && state !== 'withdrawn')
  const unknown = [...(row ? [] : ['rowId']), ...(known ? [] : ['findingId'])]
  if (!row || !known) throw invalid(unknown.map((field) => ({field, message: {key: 'form.choiceUnknown'}})))
  if (row.findingIds.includes(findingId)) throw invalidField('findingId', 'matrix.problem.linkedAlready')
  await matrixProcedureAndFindingLinks.add(tx, {engagementId, rowId, findingId}, 'finding-linked', {
    unitId,
    after: {matrixRisk: row.risk},
  })
}

export async function unlinkFindingFromMatrixRow(
  tx: Tx,
  engagementId: string,
  {rowId, findingId}: Link,
): Promise<void> {
  const {unitId} = await lockMatrixEngagement(tx, engagementId)
  const row = await matrixRows.locked(tx, rowId, null, {engagementId})
  const link = (await listProcedureAndFindingLinks(tx.db, {rowId})).find((each) => each.findingId === findingId)
  if (!link) throw notFound()
  await matrixProcedureAndFindingLinks.remove(tx, link, 'finding-unlinked', {unitId, before: {matrixRisk: row.risk}})
}

/**
 * Drafts an audit finding from a row of the risk and control matrix. The control becomes the finding's criteria (what
 * should be), the test result its condition (what was found), and the risk its effect.
 * @returns the finding's id
 * @throws Refusal as `addFinding`
 */
export async function draftFindingFromMatrixRow(
  tx: Tx,
  engagementId: string,
  rowId: string,
  input: {title: string; severity: string},
): Promise<string> {
  const {agencyId} = await lockMatrixEngagement(tx, engagementId)
  const row = await matrixRows.locked(tx, rowId, null, {engagementId})
  const findingId = await addFinding(tx, engagementId, {
    ...input,
    agencyId,
    criteria: row.control,
    conditionFound: row.result === null ? null : row.resultNote,
    effect: row.risk,
    owner: row.controlOwner,
    seriousNotedOn: null,
    dueOn: null,
    papers: [],
    version: 0,
  })
  await linkFindingToMatrixRow(tx, engagementId, {rowId, findingId})
  return findingId
}

/**
 * Returns the offered items that the user selected.
 * @throws Refusal invalid at `ids`: an id is not among the offered items
 */
function requireSelected<T extends {id: string}>(offered: readonly T[], ids: readonly string[]): T[] {
  const some = offered.filter(({id}) => ids.includes(id))
  if (some.length < ids.length) throw invalidField('ids', 'form.choiceUnknown')
  return some
}

/**
 * Copies the rows whose risk is not yet in the matrix.
 * @returns each copied source row with the id of its copy
 */
async function copyMissingRows<T extends MatrixRowContent>(tx: Tx, engagement: EngagementTable, some: readonly T[]) {
  const existing = await loadEngagementMatrix(tx.db, engagement.id)
  const missing: T[] = []
  for (const each of some)
    if (
      !existing.some((there) => isSameRisk(there, each)) &&
      !missing.some((other) => areMatrixRowsInConflict(other, each))
    )
      missing.push(each)
  if (missing.length === 0) throw conflict('matrix.problem.allThere')
  const ids = await appendRows(tx, engagement, missing)
  return missing.map((source, at) => ({source, id: ids[at] ?? ''}))
}

/**
 * Copies library entries into the matrix.
 * @throws Refusal invalid at `ids`; conflict: the matrix already has all the selected risks
 */
export async function copyMatrixRowsFromLibrary(tx: Tx, engagementId: string, ids: readonly string[]): Promise<void> {
  const engagement = await lockMatrixEngagement(tx, engagementId)
  const {inUse} = await loadMatrixLibrary(tx.db, tx.ability, engagement.unitId)
  const taken = await copyMissingRows(tx, engagement, requireSelected(inUse, ids))
  matrixRows.tell(tx, {engagementId, unitId: engagement.unitId}, 'taken-from-library', {after: {count: taken.length}})
}

type Copy = {ids: readonly string[]; withProcedures: boolean; from: string | undefined}

/**
 * Copies matrix rows from earlier engagements, without their test results and findings.
 * @throws as `copyMatrixRowsFromLibrary`
 */
export async function copyEarlierMatrixRows(
  tx: Tx,
  engagementId: string,
  {ids, withProcedures, from}: Copy,
): Promise<void> {
  const engagement = await lockMatrixEngagement(tx, engagementId)
  const earlier = await loadMatricesToCopy(tx.db, engagement, from)
  const offered = earlier.flatMap(({matrix}) => matrix)
  const taken = await copyMissingRows(tx, engagement, requireSelected(offered, ids))
  for (const {id, title, fiscalYear, number} of earlier) {
    const its = taken.filter(({source}) => source.engagementId === id)
    if (its.length === 0) continue
    const after = {title, fiscalYear, number, count: its.length}
    matrixRows.tell(tx, {engagementId, unitId: engagement.unitId}, 'copied', {after})
    if (!withProcedures) continue
    const wanted = (await selectEngagementProcedures(tx.db, id)).map((each) => ({
      procedure: {...each, population: null},
      rowIds: its.filter(({source}) => source.procedureIds.includes(each.id)).map((copy) => copy.id),
    }))
    await addAndLinkProcedures(tx, engagement, wanted, null)
  }
}

/**
 * Creates a work programme procedure from the test described in each selected row.
 * @throws Refusal invalid at `ids` or `officialId`
 */
export async function createProceduresFromMatrix(
  tx: Tx,
  engagementId: string,
  {ids, officialId}: {ids: readonly string[]; officialId: string | null},
): Promise<void> {
  const engagement = await lockMatrixEngagement(tx, engagementId)
  const some = requireSelected(
    (await loadEngagementMatrix(tx.db, engagementId)).filter(isControlTestWithoutProcedure),
    ids,
  )
  const wanted = some.map(({id, subject, objective, test}) => ({
    procedure: {subject, purpose: objective, what: test ?? '', population: null, sample: null},
    rowIds: [id],
  }))
  await addAndLinkProcedures(tx, engagement, wanted, officialId)
}

type ProcedureWithRows = {procedure: CopiedProcedure; rowIds: string[]}

/** Adds the procedures that the work programme lacks, then links each procedure to its matrix rows. */
async function addAndLinkProcedures(
  tx: Tx,
  engagement: EngagementTable,
  all: readonly ProcedureWithRows[],
  officialId: string | null,
) {
  const wanted = all.filter(({rowIds}) => rowIds.length > 0)
  const procedures = wanted.map(({procedure}) => procedure)
  const distinct = procedures.filter((each, at) => procedures.findIndex((it) => isSameProcedure(it, each)) === at)
  await appendProcedures(tx, engagement, distinct, officialId)
  const existing = await selectEngagementProcedures(tx.db, engagement.id)
  for (const row of await loadEngagementMatrix(tx.db, engagement.id)) {
    const its = wanted.filter(({rowIds}) => rowIds.includes(row.id))
    const ids = its.flatMap(({procedure}) => existing.find((there) => isSameProcedure(there, procedure))?.id ?? [])
    if (ids.length > 0) await linkProcedures(tx, engagement, row, ids)
  }
}
