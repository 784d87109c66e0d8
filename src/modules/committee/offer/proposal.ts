// An agenda item that a member proposes. It is stored as an offer with no source record, so its `subjectId` is its own
// ID.
import {committeePath} from '../committee/committee.ts'

export const proposalSubject = 'MemberProposal'

export const proposalsPath = (committeeId: string): string => `${committeePath(committeeId)}/proposals`
