import type {ExecutionContext} from 'ava'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import type {EngagementTable} from '#modules/audit/tables.ts'
import {postAndAssertAccepted, readPageJson} from './audit-plans.ts'
import {setUpEngagementWithTeam, writeEngagementFixture} from './programmes.ts'

type Who = Parameters<typeof postAndAssertAccepted>[1]
type Link = {label: string; href: string}

export type MatrixRowJson = {
  id: string
  href: string
  risk: string
  control: string | null
  standing: {label: string}
  note: string | null
  before: string | null
  record: string | null
  procedures: Link[]
  findings: Link[]
}

/** Builds the form fields of a complete row of the risk and control matrix. `more` overrides single values. */
export const matrixRowInput = (more: Record<string, string | string[]> = {}) => ({
  subject: 'การจัดซื้อ',
  objective: 'จัดซื้อถูกต้อง',
  risk: 'แบ่งซื้อ',
  likelihood: '3',
  impact: '4',
  control: 'สอบทานกับแผน',
  controlOwner: 'หัวหน้าพัสดุ',
  frequency: 'each-time',
  controlKind: 'preventive',
  test: 'เรียงใบสั่งซื้อ',
  version: '0',
  ...more,
})

export const blankControlFieldsInput = {control: '', controlOwner: '', frequency: '', controlKind: ''}

export const readMatrixRows = async (who: Who, matrix: string): Promise<MatrixRowJson[]> =>
  (await readPageJson(who, matrix)).subjects.flatMap(({rows}: {rows: MatrixRowJson[]}) => rows)

/**
 * Sets up an engagement with two auditors and an empty matrix. The auditor (`aide`) edits, and the chief auditor
 * (`head`) approves.
 */
export async function setUpEngagementWithRiskMatrix(
  t: ExecutionContext,
  options: Parameters<typeof setUpEngagementWithTeam>[1] = {},
) {
  const office = await setUpEngagementWithTeam(t, options)
  const {deps, head, aide, aideId, address: path, base, engagement} = office
  const matrix = `${path}/matrix`
  const rows = () => readMatrixRows(head, matrix)
  return {
    ...office,
    matrix,
    rows,
    /**
     * Adds a row to the matrix.
     * @returns The new row's path.
     */
    async add(more: Record<string, string | string[]> = {}, who: Who = aide): Promise<string> {
      const known = (await rows()).map(({id}) => id)
      await postAndAssertAccepted(t, who, `${matrix}/rows`, matrixRowInput(more))
      return (await rows()).find(({id}) => !known.includes(id))?.href ?? ''
    },
    /**
     * Creates an audit procedure for each row of the risk and control matrix that has none yet, using the control test
     * that the row describes.
     */
    async programme(): Promise<void> {
      const ids = (await rows()).filter(({procedures}) => procedures.length === 0).map(({id}) => id)
      await postAndAssertAccepted(t, aide, `${matrix}/tests`, {ids, officialId: aideId})
    },
    async approve(reviewer: Who = head): Promise<void> {
      await postAndAssertAccepted(t, aide, `${base}/submission`)
      const {hidden} = await readPageJson(reviewer, `${base}/review`)
      await postAndAssertAccepted(t, reviewer, `${base}/review`, {content: hidden[0].value, note: ''})
    },
    bring: (more: Partial<EngagementTable>, id = engagement) =>
      writeEngagementFixture(deps, async (tx) => engagements.update(tx, await engagements.locked(tx, id, null), more)),
  }
}
