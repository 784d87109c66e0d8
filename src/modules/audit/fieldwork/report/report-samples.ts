// The samples on which a report rests, as its working papers hold them.
import {type Reader, translator} from '#core'
import {cell, type DocumentBlock, figure, heading, labelled} from '#services/approvals'
import {formatNumber} from '#thai'
import {summaryOf} from '../../analytics/analysis/result.ts'
import {isConcluded, ownSample, sheetOf} from '../../analytics/sampling/tick-sheet.ts'
import {sampleOf} from '../paper/sample.ts'
import {resultsIn} from '../paper/working-paper.ts'
import {ledgerSamplesOf, paperSamplesOf} from './report.store.ts'

const t = translator('th')

/** A sample of a ledger that was put into no working paper was only tried out, and is not named. */
export async function sampleBlocks(db: Reader, engagementId: string): Promise<DocumentBlock[]> {
  const ofLedgers = await ledgerSamplesOf(db, engagementId)
  const samples = (await paperSamplesOf(db, engagementId)).flatMap((paper) => {
    const entry = (key: string, title: string, method: string, counts: (number | null)[]) => {
      const name = `${title} (${paper.reference})`
      const sheet = sheetOf(paper, key)
      const conclusion = sheet?.concluded && isConcluded(sheet) ? sheet.concluded.conclusion : null
      return {
        row: [
          cell(name),
          cell(t(method)),
          ...counts.map((items) => figure(items === null ? '-' : formatNumber(items))),
        ],
        blocks: labelled(`ข้อสรุปจากตัวอย่าง ${name}`, conclusion),
      }
    }
    const own = sampleOf(paper.sample)
    const attached = ofLedgers.filter(({id}) => resultsIn(paper).some((result) => result.id === id))
    return [
      ...(own ? [entry(ownSample, paper.title, `paper.sample.method.${own.method}`, [own.count, own.size])] : []),
      // samples of earlier versions have no `population`, and were drawn from all rows
      ...attached.map(({id, title, kind, count, size, summary}) =>
        entry(id, title, `analysis.kind.${kind}.name`, [summaryOf({summary}).population?.count ?? count, size]),
      ),
    ]
  })
  if (samples.length === 0) return []
  const head = [cell('เรื่องที่ตรวจ (กระดาษทำการ)'), cell('วิธีเลือก'), figure('รายการทั้งหมด'), figure('ตัวอย่าง')]
  const rows = samples.map(({row}) => row)
  return [heading('ตัวอย่างที่ตรวจสอบ'), {kind: 'table', head, rows}, ...samples.flatMap(({blocks}) => blocks)]
}
