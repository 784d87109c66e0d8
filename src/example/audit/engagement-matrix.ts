// Seeds the risk and control matrix of a demo audit. Each row is copied from the built-in library, and is tested by one
// procedure of the audit's work programme.
import type {Tx} from '#core'
import {selectEngagementFindings} from '#modules/audit/fieldwork/engagement/engagement-file.store.ts'
import {loadBuiltInRiskControls} from '#modules/audit/fieldwork/matrix/library/library.ts'
import {
  addMatrixRow,
  linkFindingToMatrixRow,
  recordControlTestResult,
} from '#modules/audit/fieldwork/matrix/matrix.actions.ts'
import {loadEngagementMatrix} from '#modules/audit/fieldwork/matrix/matrix.store.ts'
import {pickMatrixRowContent, reliesOnRetractedFinding} from '#modules/audit/fieldwork/matrix/matrix.ts'
import type {ControlTestResult} from '#modules/audit/fieldwork/matrix/tables.ts'
import type {DemoWorkProgrammeName} from './engagement-kits.ts'
import type {EngagementScenario} from './engagement-scenario.ts'
import {matrixText} from './texts/engagements.ts'

/**
 * One row of an example risk and control matrix: the ID of a built-in library entry, and the result of testing its
 * control. `none` means that the agency has no such control. Each row belongs to the audit procedure at the same index.
 */
type DemoMatrixRow = readonly [starting: string, result: ControlTestResult | 'none']

const matrices: Record<DemoWorkProgrammeName, readonly DemoMatrixRow[]> = {
  contract: [
    ['procurement-3', 'effective'],
    ['construction-2', 'failed'],
    ['construction-1', 'in-part'],
    ['construction-4', 'not-tested'],
  ],
  medicine: [
    ['procurement-1', 'failed'],
    ['medicine-1', 'effective'],
    ['medicine-2', 'in-part'],
  ],
  disbursement: [
    ['payments-1', 'in-part'],
    ['loans-3', 'failed'],
    ['payments-4', 'effective'],
  ],
  advances: [
    ['relief-1', 'failed'],
    ['relief-3', 'in-part'],
  ],
  vehicles: [
    ['vehicles-1', 'effective'],
    ['vehicles-3', 'none'],
  ],
  cash: [
    ['cash-2', 'in-part'],
    ['cash-3', 'failed'],
  ],
  event: [
    ['procurement-2', 'none'],
    ['procurement-4', 'effective'],
  ],
  assets: [
    ['assets-3', 'effective'],
    ['assets-1', 'effective'],
  ],
  fund: [],
}

const noControl = {control: null, controlOwner: null, frequency: null, controlKind: null}

export async function seedControlMatrix(tx: Tx, {story, ids}: EngagementScenario): Promise<void> {
  for (const [at, [starting, result]] of matrices[story.kit].entries()) {
    const row = loadBuiltInRiskControls().find(({id}) => id === starting)
    if (!row) throw new Error(`No starting row ${starting}`)
    const labels = {
      ...pickMatrixRowContent(row),
      ...matrixText.rewordStartingRow(starting),
      ...(result === 'none' && noControl),
    }
    const procedures = ids.procedures.slice(at, at + 1)
    ids.risks.push(await addMatrixRow(tx, ids.engagement, {...labels, procedures, version: 0}))
  }
}

/**
 * A control must be reassessed when a finding about it is withdrawn. In the example another finding about the same
 * control remains, so the result 'failed' is recorded again.
 */
export async function reassessControls(tx: Tx, {ids}: EngagementScenario): Promise<void> {
  const findings = await selectEngagementFindings(tx.db, ids.engagement)
  for (const row of await loadEngagementMatrix(tx.db, ids.engagement))
    if (reliesOnRetractedFinding(row, findings)) {
      const {resultNote, version} = row
      await recordControlTestResult(tx, ids.engagement, row.id, {
        result: 'failed',
        resultNote: resultNote ?? '',
        version,
      })
    }
}

/**
 * Adds the step that records the control test results and links the findings. If fieldwork is still in progress, only
 * the first control is tested.
 */
export function addControlTestStep({story, ids, kit, put, reaches}: EngagementScenario): void {
  const done = reaches('draft-report')
  put(done ? 21 : 9, 'auditor', async (tx) => {
    const rows = await loadEngagementMatrix(tx.db, ids.engagement)
    for (const [at, [, usual]] of matrices[story.kit].slice(0, done ? undefined : 1).entries()) {
      const {id = '', version = 0} = rows.find((row) => row.id === ids.risks[at]) ?? {}
      const result = at === story.passed ? 'effective' : usual
      const resultNote = matrixText.omitReferenceToFinding(kit.procedures[at]?.result ?? matrixText.untested)
      if (result !== 'none') await recordControlTestResult(tx, ids.engagement, id, {result, resultNote, version})
    }
    for (const [at, {paper}] of story.findings.entries())
      await linkFindingToMatrixRow(tx, ids.engagement, {
        rowId: ids.risks[paper] ?? '',
        findingId: ids.findings[at] ?? '',
      })
  })
}
