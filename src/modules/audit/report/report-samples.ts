// The samples on which a report rests, as its working papers hold them.
import {type Reader, translator} from '#core'
import {cell, type DocumentBlock, figure, heading} from '#services/approvals'
import {formatNumber} from '#thai'
import {sampleOf} from '../paper/sample.ts'
import {resultsIn} from '../paper/working-paper.ts'
import {ledgerSamplesOf, paperSamplesOf} from './report.store.ts'

const t = translator('th')

/** A sample of a ledger that was put into no working paper was only tried out, and is not named. */
export async function sampleBlocks(db: Reader, engagementId: string): Promise<DocumentBlock[]> {
  const ofLedgers = await ledgerSamplesOf(db, engagementId)
  const rows = (await paperSamplesOf(db, engagementId)).flatMap((paper) => {
    const row = (title: string, method: string, count: number | null, size: number | null) => [
      cell(`${title} (${paper.reference})`),
      cell(t(method)),
      ...[count, size].map((items) => figure(items === null ? '-' : formatNumber(items))),
    ]
    const own = sampleOf(paper.sample)
    const attached = ofLedgers.filter(({id}) => resultsIn(paper).some((result) => result.id === id))
    return [
      ...(own ? [row(paper.title, `paper.sample.method.${own.method}`, own.count, own.size)] : []),
      ...attached.map(({title, kind, count, size}) => row(title, `analysis.kind.${kind}.name`, count, size)),
    ]
  })
  const head = [cell('เรื่องที่ตรวจ (กระดาษทำการ)'), cell('วิธีเลือก'), figure('รายการทั้งหมด'), figure('ตัวอย่าง')]
  return rows.length === 0 ? [] : [heading('ตัวอย่างที่ตรวจสอบ'), {kind: 'table', head, rows}]
}
