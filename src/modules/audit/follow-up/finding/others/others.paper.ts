// Builds the printout of a finding reported by another body. Always in Thai, like all official documents.

import {translator} from '#core'
import {headingBlock} from '#services/approvals'
import type {DocumentBlock, DocumentBody} from '#services/documents'
import {parseTextIntoBlocks} from '#thai'
import {findingAmountBlocks, formatLongDateOrDash} from '../finding.paper.ts'
import type {FindingRow} from '../finding.store.ts'
import {listFindingTextParts} from '../finding.ts'
import type {ExternalAuditorReplyTable, FindingTable} from '../tables.ts'
import {externalReplyDueOn} from './others.ts'

const t = translator('th')

export const formatFindingSource = ({source, sourceLetter}: Pick<FindingTable, 'source' | 'sourceLetter'>): string =>
  `ข้อตรวจพบของ${t(`followUp.source.${source}`)} ตามหนังสือที่ ${sourceLetter}`

/** Builds the printed sheet of another body's finding, omitting its empty parts. */
export function externalFindingSheet(
  row: FindingRow,
  replies: readonly ExternalAuditorReplyTable[],
  historyBlocks: DocumentBlock[],
): DocumentBody {
  const facts: [string, string | null][] = [
    ['หน่วยรับตรวจ', row.agencyName],
    ['ระดับความสำคัญ', row.severity],
    ['ผู้รับผิดชอบ', row.owner],
    ['กำหนดแล้วเสร็จ', formatLongDateOrDash(row.dueOn)],
    ['รับหนังสือเมื่อ', row.receivedOn && formatLongDateOrDash(row.receivedOn)],
    ...replies
      .filter(({withdrawnReason}) => withdrawnReason === null)
      .map(({letter, sentOn}): [string, string] => ['หนังสือตอบ', `ที่ ${letter} ลงวันที่ ${formatLongDateOrDash(sentOn)}`]),
    ['กำหนดตอบหนังสือ', externalReplyDueOn(row) && formatLongDateOrDash(row.replyDueOn)],
  ]
  return {
    opening: `${formatFindingSource(row)} ลงวันที่ ${formatLongDateOrDash(row.issuedOn)}`,
    blocks: [
      {kind: 'facts', rows: facts.flatMap(([label, value]) => (value ? [{label, value}] : []))},
      ...listFindingTextParts(row).flatMap((part) =>
        row[part] ? [headingBlock(t(`finding.field.${part}`)), ...parseTextIntoBlocks(row[part])] : [],
      ),
      ...findingAmountBlocks(row),
      ...historyBlocks,
    ],
    closing: '',
  }
}
