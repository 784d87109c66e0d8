// An item that a member proposes. It is an offer without a record behind it, and so is its own subject.
import {committeePath} from '../committee/committee.ts'

export const proposalSubject = 'MemberProposal'

export const proposalsPath = (committeeId: string): string => `${committeePath(committeeId)}/proposals`
