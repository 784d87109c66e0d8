// The risk and control matrix of an example engagement: starter entries from the library, tested by the procedures of
// its work programme.
import type {Tx} from '#core'
import {findingsInFile} from '#modules/audit/fieldwork/engagement/engagement-file.store.ts'
import {startingRows} from '#modules/audit/fieldwork/matrix/library/library.ts'
import {addRow, linkFinding, recordResult} from '#modules/audit/fieldwork/matrix/matrix.actions.ts'
import {matrixOf} from '#modules/audit/fieldwork/matrix/matrix.store.ts'
import {isInDoubt, labelsOf} from '#modules/audit/fieldwork/matrix/matrix.ts'
import type {TestResult} from '#modules/audit/fieldwork/matrix/tables.ts'
import type {Telling} from './engagement-deeds.ts'
import type {KitName} from './engagement-kits.ts'
import {matrixText} from './texts/engagements.ts'

/**
 * A starter entry's ID and its test result; `none` means that the agency has no control. Rows are matched to the work
 * programme's procedures by index.
 */
type DemoMatrixRow = readonly [starting: string, result: TestResult | 'none']

const matrices: Record<KitName, readonly DemoMatrixRow[]> = {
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

export async function matrixPlanned(tx: Tx, {story, ids}: Telling): Promise<void> {
  for (const [at, [starting, result]] of matrices[story.kit].entries()) {
    const row = startingRows().find(({id}) => id === starting)
    if (!row) throw new Error(`No starting row ${starting}`)
    const labels = {...labelsOf(row), ...matrixText.rewordStartingRow(starting), ...(result === 'none' && noControl)}
    const procedures = ids.procedures.slice(at, at + 1)
    ids.risks.push(await addRow(tx, ids.engagement, {...labels, procedures, version: 0}))
  }
}

/**
 * Confirms the result 'failed' for controls whose finding was withdrawn, because another finding on the same control
 * remains.
 */
export async function reassessControls(tx: Tx, {ids}: Telling): Promise<void> {
  const findings = await findingsInFile(tx.db, ids.engagement)
  for (const row of await matrixOf(tx.db, ids.engagement))
    if (isInDoubt(row, findings)) {
      const {resultNote, version} = row
      await recordResult(tx, ids.engagement, row.id, {result: 'failed', resultNote: resultNote ?? '', version})
    }
}

/**
 * Adds the step that records the control test results and links the findings. If fieldwork is still in progress, only
 * the first control is tested.
 */
export function matrixTested({story, ids, kit, put, reaches}: Telling): void {
  const done = reaches('draft-report')
  put(done ? 21 : 9, 'auditor', async (tx) => {
    const rows = await matrixOf(tx.db, ids.engagement)
    for (const [at, [, usual]] of matrices[story.kit].slice(0, done ? undefined : 1).entries()) {
      const {id = '', version = 0} = rows.find((row) => row.id === ids.risks[at]) ?? {}
      const result = at === story.passed ? 'effective' : usual
      const resultNote = matrixText.omitReferenceToFinding(kit.procedures[at]?.result ?? matrixText.untested)
      if (result !== 'none') await recordResult(tx, ids.engagement, id, {result, resultNote, version})
    }
    for (const [at, {paper}] of story.findings.entries())
      await linkFinding(tx, ids.engagement, {rowId: ids.risks[paper] ?? '', findingId: ids.findings[at] ?? ''})
  })
}
