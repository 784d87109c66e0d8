// The rows of a matrix: adding and changing them, the procedures that test them, and their results.

import {differs, type Work} from '#core'
import {conflict, invalid, invalidField, notFound, type Problem} from '#lib'
import {engagementOfTeam} from '../engagement/engagement.actions.ts'
import {hasReached, isConsulting} from '../engagement/engagement.ts'
import {findingsInFile, proceduresInFile} from '../engagement/engagement-file.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {approveWhereFree} from '../programme/programme-review.actions.ts'
import {requireUnimpaired} from '../team/unimpaired.ts'
import {links, linksWhere, matrixOf, rows} from './matrix.store.ts'
import {clashes, handsOf, isRetracted, type MatrixRow, mostRows, type RowInput, wordsOf} from './matrix.ts'
import type {MatrixRowTable, RowWords, TestResult} from './tables.ts'

/** The engagement, locked, while its matrix can change. @throws Refusal not-found: consulting; conflict: reported */
export async function matrixFor(work: Work, id: string): Promise<EngagementTable> {
  const engagement = await engagementOfTeam(work, id)
  if (isConsulting(engagement)) throw notFound()
  if (hasReached(engagement, 'final-report')) throw conflict('matrix.problem.reported')
  return engagement
}

/** @throws Refusal invalid, with all fields at once */
async function assertFits(work: Work, engagementId: string, given: RowInput, own: string | null): Promise<void> {
  const problems: Problem[] = []
  const other = (await matrixOf(work.db, engagementId)).find((row) => row.id !== own && clashes(row, given))
  if (other) {
    const key = other.control === given.control ? 'twice' : other.control === null ? 'saidNone' : 'hasControl'
    problems.push({field: 'control', message: {key: `matrix.problem.${key}`, values: {number: other.number}}})
  }
  const known = new Set((await proceduresInFile(work.db, engagementId)).map(({id}) => id))
  if (given.procedures.some((id) => !known.has(id)))
    problems.push({field: 'procedures', message: {key: 'form.choiceUnknown'}})
  if (problems.length > 0) throw invalid(problems)
}

/** @returns their ids @throws Refusal invalid: more than a matrix holds */
export async function appendRows(work: Work, engagement: EngagementTable, some: readonly RowWords[]) {
  const held = await matrixOf(work.db, engagement.id)
  if (held.length + some.length > mostRows) throw invalidField('', 'matrix.problem.full', {most: mostRows})
  const next = Math.max(0, ...held.map(({position}) => position)) + 1
  const own = {engagementId: engagement.id, hands: withHand(work, {hands: '[]'}), ...afterDraft(work, engagement, true)}
  const given = some.map((each, at) => ({...wordsOf(each), ...own, position: next + at}))
  return rows.addAll(work, given, 'row-added', {unitId: engagement.unitId})
}

/** The agency has only the gaps of the draft, so the report says which rows have changed since. */
const afterDraft = ({today}: Work, {draftIssuedOn}: EngagementTable, changed: boolean) =>
  changed && draftIssuedOn !== null ? {afterDraftOn: today} : {}

/** Whoever writes part of the matrix cannot approve the programme. */
const withHand = ({actor}: Work, row: Pick<MatrixRowTable, 'hands'>): string =>
  JSON.stringify([...new Set([...handsOf(row), ...(actor.accountId === null ? [] : [actor.accountId])])])

/** Makes these the procedures of a row. @returns whether they were others before */
async function setProcedures(work: Work, {id, unitId}: EngagementTable, row: Hung, wanted: readonly string[]) {
  const held = (await linksWhere(work.db, {rowId: row.id})).filter(({procedureId}) => procedureId !== null)
  let changed = false
  for (const {id: procedureId, subject} of await proceduresInFile(work.db, id)) {
    const link = held.find((each) => each.procedureId === procedureId)
    if (wanted.includes(procedureId) === (link !== undefined)) continue
    const said = {matrixRisk: row.risk, auditSubject: subject}
    if (link) await links.remove(work, link, 'procedure-unlinked', {unitId, before: said})
    else
      await links.add(work, {engagementId: id, rowId: row.id, procedureId}, 'procedure-linked', {unitId, after: said})
    changed = true
  }
  return changed
}

type Hung = Pick<MatrixRowTable, 'id' | 'risk'>

/** Hangs more procedures on a row. A form of the row that is open meanwhile will be told. */
export async function hangProcedures(work: Work, engagement: EngagementTable, row: MatrixRow, ids: readonly string[]) {
  if (await setProcedures(work, engagement, row, [...row.procedureIds, ...ids]))
    await rows.update(work, row, {hands: withHand(work, row)})
}

/** @returns the id of the new row */
export async function addRow(work: Work, engagementId: string, given: RowInput): Promise<string> {
  const engagement = await matrixFor(work, engagementId)
  await assertFits(work, engagementId, given, null)
  const [id = ''] = await appendRows(work, engagement, [given])
  await setProcedures(work, engagement, {id, risk: given.risk}, given.procedures)
  return id
}

const noResult = {result: null, resultOn: null, resultByName: null}

/**
 * A result holds for the control that was tested, so another control takes it away.
 * @returns whether it did @throws Refusal invalid; conflict: changed meanwhile
 */
export async function changeRow(work: Work, engagementId: string, id: string, given: RowInput): Promise<boolean> {
  const engagement = await matrixFor(work, engagementId)
  const before = await rows.locked(work, id, given.version, {engagementId})
  await assertFits(work, engagementId, given, id)
  const words = wordsOf(given)
  const relinked = await setProcedures(work, engagement, {id, risk: given.risk}, given.procedures)
  const untested = before.result !== null && before.control !== given.control
  const hands = relinked || differs(before, words) ? withHand(work, before) : before.hands
  const {risk, control, likelihood, impact} = words
  const late = afterDraft(work, engagement, differs(before, {risk, control, likelihood, impact}))
  const changes = {...words, hands, ...late, ...(untested && noResult)}
  await rows.change(work, before, changes, 'row-changed', {unitId: engagement.unitId})
  await approveWhereFree(work, engagement)
  return untested
}

/** Its procedures stay in the programme. @throws Refusal conflict: it has a result, or findings hang on it */
export async function removeRow(work: Work, engagementId: string, id: string): Promise<void> {
  const engagement = await matrixFor(work, engagementId)
  const row = await rows.locked(work, id, null, {engagementId})
  const hung = await linksWhere(work.db, {rowId: id})
  if (row.result !== null || hung.some(({findingId}) => findingId !== null)) throw conflict('matrix.problem.inUse')
  await setProcedures(work, engagement, row, [])
  await rows.remove(work, row, 'row-removed', {unitId: engagement.unitId})
}

type Result = {result: TestResult; resultNote: string; version: number}

/**
 * Records what the test of a control showed, or why there was none. It goes into the report under no further signature.
 * Findings that were withdrawn are taken off the row, as this result stands without them.
 * @throws Refusal forbidden: impaired; conflict: before fieldwork, without a control, or changed meanwhile
 */
export async function recordResult(work: Work, engagementId: string, id: string, {version, ...given}: Result) {
  const engagement = await matrixFor(work, engagementId)
  await requireUnimpaired(work, engagement)
  if (!hasReached(engagement, 'fieldwork')) throw conflict('matrix.problem.notBegun')
  const row = await rows.locked(work, id, version, {engagementId})
  if (row.control === null) throw conflict('matrix.problem.nothingToTest')
  const {unitId} = engagement
  const late = afterDraft(work, engagement, differs(row, given))
  const changes = {...given, ...late, resultOn: work.today, resultByName: work.actor.name}
  await rows.change(work, row, changes, 'result-recorded', {unitId})
  const findings = await findingsInFile(work.db, engagementId)
  for (const link of await linksWhere(work.db, {rowId: id}))
    if (findings.some((each) => each.id === link.findingId && isRetracted(each)))
      await links.remove(work, link, 'finding-unlinked', {unitId, before: {matrixRisk: row.risk}})
}
