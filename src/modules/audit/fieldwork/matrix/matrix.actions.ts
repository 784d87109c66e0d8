// The rows of a matrix: adding and changing them, the procedures that test them, and their results.

import {differs, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, type Problem} from '#lib'
import {engagementOfTeam} from '../engagement/engagement.actions.ts'
import {hasReached, isConsulting} from '../engagement/engagement.ts'
import {findingsInFile, proceduresInFile} from '../engagement/engagement-file.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {approveWhereFree} from '../programme/programme-review.actions.ts'
import {requireUnimpaired} from '../team/unimpaired.ts'
import {links, linksWhere, matrixOf, rows} from './matrix.store.ts'
import {clashes, handsOf, isRetracted, labelsOf, type MatrixRow, mostRows, type RowInput} from './matrix.ts'
import type {MatrixRowTable, RowTexts, TestResult} from './tables.ts'

/** The engagement, locked, while its matrix can change. @throws Refusal not-found: consulting; conflict: reported */
export async function matrixFor(tx: Tx, id: string): Promise<EngagementTable> {
  const engagement = await engagementOfTeam(tx, id)
  if (isConsulting(engagement)) throw notFound()
  if (hasReached(engagement, 'final-report')) throw conflict('matrix.problem.reported')
  return engagement
}

/** @throws Refusal invalid, with all fields at once */
async function assertFits(tx: Tx, engagementId: string, input: RowInput, own: string | null): Promise<void> {
  const problems: Problem[] = []
  const other = (await matrixOf(tx.db, engagementId)).find((row) => row.id !== own && clashes(row, input))
  if (other) {
    const key = other.control === input.control ? 'twice' : other.control === null ? 'saidNone' : 'hasControl'
    problems.push({field: 'control', message: {key: `matrix.problem.${key}`, values: {number: other.number}}})
  }
  const known = new Set((await proceduresInFile(tx.db, engagementId)).map(({id}) => id))
  if (input.procedures.some((id) => !known.has(id)))
    problems.push({field: 'procedures', message: {key: 'form.choiceUnknown'}})
  if (problems.length > 0) throw invalid(problems)
}

/** @returns their ids @throws Refusal invalid: more than a matrix holds */
export async function appendRows(tx: Tx, engagement: EngagementTable, some: readonly RowTexts[]) {
  const existing = await matrixOf(tx.db, engagement.id)
  if (existing.length + some.length > mostRows) throw invalidField('', 'matrix.problem.full', {most: mostRows})
  const next = Math.max(0, ...existing.map(({position}) => position)) + 1
  const own = {engagementId: engagement.id, hands: withHand(tx, {hands: '[]'}), ...afterDraft(tx, engagement, true)}
  const newRows = some.map((each, at) => ({...labelsOf(each), ...own, position: next + at}))
  return rows.addAll(tx, newRows, 'row-added', {unitId: engagement.unitId})
}

/** The agency has only the gaps of the draft, so the report says which rows have changed since. */
const afterDraft = ({today}: Tx, {draftIssuedOn}: EngagementTable, changed: boolean) =>
  changed && draftIssuedOn !== null ? {afterDraftOn: today} : {}

/** Whoever writes part of the matrix cannot approve the programme. */
const withHand = ({actor}: Tx, row: Pick<MatrixRowTable, 'hands'>): string =>
  JSON.stringify([...new Set([...handsOf(row), ...(actor.accountId === null ? [] : [actor.accountId])])])

/** Makes these the procedures of a row. @returns whether they were others before */
async function setProcedures(tx: Tx, {id, unitId}: EngagementTable, row: Hung, wanted: readonly string[]) {
  const existing = (await linksWhere(tx.db, {rowId: row.id})).filter(({procedureId}) => procedureId !== null)
  let changed = false
  for (const {id: procedureId, subject} of await proceduresInFile(tx.db, id)) {
    const link = existing.find((each) => each.procedureId === procedureId)
    if (wanted.includes(procedureId) === (link !== undefined)) continue
    const payload = {matrixRisk: row.risk, auditSubject: subject}
    if (link) await links.remove(tx, link, 'procedure-unlinked', {unitId, before: payload})
    else
      await links.add(tx, {engagementId: id, rowId: row.id, procedureId}, 'procedure-linked', {unitId, after: payload})
    changed = true
  }
  return changed
}

type Hung = Pick<MatrixRowTable, 'id' | 'risk'>

/** Hangs more procedures on a row. A form of the row that is open meanwhile will be told. */
export async function hangProcedures(tx: Tx, engagement: EngagementTable, row: MatrixRow, ids: readonly string[]) {
  if (await setProcedures(tx, engagement, row, [...row.procedureIds, ...ids]))
    await rows.update(tx, row, {hands: withHand(tx, row)})
}

/** @returns the id of the new row */
export async function addRow(tx: Tx, engagementId: string, input: RowInput): Promise<string> {
  const engagement = await matrixFor(tx, engagementId)
  await assertFits(tx, engagementId, input, null)
  const [id = ''] = await appendRows(tx, engagement, [input])
  await setProcedures(tx, engagement, {id, risk: input.risk}, input.procedures)
  return id
}

const noResult = {result: null, resultOn: null, resultByName: null}

/**
 * A result holds for the control that was tested, so another control takes it away.
 * @returns whether it did @throws Refusal invalid; conflict: changed meanwhile
 */
export async function changeRow(tx: Tx, engagementId: string, id: string, input: RowInput): Promise<boolean> {
  const engagement = await matrixFor(tx, engagementId)
  const before = await rows.locked(tx, id, input.version, {engagementId})
  await assertFits(tx, engagementId, input, id)
  const labels = labelsOf(input)
  const relinked = await setProcedures(tx, engagement, {id, risk: input.risk}, input.procedures)
  const untested = before.result !== null && before.control !== input.control
  const hands = relinked || differs(before, labels) ? withHand(tx, before) : before.hands
  const {risk, control, likelihood, impact} = labels
  const late = afterDraft(tx, engagement, differs(before, {risk, control, likelihood, impact}))
  const changes = {...labels, hands, ...late, ...(untested && noResult)}
  await rows.change(tx, before, changes, 'row-changed', {unitId: engagement.unitId})
  await approveWhereFree(tx, engagement)
  return untested
}

/** Its procedures stay in the programme. @throws Refusal conflict: it has a result, or findings hang on it */
export const rowWithdrawal = rows.withdrawal({
  parent: matrixFor,
  version: 'none',
  async apply(tx, row, _, {parent: engagement}) {
    const hung = await linksWhere(tx.db, {rowId: row.id})
    if (row.result !== null || hung.some(({findingId}) => findingId !== null)) throw conflict('matrix.problem.inUse')
    await setProcedures(tx, engagement, row, [])
    await rows.remove(tx, row, 'row-removed', {unitId: engagement.unitId})
  },
})

type Result = {result: TestResult; resultNote: string; version: number}

/**
 * Records what the test of a control showed, or why there was none. It goes into the report under no further signature.
 * Findings that were withdrawn are taken off the row, as this result stands without them.
 * @throws Refusal forbidden: impaired; conflict: before fieldwork, without a control, or changed meanwhile
 */
export async function recordResult(tx: Tx, engagementId: string, id: string, {version, ...input}: Result) {
  const engagement = await matrixFor(tx, engagementId)
  await requireUnimpaired(tx, engagement)
  if (!hasReached(engagement, 'fieldwork')) throw conflict('matrix.problem.notBegun')
  const row = await rows.locked(tx, id, version, {engagementId})
  if (row.control === null) throw conflict('matrix.problem.nothingToTest')
  const {unitId} = engagement
  const late = afterDraft(tx, engagement, differs(row, input))
  const changes = {...input, ...late, resultOn: tx.today, resultByName: tx.actor.name}
  await rows.change(tx, row, changes, 'result-recorded', {unitId})
  const findings = await findingsInFile(tx.db, engagementId)
  for (const link of await linksWhere(tx.db, {rowId: id}))
    if (findings.some((each) => each.id === link.findingId && isRetracted(each)))
      await links.remove(tx, link, 'finding-unlinked', {unitId, before: {matrixRisk: row.risk}})
}
