// An agenda item that a committee member proposes. Other proposed items use `subjectId` to point to the record that
// they are about. A member's proposal has no such record, so it stores its own ID there.
import {committeePath} from '../committee/committee.ts'

export const proposalSubject = 'MemberProposal'

export const proposalsPath = (committeeId: string): string => `${committeePath(committeeId)}/proposals`
