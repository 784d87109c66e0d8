// Everything about one engagement that its page, its gates and its documents need.

import type {Reader} from '#core'
import {decisionPath} from '#services/approvals'
import type {Day} from '#thai'
import type {Heard} from '../../follow-up/finding/answer/answer.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import type {ApprovalRef} from '../../paper-refs.ts'
import {matrixOf} from '../matrix/matrix.store.ts'
import type {MatrixRow} from '../matrix/matrix.ts'
import {type Impairment, impairmentsOf} from '../team/impairment.store.ts'
import {isOnFrom} from '../team/team.ts'
import type {EngagementRow} from './engagement.store.ts'
import {
  findingsInFile,
  papersInFile,
  proceduresInFile,
  type SmallKind,
  type SmallRecord,
  signOffsInFile,
  smallRecords,
  type WorkingPaperInFile,
} from './engagement-file.store.ts'
import type {AuditProcedureTable, EngagementTable, SignOffTable} from './tables.ts'

export type EngagementFile = {
  engagement: EngagementTable
  small: Record<SmallKind, SmallRecord[]>
  procedures: AuditProcedureTable[]
  matrix: MatrixRow[]
  papers: WorkingPaperInFile[]
  findings: (FindingTable & Heard)[]
  signOffs: SignOffTable[]
  /** The impairments of those who are on the team today or will join it. */
  impairments: Impairment[]
}

const kinds: SmallKind[] = [
  'objective',
  'member',
  'slot',
  'peer',
  'step',
  'request',
  'meeting',
  'distribution',
  'hours',
  'report',
  'decision',
]

/** Takes a constant number of queries, however much belongs to the engagement. */
export async function readEngagementFile(
  db: Reader,
  engagement: EngagementTable | EngagementRow,
  today: Day,
): Promise<EngagementFile> {
  const {id} = engagement
  const all = await smallRecords(db, id, engagement.reportDecidedOn ?? engagement.closedOn)
  const small = Object.fromEntries(kinds.map((kind) => [kind, all.filter((each) => each.kind === kind)])) as Record<
    SmallKind,
    SmallRecord[]
  >
  const team = [...new Set(small.member.filter((each) => isOnFrom(each, today)).map(({who}) => who ?? ''))]
  const [procedures, matrix] = await Promise.all([proceduresInFile(db, id), matrixOf(db, id)])
  return {
    engagement,
    small,
    procedures,
    matrix,
    papers: await papersInFile(db, id),
    findings: await findingsInFile(db, id),
    signOffs: await signOffsInFile(db, id),
    impairments: await impairmentsOf(db, engagement, team, today),
  }
}

/** Its papers for decision, the newest first. */
export const approvalRequestsIn = ({small}: Pick<EngagementFile, 'small'>): ApprovalRef[] =>
  [...small.decision].reverse().map(({id, words: text, more, fromDay, toDay}) => ({
    href: decisionPath(id),
    title: text ?? '',
    state: more as ApprovalRef['state'],
    proposedOn: fromDay ?? '',
    closedOn: toDay,
  }))

/** The members of the team on a day, the lead first. */
export const teamOf = ({member}: Pick<EngagementFile['small'], 'member'>, day: Day): SmallRecord[] =>
  member
    .filter(({fromDay, toDay}) => (fromDay ?? '') <= day && (toDay === null || day <= toDay))
    .sort((a, b) => Number(b.more === 'lead') - Number(a.more === 'lead'))
