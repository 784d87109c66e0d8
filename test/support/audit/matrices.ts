import type {ExecutionContext} from 'ava'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import type {EngagementTable} from '#modules/audit/tables.ts'
import {read, send} from './audit-plans.ts'
import {programmed, set} from './programmes.ts'

type Who = Parameters<typeof send>[1]
type Link = {label: string; href: string}

export type Row = {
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

/** The form of a row with all its parts; `more` replaces single values. */
export const row = (more: Record<string, string | string[]> = {}) => ({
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

export const uncontrolled = {control: '', controlOwner: '', frequency: '', controlKind: ''}

export const rowsOf = async (who: Who, matrix: string): Promise<Row[]> =>
  (await read(who, matrix)).subjects.flatMap(({rows}: {rows: Row[]}) => rows)

/** An engagement of two auditors with an empty matrix. The aide writes, and the head approves. */
export async function withMatrix(t: ExecutionContext, options: Parameters<typeof programmed>[1] = {}) {
  const office = await programmed(t, options)
  const {deps, head, aide, aideId, address: path, base, engagement} = office
  const matrix = `${path}/matrix`
  const rows = () => rowsOf(head, matrix)
  return {
    ...office,
    matrix,
    rows,
    /** @returns the address of the new row */
    async add(more: Record<string, string | string[]> = {}, who: Who = aide): Promise<string> {
      const known = (await rows()).map(({id}) => id)
      await send(t, who, `${matrix}/rows`, row(more))
      return (await rows()).find(({id}) => !known.includes(id))?.href ?? ''
    },
    /** Makes procedures of all tests. */
    async programme(): Promise<void> {
      const ids = (await rows()).filter(({procedures}) => procedures.length === 0).map(({id}) => id)
      await send(t, aide, `${matrix}/tests`, {ids, officialId: aideId})
    },
    async approve(reviewer: Who = head): Promise<void> {
      await send(t, aide, `${base}/submission`)
      const {hidden} = await read(reviewer, `${base}/review`)
      await send(t, reviewer, `${base}/review`, {content: hidden[0].value, note: ''})
    },
    bring: (more: Partial<EngagementTable>, id = engagement) =>
      set(deps, async (tx) => engagements.update(tx, await engagements.locked(tx, id, null), more)),
  }
}
