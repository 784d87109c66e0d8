// How the audit report states a finding that is common to several agencies: the shared parts once, and then each
// agency's own.

import {translator} from '#core'
import {buildLabelledDocumentBlocks, documentCell, headingBlock, numericCell} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {formatBaht} from '#thai'
import {joinAgencyNames} from '../../../fieldwork/agency/engagement-agency.ts'
import {calculateFindingBalance} from '../balance.ts'
import {findingAmountHeads, findingBlocks, findingRemedyBlocks} from '../finding.paper.ts'
import type {FindingRow} from '../finding.store.ts'
import {commonFindingParts, findingAmountFieldNames} from '../finding.ts'

const t = translator('th')

type Member = FindingRow & {isProposedDay?: boolean}
const printedParts = commonFindingParts.filter((part) => part !== 'category')

/** Returns the value that most agencies have. An amendment may have changed one agency's. */
function findUsualValue(group: readonly Member[], part: (typeof printedParts)[number]) {
  const [usual] = [...Map.groupBy(group, (row) => row[part])].sort(([, one], [, other]) => other.length - one.length)
  return usual?.[0] ?? null
}

export const describeFindingGroup = (group: readonly Member[]) => ({
  title: findUsualValue(group, 'title') ?? '',
  severity: findUsualValue(group, 'severity') ?? '',
})

function amountBlocks(group: readonly Member[]): DocumentBlock[] {
  const rows = group.map((row) => ({...row, ...calculateFindingBalance(row)}))
  const parts = findingAmountFieldNames.filter((part) => rows.some((row) => row[part] !== null))
  if (parts.length === 0) return []
  const toCell = (amount: number | null) => numericCell(amount === null ? '-' : formatBaht(amount))
  return [
    {
      kind: 'table',
      head: [documentCell('หน่วยรับตรวจ'), ...parts.map((part) => numericCell(`${findingAmountHeads[part]} (บาท)`))],
      rows: [
        ...rows.map((row) => [documentCell(row.agencyName), ...parts.map((part) => toCell(row[part]))]),
        [documentCell('รวม'), ...parts.map((part) => toCell(rows.reduce((sum, row) => sum + (row[part] ?? 0), 0)))],
      ],
    },
  ]
}

/** @param historyOf builds the blocks of one agency's amendments and response */
export function commonFindingBlocks(
  group: [Member, ...Member[]],
  historyOf: (row: Member) => DocumentBlock[],
): DocumentBlock[] {
  const [first] = group
  if (group.length === 1) return [...findingBlocks(first), ...historyOf(first)]
  const {title, severity} = describeFindingGroup(group)
  const labelled = (part: string, text: string | null) => buildLabelledDocumentBlocks(t(`finding.field.${part}`), text)
  return [
    headingBlock(`ข้อตรวจพบที่ ${first.number} ${title} (ระดับ${severity})`),
    ...buildLabelledDocumentBlocks('หน่วยรับตรวจที่พบ', joinAgencyNames(group)),
    ...printedParts
      .slice(2)
      .flatMap((part) => (findUsualValue(group, part) === title ? [] : labelled(part, findUsualValue(group, part)))),
    ...amountBlocks(group),
    ...group.flatMap((row) => [
      headingBlock(`ข้อตรวจพบที่ ${row.number} ส่วนของ${row.agencyName}`),
      ...labelled('repeatOf', row.repeatOf),
      ...labelled('ownCondition', row.ownCondition),
      ...printedParts.flatMap((part) =>
        row[part] === findUsualValue(group, part)
          ? []
          : buildLabelledDocumentBlocks(`${t(`finding.field.${part}`)} (เฉพาะหน่วยนี้)`, row[part]),
      ),
      ...findingRemedyBlocks(row),
      ...historyOf(row),
    ]),
  ]
}
