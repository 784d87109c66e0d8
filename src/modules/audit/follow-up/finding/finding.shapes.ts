// The data of a finding that the API gives both in the list and for one finding.
import {z} from 'zod'
import {output} from '#services/api'
import {calculateFindingBalance} from './balance.ts'
import type {FindingsBoardRow} from './board/board.store.ts'
import {boardFindingStates} from './board/board.ts'
import {externalFindingSources, externalReplyDueOn} from './others/others.ts'

const {text, date, money} = output

export const findingData = z.object({
  id: output.id,
  href: output.href,
  title: text.describe('What was found.'),
  state: z.enum(['draft', ...boardFindingStates, 'withdrawn']).describe('Its status.'),
  agencyId: output.id.describe('The audited agency.'),
  agency: text.describe('The name of the audited agency.'),
  engagementId: output.id.nullable().describe('The engagement; null for a finding that was only registered.'),
  source: text.describe(`Who found it: \`own\` for the audit unit, or one of ${externalFindingSources.join(', ')}.`),
  letter: text.nullable().describe('The letter in which another body reported it; else null.'),
  category: text.nullable().describe('Its category, in the office’s own words; null without one, and for an agency.'),
  issuedOn: date.nullable().describe('When it was issued; null if that is not recorded.'),
  dueOn: date.nullable().describe('The deadline for correcting it; null without one.'),
  replyDueOn: date.nullable().describe('When a reply is owed to the body that reported it; else null.'),
  extensionAskedOn: date.nullable().describe('When the agency asked for more time, while that waits; else null.'),
  percentDone: z.int().nullable().describe('The progress reported, in per cent; null if none was.'),
  doneReportedOn: date.nullable().describe('When the agency reported completion; else null.'),
  verifiedOn: date.nullable().describe('When an auditor verified the completion; else null.'),
  closedOn: date.nullable().describe('When it was closed; else null.'),
  damage: money.nullable().describe('The damage in baht; null if none is recorded.'),
  toReturn: money.nullable().describe('The amount to return, in baht; null if none is recorded.'),
  returned: money.nullable().describe('The amount repaid in baht, also in a tort case; null if none is recorded.'),
  outstanding: money.nullable().describe('The amount still owed, in baht; null without `toReturn`.'),
})

export function presentFindingData(
  row: Omit<FindingsBoardRow, 'place'> & {recovered: number | null},
  shown: Pick<z.output<typeof findingData>, 'href' | 'agency' | 'category'>,
): z.output<typeof findingData> {
  const {id, title, state, agencyId, engagementId, source, issuedOn, dueOn} = row
  const {extensionAskedOn, doneReportedOn, verifiedOn, closedOn} = row
  const {returned, outstanding} = calculateFindingBalance(row)
  return {
    ...{id, href: shown.href, title, state, agencyId, agency: shown.agency, engagementId, source},
    ...{letter: row.sourceLetter, category: shown.category, issuedOn, dueOn, replyDueOn: externalReplyDueOn(row)},
    ...{extensionAskedOn, percentDone: row.percent, doneReportedOn, verifiedOn, closedOn},
    damage: output.toBaht(row.damage),
    toReturn: output.toBaht(row.toReturn),
    returned: output.toBaht(returned),
    outstanding: output.toBaht(outstanding),
  }
}
